package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Records a station's precipitation reports as a {@link DayBlock}, and replays them. The encoding
 * is lossless, so decoders reach the same state as from the rows, whatever the request.
 *
 * <p>The texts are the {@link #unit} and a key for each kind of report. A kind has four columns of
 * integers: the first time, step and size of each regular run, and the positions at which the value
 * changes. Its column of doubles has the new values.
 */
final class StoredReports {
  private static final int COLUMNS = 4;

  /** A block saves too little over the rows if it has more runs and changes than both of these. */
  private static final int DAILY_ENTRIES_MAX = 24;

  private static final double ENTRIES_PER_REPORT_MAX = 0.25;

  /**
   * The most reports that are replayed as one run, so that their array stays in the CPU's cache.
   */
  private static final int REPLAYED_MAX = 4_096;

  private final AmountInput input;
  private final Map<Integer, Encoder> kinds = new TreeMap<>();
  private @Nullable String unit;
  private boolean needsRows;
  private long firstTime = Long.MAX_VALUE;
  private long lastTime;
  private long entries;

  private final class Encoder {
    final LongStream.Builder firsts = LongStream.builder();
    final LongStream.Builder steps = LongStream.builder();
    final LongStream.Builder sizes = LongStream.builder();
    final LongStream.Builder changes = LongStream.builder();
    final DoubleStream.Builder values = DoubleStream.builder();
    long last;
    long step = Micros.HOUR;
    int size;
    int count;
    double value;

    void add(long time, double millimetres) {
      if (size == 1) {
        step = time - last;
      } else if (size > 1 && time - last != step) {
        endRun();
      }
      if (Double.compare(millimetres, value) != 0) {
        changes.add(count);
        values.add(millimetres);
        value = millimetres;
        entries++;
      }
      last = time;
      size++;
      count++;
    }

    void endRun() {
      firsts.add(last - (size - 1) * step);
      steps.add(step);
      sizes.add(size);
      size = 0;
      entries++;
    }
  }

  StoredReports(AmountInput input) {
    this.input = input;
  }

  /** Takes rows of the input's batch. The dates of daily tables are not stored. */
  void add(int from, int to) {
    long[] times = input.reports.times();
    firstTime = Math.min(firstTime, times[from]);
    lastTime = times[to - 1];
    for (int row = from; row < to && !needsRows; row++) {
      boolean reports = false;
      for (int kind = 0; kind < input.kindKeys.size(); kind++) {
        double value = input.reports.millimetres(kind)[row];
        if (!Double.isNaN(value)) {
          kinds.computeIfAbsent(kind, absent -> new Encoder()).add(times[row], value);
          reports = true;
        }
      }
      needsRows |= reports && input.dates.isStated(row);
      String own = "".equals(unit) ? null : input.reports.storedUnitOfFirst(row, row + 1);
      if (reports || own != null) {
        unit = reports && own != null && (unit == null || unit.equals(own)) ? own : "";
      }
    }
  }

  long bytes() {
    return 1_024L * kinds.size() + 48 * entries;
  }

  /** Once, after the last row; null if the station needs its rows. */
  @Nullable DayBlock block() {
    long days = 1 + (lastTime - firstTime) / Micros.DAY;
    long reports = kinds.values().stream().mapToLong(one -> one.count).sum();
    boolean savesLittle =
        entries > DAILY_ENTRIES_MAX * days && entries > ENTRIES_PER_REPORT_MAX * (double) reports;
    if (needsRows || unit == null || savesLittle) {
      return null;
    }
    var texts = new ArrayList<>(List.of(unit));
    var integers = new ArrayList<long[]>();
    var doubles = new ArrayList<double[]>();
    kinds.forEach(
        (kind, one) -> {
          one.endRun();
          texts.add(input.kindKeys.get(kind));
          List.of(one.firsts, one.steps, one.sizes, one.changes)
              .forEach(column -> integers.add(column.build().toArray()));
          doubles.add(one.values.build().toArray());
        });
    return DayBlock.of(texts, integers.toArray(long[][]::new), doubles.toArray(double[][]::new));
  }

  /** The stored unit of every report; empty if they differ, or if texts imply or void some. */
  static String unit(DayBlock block) {
    return block.texts().get(0);
  }

  static List<String> kindKeys(DayBlock block) {
    return block.texts().subList(1, block.texts().size());
  }

  /** Passes on the reports of a range, with the position of their kind in {@link #kindKeys}. */
  static void replay(DayBlock block, TimeRange range, ObjIntConsumer<RegularRun> out) {
    DayBlock.Columns columns = block.unpack();
    for (int kind = 0; kind < columns.doubles().length; kind++) {
      long[] firsts = columns.integers()[COLUMNS * kind];
      long[] steps = columns.integers()[COLUMNS * kind + 1];
      long[] sizes = columns.integers()[COLUMNS * kind + 2];
      var values = new Values(columns.integers()[COLUMNS * kind + 3], columns.doubles()[kind]);
      var buffer = new double[(int) Math.min(REPLAYED_MAX, Arrays.stream(sizes).max().orElse(0))];
      for (int i = 0, from = 0; i < firsts.length; from += (int) sizes[i++]) {
        var whole = new RegularRun(firsts[i], steps[i], buffer, from, from + (int) sizes[i]);
        int end = whole.indexAt(range.toMicros());
        for (int start = whole.indexAt(range.fromMicros()); start < end; start += buffer.length) {
          int size = Math.min(buffer.length, end - start);
          values.copy(start, size, buffer);
          out.accept(new RegularRun(whole.time(start), steps[i], buffer, 0, size), kind);
        }
      }
    }
  }

  /**
   * Expands the values of a kind, at ascending positions. They are zero before the first change.
   */
  private static final class Values {
    private final long[] changes;
    private final double[] values;
    private int next;

    Values(long[] changes, double[] values) {
      this.changes = changes;
      this.values = values;
    }

    void copy(int from, int size, double[] into) {
      for (int done = 0, end; done < size; done = end) {
        while (next < changes.length && changes[next] <= from + done) {
          next++;
        }
        end = next < changes.length ? (int) Math.min(size, changes[next] - from) : size;
        Arrays.fill(into, done, end, next == 0 ? 0 : values[next - 1]);
      }
    }
  }
}
