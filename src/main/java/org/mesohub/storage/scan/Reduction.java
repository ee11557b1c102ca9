package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.result.ResultBatches;

/**
 * Collects the rows of a result that a {@link ScanHint} needs, whether or not the scan has used the
 * hint. The rows that are collected from disjoint results together suffice for all of them. Used by
 * one thread at a time.
 */
public final class Reduction {

  /** With more cells than this, streaming all rows costs less memory and little more time. */
  private static final long CELLS_MAX = 4_000_000;

  private static final int CELL_BYTES = 12;

  /** The cells that a row counts for beside its columns. */
  private static final int KEY_CELLS = 2;

  /** Chooses among the rows that pass the tests. */
  interface Choice {
    void add(AnswerBatch batch);

    /** The number of rows that it holds, or of the rows that take as much memory. */
    long size();

    List<AnswerBatch> rows();
  }

  private final List<RowTests.Interval> tests;
  private final Channels tested;
  private final Choice choice;
  private final int columns;

  private Reduction(List<RowTests.Interval> tests, List<Column> header, Choice choice) {
    this.tests = tests;
    this.tested =
        Channels.withPlainNames(header, tests.stream().map(RowTests.Interval::quantity).toList());
    this.choice = choice;
    this.columns = header.size();
  }

  /**
   * The hint that consists of data alone, and whose rows suffice for another; null if there is
   * none. It keeps the rows of stations apart in place of testing their ids.
   */
  public static @Nullable ScanHint portable(ScanHint hint) {
    RowTests tests = hint instanceof ScanHint.Filtered filtered ? filtered.tests() : null;
    List<RowTests.Interval> values = tests == null ? List.of() : tests.values();
    ScanHint rows = forStations(hint.unfiltered(), tests != null && tests.stations() != null);
    if (rows == null || values.stream().anyMatch(test -> test.missing() != null)) {
      return null;
    }
    return filtered(values, rows);
  }

  /** A hint for the rows that pass some tests of values. */
  public static ScanHint filtered(List<RowTests.Interval> tests, ScanHint rows) {
    return tests.isEmpty()
        ? rows
        : new ScanHint.Filtered(new RowTests(tests.toString(), null, tests), rows);
  }

  private static @Nullable ScanHint forStations(ScanHint hint, boolean apart) {
    if (hint instanceof ScanHint.Sums sums) {
      return new ScanHint.Sums(
          sums.quantities(),
          sums.interval(),
          sums.buckets(),
          apart || sums.byStation(),
          sums.marksAdjusted());
    } else if (hint instanceof ScanHint.Distinct distinct) {
      return new ScanHint.Distinct(true, distinct.cutsMicros());
    } else if (hint instanceof ScanHint.Best best) {
      Ranking all = best.ranking();
      return new ScanHint.Best(
          new Ranking(
              all.measure(),
              all.minimum(),
              all.maximum(),
              all.count(),
              all.ties(),
              apart ? Ranking.Groups.STATION : all.groups(),
              all.buckets()));
    }
    return null;
  }

  /**
   * Throws {@link InvalidQueryException} if the hint asks for sums, and the result has single rows.
   *
   * @param hint from {@link #portable}
   * @param header the columns of the result
   */
  public static Reduction of(ScanHint hint, List<Column> header) {
    List<RowTests.Interval> tests =
        hint instanceof ScanHint.Filtered filtered ? filtered.tests().values() : List.of();
    if (hint.unfiltered() instanceof ScanHint.Best best) {
      return new Reduction(tests, header, new BestOfGroups(best.ranking(), header));
    } else if (hint.unfiltered() instanceof ScanHint.Distinct distinct) {
      return new Reduction(tests, header, new FirstOfEqual(distinct.cutsMicros()));
    } else if (!header.equals(((ScanHint.Sums) hint.unfiltered()).columns())) {
      throw new InvalidQueryException(
          "function: its sums need single rows; query the rows instead");
    }
    // A scan that sums has applied the tests.
    return new Reduction(List.of(), header, new AllRows());
  }

  /** The columns of two results, in the order of one. */
  public static List<Column> union(List<Column> one, List<Column> other) {
    return other.isEmpty() || one.equals(other)
        ? one
        : AnswerMerge.union(List.of(one, other), List.of());
  }

  /** Throws {@link InvalidQueryException} once too many rows are needed. */
  public void add(AnswerBatch batch) {
    int[] picks = IntStream.range(0, batch.rows().rows()).toArray();
    List<ColumnVector> values = tests.isEmpty() ? List.of() : tested.apply(batch.rows()).columns();
    for (int i = 0; i < tests.size(); i++) {
      RowTests.Interval test = tests.get(i);
      ColumnVector cells = values.get(i);
      picks = Arrays.stream(picks).filter(row -> passes(test, value(cells, row))).toArray();
    }
    if (picks.length > 0) {
      choice.add(picks.length == batch.rows().rows() ? batch : batch.gather(picks));
    }
    if (bytes() > CELLS_MAX * CELL_BYTES) {
      throw InvalidQueryException.tooLarge(
          "function: it needs too many rows; query the rows instead");
    }
  }

  private static boolean passes(RowTests.Interval test, double value) {
    return !Double.isNaN(value) && test.outside() != (value >= test.min() && value <= test.max());
  }

  /** NaN for a cell without a number. */
  static double value(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Decimals numbers && cells.isPresent(row)
        ? numbers.unscaled()[row] / (double) Decimal.pow10(CellState.scale(numbers.states()[row]))
        : Double.NaN;
  }

  /** The heap of the rows that it holds. */
  public long bytes() {
    return choice.size() * (columns + KEY_CELLS) * CELL_BYTES;
  }

  /** The needed rows, in any order. */
  public List<AnswerBatch> rows() {
    return joined(choice.rows());
  }

  /** The rows of some batches with the same columns, in key order. */
  public static List<AnswerBatch> inKeyOrder(List<AnswerBatch> batches) {
    if (batches.isEmpty()) {
      return batches;
    }
    AnswerBatch all = ResultBatches.concat(batches);
    ObservationBatch rows = all.rows();
    Comparator<Integer> order =
        Comparator.<Integer>comparingInt(row -> Day.epochDayOf(rows.timeMicros()[row]))
            .thenComparing(rows::stationAt)
            .thenComparingLong(row -> rows.timeMicros()[row]);
    return joined(
        List.of(
            all.gather(
                IntStream.range(0, rows.rows())
                    .boxed()
                    .sorted(order)
                    .mapToInt(row -> row)
                    .toArray())));
  }

  /** The same rows in full batches. */
  private static List<AnswerBatch> joined(List<AnswerBatch> batches) {
    var full = new ArrayList<AnswerBatch>();
    if (!batches.isEmpty()) {
      ResultBatches.split(ResultBatches.concat(batches), full);
    }
    return full;
  }

  private static final class AllRows implements Choice {
    private final List<AnswerBatch> batches = new ArrayList<>();
    private long size;

    @Override
    public void add(AnswerBatch batch) {
      batches.add(batch);
      size += batch.rows().rows();
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public List<AnswerBatch> rows() {
      return batches;
    }
  }
}
