package org.mesohub.query.series;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.query.AnswerSources.Source;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.RowSources;
import org.mesohub.query.TileSettings;
import org.mesohub.query.TileStore;
import org.mesohub.query.result.Hits;
import org.mesohub.query.result.SelectionVector;
import org.mesohub.query.scan.ScanPipeline;
import org.mesohub.query.scan.ScanTask;
import org.mesohub.query.tile.TileBlock;
import org.mesohub.query.tile.TileWriter;

/** Builds one tile file from an ordinary scan, which resolves versions and deletions. */
final class TileBuilder {
  /** Every scan of a file holds its dictionaries, so free text is left to the chunks. */
  private static final int DICTIONARY_BYTES_MAX = 4 << 20;

  private static final int ENTRY_BYTES = 64;

  /** Exceeded only where nearly every row has its own station, or a day's row count is far off. */
  private static final int HEAP_BYTES_PER_ROW_MAX = 24;

  private static final int HEAP_BYTES_MIN = 8 << 20;

  private final @Nullable Column column;
  private final long heapBytesMax;
  private final TileWriter writer;
  private final Map<Source, Integer> sources = new LinkedHashMap<>();
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private long dictionaryBytes;

  /**
   * @param column null for the key file
   */
  TileBuilder(@Nullable Column column, TileSettings settings) {
    this.column = column;
    this.heapBytesMax =
        Math.max(HEAP_BYTES_MIN, (long) HEAP_BYTES_PER_ROW_MAX * settings.periodRowsMax());
    this.writer =
        new TileWriter(
            column == null ? null : column.kind(), settings.tileRows(), settings.blockRows());
  }

  TileStore.Outcome build(List<ScanTask> tasks, ChunkSource chunks, String file, OutputStream out)
      throws IOException {
    try (var scan = new ScanPipeline<Hits>(tasks, chunks, hits -> hits, null, 0)) {
      for (Hits hits; (hits = scan.next()) != null; ) {
        add(hits);
        if (dictionaryBytes > DICTIONARY_BYTES_MAX || writer.heapBytes() > heapBytesMax) {
          return TileStore.Outcome.TOO_LARGE;
        }
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("the build of " + file + " was cancelled");
        }
      }
    }
    writer.write(file, List.copyOf(sources.keySet()), List.copyOf(texts.keySet()), out);
    return TileStore.Outcome.WRITTEN;
  }

  private void add(Hits hits) {
    int[] picks = hits.picks();
    int[] station = picks == null ? hits.station() : SelectionVector.gather(hits.station(), picks);
    var tags = new int[hits.count()];
    long[] values = column == null ? keys(hits, tags) : cells(hits, column, tags);
    for (int from = 0, to = 1; to <= tags.length; to++) {
      if (to == tags.length || station[to] != station[from]) {
        writer.add(hits.stations().get(station[from]), values, tags, from, to);
        from = to;
      }
    }
  }

  private long[] keys(Hits hits, int[] tags) {
    int[] picks = hits.picks();
    byte[] flags = hits.flags();
    RowSources newest = hits.sources(Set::of);
    int source = 0;
    for (int row = 0; row < tags.length; row++) {
      if (row == 0 || newest.indexOf(row) != newest.indexOf(row - 1)) {
        source = code(newest.of(row));
      }
      tags[row] =
          TileBlock.tag(flags == null ? 0 : flags[picks == null ? row : picks[row]], source);
    }
    return picks == null ? hits.timeMicros() : SelectionVector.gather(hits.timeMicros(), picks);
  }

  private long[] cells(Hits hits, Column wanted, int[] tags) {
    ColumnVector cells = hits.picked(wanted);
    if (cells == null) {
      Arrays.fill(tags, TileBlock.tag(CellState.ABSENT, TileBlock.ROW_SOURCE));
      return new long[tags.length];
    }
    RowSources newest = hits.sources(Set::of);
    RowSources own = hits.sources(() -> Set.of(wanted));
    byte[] states = cells.states();
    int source = 0;
    for (int row = 0; row < tags.length; row++) {
      if (row == 0
          || own.indexOf(row) != own.indexOf(row - 1)
          || newest.indexOf(row) != newest.indexOf(row - 1)) {
        source = own.of(row).equals(newest.of(row)) ? TileBlock.ROW_SOURCE : code(own.of(row));
      }
      tags[row] = TileBlock.tag(states[row], source);
    }
    return numbers(cells, tags.length);
  }

  private long[] numbers(ColumnVector cells, int rows) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      return decimals.unscaled();
    }
    var numbers = new long[rows];
    for (int row = 0; row < rows; row++) {
      if (cells instanceof ColumnVector.Floats floats) {
        numbers[row] = Float.floatToRawIntBits(floats.values()[row]);
      } else if (cells instanceof ColumnVector.Texts coded && coded.isPresent(row)) {
        String text = coded.dictionary()[coded.codes()[row]];
        numbers[row] = code(texts, text, text.length());
      }
    }
    return numbers;
  }

  /** A cell comes from one version, so it has one source. */
  private int code(List<Source> single) {
    Source source = single.get(0);
    return code(
        sources,
        source,
        source.cluster().length() + source.source().length() + source.licence().length());
  }

  private <T> int code(Map<T, Integer> dictionary, T entry, int characters) {
    Integer known = dictionary.putIfAbsent(entry, dictionary.size());
    if (known != null) {
      return known;
    }
    dictionaryBytes += ENTRY_BYTES + characters;
    return dictionary.size() - 1;
  }
}
