package org.mesohub.query.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.AnswerSources;

/** Transposes one column of a period from key order into tiles. Not thread-safe. */
public final class TileWriter {
  /** Part of every file name: increment it with any change to the format or to its content. */
  public static final int FORMAT = 1;

  /** Cells are buffered in pages, as arrays of millions would fragment the heap. */
  private static final int PAGE_ROWS = 1 << 14;

  private static final int STATION_HEAP_BYTES = 200;
  private static final int ROW_HEAP_BYTES = Long.BYTES + Integer.BYTES;

  /** Consecutive cells of one station: pairs of first row and length, each within a page. */
  private static final class Runs {
    int[] pairs = new int[4];
    int size;

    void add(int first, int length) {
      if (size == pairs.length) {
        pairs = Arrays.copyOf(pairs, 2 * size);
      }
      pairs[size++] = first;
      pairs[size++] = length;
    }
  }

  private final @Nullable ValueKind kind;
  private final int tileRows;
  private final long[] blockValues;
  private final int[] blockTags;
  private final Map<StationKey, Runs> stations = new HashMap<>();
  private final List<long[]> valuePages = new ArrayList<>();
  private final List<int[]> tagPages = new ArrayList<>();
  private int rows;
  private long runCount;

  /**
   * @param kind null for the key file
   */
  public TileWriter(@Nullable ValueKind kind, int tileRows, int blockRows) {
    this.kind = kind;
    this.tileRows = tileRows;
    this.blockValues = new long[blockRows];
    this.blockTags = new int[blockRows];
  }

  /** Adds a station's next cells, as {@link TileBlock} describes them. */
  public void add(StationKey station, long[] values, int[] tags, int from, int to) {
    Runs runs = stations.computeIfAbsent(station, added -> new Runs());
    for (int next = from; next < to; ) {
      int at = rows % PAGE_ROWS;
      if (at == 0) {
        valuePages.add(new long[PAGE_ROWS]);
        tagPages.add(new int[PAGE_ROWS]);
      }
      int length = Math.min(to - next, PAGE_ROWS - at);
      System.arraycopy(values, next, valuePages.get(rows / PAGE_ROWS), at, length);
      System.arraycopy(tags, next, tagPages.get(rows / PAGE_ROWS), at, length);
      runs.add(rows, length);
      runCount++;
      rows += length;
      next += length;
    }
  }

  public long heapBytes() {
    return (long) ROW_HEAP_BYTES * rows
        + 2 * Integer.BYTES * runCount
        + (long) STATION_HEAP_BYTES * stations.size();
  }

  /** Writes the whole file, with the dictionaries that its cells refer to. */
  public void write(
      String file, List<AnswerSources.Source> sources, List<String> texts, OutputStream out)
      throws IOException {
    var sorted = new ArrayList<>(stations.entrySet());
    sorted.sort(
        Map.Entry.comparingByKey(
            Comparator.comparing(StationKey::station).thenComparing(StationKey::network)));
    var entries = new ArrayList<TileIndex.Entry>();
    long position = 0;
    for (int next = 0; next < sorted.size(); ) {
      var tile = new Tile.Encoder(kind);
      String firstId = sorted.get(next).getKey().station();
      String lastId = firstId;
      for (int count = 0; next < sorted.size(); next++) {
        StationKey station = sorted.get(next).getKey();
        if (count >= tileRows && !station.station().equals(lastId)) {
          break;
        }
        lastId = station.station();
        count += encode(station, sorted.get(next).getValue(), tile);
      }
      byte[] bytes = tile.finish();
      out.write(bytes);
      entries.add(
          new TileIndex.Entry(firstId, lastId, position, bytes.length, TileIndex.checksum(bytes)));
      position += bytes.length;
    }
    new TileIndex(file, entries, sources, texts).write(out);
  }

  /** Returns the station's row count. */
  private int encode(StationKey station, Runs runs, Tile.Encoder tile) {
    int total = 0;
    int filled = 0;
    for (int run = 0; run < runs.size; run += 2) {
      int page = runs.pairs[run] / PAGE_ROWS;
      int at = runs.pairs[run] % PAGE_ROWS;
      for (int end = at + runs.pairs[run + 1]; at < end; ) {
        int length = Math.min(end - at, blockValues.length - filled);
        System.arraycopy(valuePages.get(page), at, blockValues, filled, length);
        System.arraycopy(tagPages.get(page), at, blockTags, filled, length);
        at += length;
        total += length;
        filled += length;
        if (filled == blockValues.length) {
          tile.add(station, blockValues, blockTags, filled);
          filled = 0;
        }
      }
    }
    if (filled > 0) {
      tile.add(station, blockValues, blockTags, filled);
    }
    return total;
  }
}
