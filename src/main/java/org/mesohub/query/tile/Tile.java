package org.mesohub.query.tile;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/**
 * The blocks of a range of station ids in one file, with their bounds: the unit of reading,
 * verifying and caching. All files of a period have the same tiles and blocks. Immutable.
 */
public final class Tile {
  private static final int BLOCK_HEAP_BYTES = 24;
  private static final int STATION_HEAP_BYTES = 80;

  private final byte[] bytes;
  private final long[] offsets;
  private final long[] low;
  private final long[] high;
  private final StationKey[] stations;
  private final int payload;

  Tile(byte[] bytes) {
    var in = new SequenceReader(bytes, 0);
    int blocks = in.integer();
    this.bytes = bytes;
    offsets = in.sequence(blocks + 1);
    low = in.sequence(blocks);
    high = in.sequence(blocks);
    stations = new StationKey[in.integer()];
    var networks = new HashMap<String, String>();
    for (int block = 0; block < stations.length; ) {
      int end = block + in.integer();
      String network = networks.computeIfAbsent(in.text(), name -> name);
      Arrays.fill(stations, block, end, new StationKey(network, in.text()));
      block = end;
    }
    payload = in.position();
  }

  public int blocks() {
    return low.length;
  }

  /** Null if all cells are absent. */
  public @Nullable TileBlock decode(int block) {
    return isAbsent(block)
        ? null
        : new TileBlock(new SequenceReader(bytes, payload + (int) offsets[block]));
  }

  public boolean isAbsent(int block) {
    return offsets[block] == offsets[block + 1];
  }

  /** Of a key tile. */
  public StationKey station(int block) {
    return stations[block];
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
    return Float.intBitsToFloat((int) low[block]);
  }

  /** Of a column tile: the float nearest to the greatest number; NaN if there is none. */
  public float max(int block) {
    return Float.intBitsToFloat((int) high[block]);
  }

  int heapBytes() {
    return bytes.length + BLOCK_HEAP_BYTES * blocks() + STATION_HEAP_BYTES * stations.length;
  }

  /** Encodes one tile. */
  static final class Encoder {
    private final @Nullable ValueKind kind;
    private final SequenceWriter payload = new SequenceWriter();
    private final LongStream.Builder offsets = LongStream.builder().add(0);
    private final LongStream.Builder low = LongStream.builder();
    private final LongStream.Builder high = LongStream.builder();
    private final Map<StationKey, Integer> stations = new LinkedHashMap<>();
    private int blocks;

    /**
     * @param kind null for keys
     */
    Encoder(@Nullable ValueKind kind) {
      this.kind = kind;
    }

    void add(StationKey station, long[] values, int[] tags, int rows) {
      if (kind == null) {
        stations.merge(station, 1, Integer::sum);
        low.add(values[0]);
        high.add(values[rows - 1]);
      } else {
        addBounds(values, tags, rows);
      }
      if (Arrays.stream(tags, 0, rows).anyMatch(tag -> (byte) tag != CellState.ABSENT)) {
        TileBlock.write(values, tags, rows, payload);
      }
      offsets.add(payload.size());
      blocks++;
    }

    private void addBounds(long[] values, int[] tags, int rows) {
      double min = Double.POSITIVE_INFINITY;
      double max = Double.NEGATIVE_INFINITY;
      for (int row = 0; kind != ValueKind.TEXT && row < rows; row++) {
        byte state = (byte) tags[row];
        if (state >= 0) {
          double value =
              kind == ValueKind.FLOAT32
                  ? Float.intBitsToFloat((int) values[row])
                  : Decimal.toDouble(values[row], state);
          min = value < min ? value : min;
          max = value > max ? value : max;
        }
      }
      low.add(Float.floatToIntBits(min > max ? Float.NaN : (float) min));
      high.add(Float.floatToIntBits(min > max ? Float.NaN : (float) max));
    }

    byte[] finish() {
      var out = new SequenceWriter();
      out.number(blocks);
      out.sequence(offsets.build().toArray(), blocks + 1);
      out.sequence(low.build().toArray(), blocks);
      out.sequence(high.build().toArray(), blocks);
      out.number(kind == null ? blocks : 0);
      stations.forEach(
          (station, count) -> {
            out.number(count);
            out.text(station.network());
            out.text(station.station());
          });
      out.append(payload);
      return out.toBytes();
    }
  }
}
