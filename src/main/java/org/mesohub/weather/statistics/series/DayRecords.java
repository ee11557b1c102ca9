package org.mesohub.weather.statistics.series;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Reads the log of a {@link DaySeries}. An entry is the {@link DayStatistics#record} of a day, or a
 * stored block of them, which is unpacked only here.
 */
final class DayRecords implements Supplier<@Nullable Summary> {
  /** A block's last columns of integers: start, length, first time, last time and sources. */
  private static final int COLUMNS = 5;

  /** So that the bits of the sources fit a column. */
  static final int SOURCES_MAX = 59;

  private final Supplier<@Nullable Summary> log;
  private final Deque<Summary> unpacked = new ArrayDeque<>();

  DayRecords(Supplier<@Nullable Summary> log) {
    this.log = log;
  }

  /**
   * @param leading the block's first columns
   * @param hasBothExtremes otherwise a day's low, high and mean are equal
   */
  DayBlock pack(List<String> texts, List<long[]> leading, boolean hasBothExtremes) {
    var days = new ArrayList<Summary>();
    for (Summary day; (day = get()) != null; ) {
      days.add(day);
    }
    var own = new long[COLUMNS][days.size()];
    var numbers = new double[hasBothExtremes ? 6 : 2][days.size()];
    for (int i = 0; i < days.size(); i++) {
      Summary day = days.get(i);
      own[0][i] = day.period().fromMicros();
      own[1][i] = Micros.length(day.period());
      own[2][i] = day.first() - day.period().fromMicros();
      own[3][i] = day.last() - day.first();
      own[4][i] = Long.rotateLeft(day.timing()[0], 1);
      for (int column = 0; column < numbers.length; column++) {
        numbers[column][i] = day.values()[column];
      }
    }
    return DayBlock.of(
        texts, Stream.concat(leading.stream(), Stream.of(own)).toArray(long[][]::new), numbers);
  }

  /**
   * The entry for those days of a block that overlap a range. It has no values.
   *
   * @param startMin leaves out the days that start earlier
   * @param bits for each source of the block, its bit in the request
   */
  static Summary entry(DayBlock block, TimeRange range, long startMin, long[] bits) {
    int count = block.packed().length / Long.BYTES + 1;
    long[] words = Arrays.copyOf(bits, bits.length + count);
    ByteBuffer.wrap(Arrays.copyOf(block.packed(), count * Long.BYTES))
        .asLongBuffer()
        .get(words, bits.length, count);
    return new Summary(range, startMin, bits.length, false, words, new double[0]);
  }

  @Override
  public @Nullable Summary get() {
    while (unpacked.isEmpty()) {
      Summary entry = log.get();
      if (entry == null || entry.values().length > 0) {
        return entry;
      }
      unpack(entry.timing(), (int) entry.last(), entry.period(), entry.first());
    }
    return unpacked.remove();
  }

  private void unpack(long[] words, int sources, TimeRange range, long startMin) {
    var packed = ByteBuffer.allocate((words.length - sources) * Long.BYTES);
    packed.asLongBuffer().put(words, sources, words.length - sources);
    DayBlock.Columns columns = new DayBlock(List.of(), packed.array()).unpack();
    long[][] own = Arrays.copyOfRange(columns.integers(), sources, sources + COLUMNS);
    double[][] numbers = columns.doubles();
    for (int i = 0; i < own[0].length && own[0][i] < range.toMicros(); i++) {
      var day = new TimeRange(own[0][i], own[0][i] + own[1][i]);
      if (day.fromMicros() < startMin || day.toMicros() <= range.fromMicros()) {
        continue;
      }
      long[] bits = {(own[4][i] & 1) * DailySummary.SPARSE};
      for (long left = own[4][i] >>> 1; left != 0; left &= left - 1) {
        bits[0] |= words[Long.numberOfTrailingZeros(left)];
      }
      var values = new double[6];
      for (int at = 0; at < values.length; at++) {
        values[at] = at < numbers.length ? numbers[at][i] : values[at - 2];
      }
      long first = day.fromMicros() + own[2][i];
      unpacked.add(new Summary(day, first, first + own[3][i], false, bits, values));
    }
  }
}
