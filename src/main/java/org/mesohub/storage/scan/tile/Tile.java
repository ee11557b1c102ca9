package org.mesohub.storage.scan.tile;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;

/**
 * The blocks of a range of station ids in one file, with their bounds: the unit of reading,
 * verifying and caching. All files of a period have the same tiles and blocks. Immutable.
 *
 * <p>Blocks store no sums: each converted value is rounded, so a converted sum would differ from
 * the sum of the rows shown.
 */
public final class Tile {
  /** The bound of a block without numbers. */
  static final long NO_BOUND = Float.floatToIntBits(Float.NaN);

  /** Stands for any tile of a column that its period lacks. */
  public static final Tile ABSENT = new Encoder().toTile();

  private static final int BLOCK_HEAP_BYTES = 24;
  private static final int STATION_HEAP_BYTES = 80;

  private final byte[] bytes;
  private final int payload;
  private final long[] offsets;
  private final long[] low;
  private final long[] high;

  /** Empty in a column tile. */
  private final StationKey[] stations;

  private final long[] rows;

  Tile(byte[] bytes) {
    var in = new SequenceReader(bytes, 0);
    int blocks = in.integer();
    this.bytes = bytes;
    offsets = in.sequence(blocks + 1);
    low = in.sequence(blocks);
    high = in.sequence(blocks);
    stations = new StationKey[in.integer()];
    rows = in.sequence(stations.length);
    String network = "";
    for (int block = 0; block < stations.length; ) {
      int end = block + in.integer();
      network = in.integer() == 0 ? network : in.text().intern();
      Arrays.fill(stations, block, end, new StationKey(network, in.text()));
      block = end;
    }
    payload = in.position();
  }

  private Tile(Encoder from) {
    bytes = from.payload.toBytes();
    payload = 0;
    offsets = from.offsets.build().toArray();
    low = from.low.build().toArray();
    high = from.high.build().toArray();
    stations = from.stations.toArray(StationKey[]::new);
    rows = from.rows.build().toArray();
  }

  /** 0 for {@link #ABSENT}. */
  public int blocks() {
    return low.length;
  }

  /** Null if all cells are absent. */
  public @Nullable TileBlock decode(int block) {
    return isAbsent(block)
        ? null
        : new TileBlock(new SequenceReader(bytes, payload + (int) offsets[block]));
  }

  /** Of a column tile: whether every cell of a block has a value. Decodes only the spans. */
  public boolean isFull(int block) {
    if (isAbsent(block)) {
      return false;
    }
    var in = new SequenceReader(bytes, payload + (int) offsets[block]);
    int spans = in.integer();
    in.sequence(spans);
    long all = 0;
    for (long tag : in.sequence(spans)) {
      all |= tag;
    }
    return (byte) all >= 0;
  }

  public boolean isAbsent(int block) {
    return blocks() == 0 || offsets[block] == offsets[block + 1];
  }

  /** Of a key tile. */
  public StationKey station(int block) {
    return stations[block];
  }

  /** Of a key tile. */
  public int rows(int block) {
    return (int) rows[block];
  }

  /** Of a key tile. */
  public long firstMicros(int block) {
    return low[block];
  }

  /** Of a key tile. */
  public long lastMicros(int block) {
    return high[block];
  }

  /** Of a column tile: the float nearest to the least number; NaN if there is none. */
  public float min(int block) {
    return blocks() == 0 ? Float.NaN : Float.intBitsToFloat((int) low[block]);
  }

  /** Of a column tile: the float nearest to the greatest number; NaN if there is none. */
  public float max(int block) {
    return blocks() == 0 ? Float.NaN : Float.intBitsToFloat((int) high[block]);
  }

  public int heapBytes() {
    return bytes.length + BLOCK_HEAP_BYTES * blocks() + STATION_HEAP_BYTES * stations.length;
  }

  /** Encodes one tile. Used once. */
  static final class Encoder {
    final SequenceWriter payload = new SequenceWriter();
    private final LongStream.Builder offsets = LongStream.builder().add(0);
    private final LongStream.Builder low = LongStream.builder();
    private final LongStream.Builder high = LongStream.builder();
    private final List<StationKey> stations = new ArrayList<>();
    private final LongStream.Builder rows = LongStream.builder();

    /** Describes the next block of a key tile. */
    void describe(StationKey station, int rowCount) {
      stations.add(station);
      rows.add(rowCount);
    }

    /** Ends the block that was appended to the payload; it is empty if all cells are absent. */
    void endBlock(long lowBound, long highBound) {
      offsets.add(payload.size());
      low.add(lowBound);
      high.add(highBound);
    }

    /** Appends a block of another tile without decoding it. */
    void copy(Tile from, int block) {
      if (from.isAbsent(block)) {
        endBlock(NO_BOUND, NO_BOUND);
        return;
      }
      if (from.stations.length > 0) {
        describe(from.station(block), from.rows(block));
      }
      int start = (int) from.offsets[block];
      payload.append(from.bytes, from.payload + start, (int) from.offsets[block + 1] - start);
      endBlock(from.low[block], from.high[block]);
    }

    Tile toTile() {
      return new Tile(this);
    }

    byte[] toBytes() {
      long[] starts = offsets.build().toArray();
      int blocks = starts.length - 1;
      var out = new SequenceWriter();
      out.number(blocks);
      out.sequence(starts, blocks + 1);
      out.sequence(low.build().toArray(), blocks);
      out.sequence(high.build().toArray(), blocks);
      out.number(stations.size());
      out.sequence(rows.build().toArray(), stations.size());
      writeStations(out);
      out.append(payload);
      return out.toBytes();
    }

    private void writeStations(SequenceWriter out) {
      String network = "";
      for (int from = 0, to = 1; to <= stations.size(); to++) {
        StationKey station = stations.get(from);
        if (to == stations.size() || !stations.get(to).equals(station)) {
          out.number(to - from);
          out.number(station.network().equals(network) ? 0 : 1);
          if (!station.network().equals(network)) {
            network = station.network();
            out.text(network);
          }
          out.text(station.station());
          from = to;
        }
      }
    }
  }
}
