package org.mesohub.query.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.Channels;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.RowSources;
import org.mesohub.query.ScanHint;
import org.mesohub.query.aggregate.GroupBy;
import org.mesohub.query.aggregate.Sums;
import org.mesohub.query.aggregate.TimeKey;

/**
 * Applies {@link ScanHint.Sums} on the threads that scan, while a batch is still in their CPU
 * cache. Values are converted before they are added, so the totals are exactly those of the rows.
 * Thread-safe.
 */
public final class PartialSums {
  /** Shorter runs on average cost more to sum here than the consumer saves. */
  private static final int RUN_ROWS_MIN = 4;

  private static final long DIGITS_END = Decimal.pow10(CellState.SCALE_MAX);

  private final ScanHint.Sums hint;
  private final Projection projection;
  private final Channels values;
  private final List<Column> columns;

  private PartialSums(ScanHint.Sums hint, Projection projection) {
    this.hint = hint;
    this.projection = projection;
    this.values = Channels.withPlainNames(projection.columns(), hint.quantities());
    this.columns = hint.columns();
  }

  /** Null if a query returns single rows. */
  public static @Nullable PartialSums of(Query query, Projection projection) {
    boolean folded = !query.history() && !query.stamped() && query.versions() == null;
    return query.hint() instanceof ScanHint.Sums hint && folded && query.limit() == 0
        ? new PartialSums(hint, projection)
        : null;
  }

  public ScanHint.Sums hint() {
    return hint;
  }

  /**
   * For each quantity the one stored decimal column that has its values; null unless all have one.
   */
  public @Nullable List<Column> storedColumns() {
    var stored = new ArrayList<Column>();
    for (int i = 0; i < hint.quantities().size(); i++) {
      int source = values.onlySource(i);
      Column column = source < 0 ? null : projection.columns().get(source);
      if (column == null
          || column.kind() != ValueKind.DECIMAL
          || !projection.sources().get(source).equals(List.of(column))) {
        return null;
      }
      stored.add(column);
    }
    return projection.review().quality() == Quality.KEEP ? stored : null;
  }

  /** Projects and sums hits, except those that a scan has summed itself. */
  public List<AnswerBatch> apply(List<Hits> hits) {
    var batches = new ArrayList<AnswerBatch>();
    var rows = new ArrayList<Hits>();
    for (Hits some : hits) {
      if (some.isSummed()) {
        batches.add(Projection.identity(columns).apply(some));
      } else {
        rows.add(some);
      }
    }
    ResultBatches.of(rows, projection).forEach(batch -> batches.add(sum(batch)));
    return batches;
  }

  /** Sums rows that are projected. */
  public AnswerBatch sum(AnswerBatch batch) {
    ObservationBatch rows = values.apply(batch.rows());
    RowSources sources = batch.sources();
    int[] starts = runStarts(rows, sources == null ? null : sources.index());
    ObservationBatch summed = starts == null ? null : summed(rows, starts);
    return summed == null
        ? new AnswerBatch(singly(rows), null, List.of(), null, sources)
        : new AnswerBatch(
            summed, null, List.of(), null, sources == null ? null : sources.gather(starts));
  }

  /**
   * The first row of each run of one station, time bucket and set of sources; null for too many.
   */
  private int @Nullable [] runStarts(ObservationBatch rows, int @Nullable [] source) {
    TimeKey time = hint.buckets().get();
    time.read(rows.timeMicros());
    var buckets = new GroupBy(List.of(time));
    var starts = new int[1 + rows.rows() / RUN_ROWS_MIN];
    int runs = 0;
    int stationEnd = 0;
    int sourceEnd = 0;
    for (int row = 0; row < rows.rows(); row = buckets.runEnd(row, sourceEnd)) {
      if (runs == starts.length) {
        return null;
      }
      starts[runs++] = row;
      if (row == stationEnd) {
        stationEnd = runEnd(rows.station(), row, rows.rows());
      }
      if (row == sourceEnd) {
        sourceEnd = source == null ? stationEnd : runEnd(source, row, stationEnd);
      }
    }
    return Arrays.copyOf(starts, runs);
  }

  private static int runEnd(int[] codes, int from, int to) {
    int change = Arrays.mismatch(codes, from, to - 1, codes, from + 1, to);
    return change < 0 ? to : from + change + 1;
  }

  /** One row per run; null if a sum has more digits than a cell. */
  private @Nullable ObservationBatch summed(ObservationBatch rows, int[] starts) {
    int runs = starts.length;
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (ColumnVector column : rows.columns()) {
      var cells = (ColumnVector.Decimals) column;
      var sums = Sums.of(cells.column(), runs);
      var states = new byte[runs];
      var digits = new long[runs];
      var counts = new long[runs];
      for (int run = 0; run < runs; run++) {
        int end = run + 1 < runs ? starts[run + 1] : rows.rows();
        sums.add(run, cells.states(), cells.unscaled(), starts[run], end);
        counts[run] = sums.count(run);
        digits[run] = sums.unscaled(run);
        states[run] = counts[run] == 0 ? CellState.MISSING : sums.scale(run);
        if (sums.carried(run) != null || digits[run] <= -DIGITS_END || digits[run] >= DIGITS_END) {
          return null;
        }
      }
      append(runs, states, digits, counts, vectors);
    }
    return new ObservationBatch(
        runs,
        rows.stations(),
        SelectionVector.gather(rows.station(), starts),
        SelectionVector.gather(rows.timeMicros(), starts),
        vectors);
  }

  /** Each row as a run of its own. */
  private ObservationBatch singly(ObservationBatch rows) {
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (ColumnVector column : rows.columns()) {
      var cells = (ColumnVector.Decimals) column;
      var counts = new long[rows.rows()];
      for (int row = 0; row < counts.length; row++) {
        counts[row] = cells.states()[row] >= 0 ? 1 : 0;
      }
      append(rows.rows(), cells.states(), cells.unscaled(), counts, vectors);
    }
    return new ObservationBatch(
        rows.rows(), rows.stations(), rows.station(), rows.timeMicros(), vectors);
  }

  private void append(int rows, byte[] states, long[] sums, long[] counts, List<ColumnVector> to) {
    to.add(new ColumnVector.Decimals(columns.get(to.size()), rows, states, sums));
    to.add(new ColumnVector.Decimals(columns.get(to.size()), rows, new byte[rows], counts));
  }
}
