package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.pattern.MatchBudget;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Credit;
import org.mesohub.http.wire.table.RowReader;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.ScanHint;

/** Reads the rows of a request out of an answer: those that match, with the columns wanted. */
final class Matching {
  /** A text counts as a further cell for each so many characters. */
  private static final int CELL_CHARS = 16;

  private final int wanted;
  private final List<TableColumn> needed;
  private final MatchBudget budget = new MatchBudget();
  private final List<Constraint.Filter> filters;
  private final int[] tested;
  private final Places places;
  private final List<CalmFilter> calms;
  private final ScanHint.@Nullable Sums sums;

  /** Whether no filter or function makes cells for the numbers that a batch lacks. */
  private final boolean keepsGaps;

  private @Nullable RowReader reader;
  private List<RowReader> speeds = List.of();
  private boolean summed;

  Matching(TableRequest request) {
    this.wanted = request.columns().size();
    this.needed = request.needed();
    List<Constraint> rest = request.rest();
    this.filters = rest.stream().map(constraint -> constraint.filter(budget)).toList();
    this.keepsGaps = filters.isEmpty() && request.functions().isEmpty();
    this.calms = CalmFilter.of(request);
    this.places = request.places();
    this.sums = ScanHints.partialSums(request);
    this.tested = rest.stream().mapToInt(constraint -> index(constraint.column())).toArray();
  }

  private int index(TableColumn column) {
    for (int i = 0; i < needed.size(); i++) {
      if (needed.get(i).name().equals(column.name())) {
        return i;
      }
    }
    throw new IllegalStateException("not among the columns needed: " + column);
  }

  /** An answer begins, with the columns of its header. */
  void begin(List<Column> columns) {
    reader = new RowReader(needed, columns);
    speeds = calms.stream().map(filter -> filter.speeds(columns)).toList();
    summed = sums != null && columns.equals(sums.columns());
  }

  /**
   * How many rows of a batch to take at once, so that what {@link #of} and a writer make of them
   * stays small.
   */
  int pieceRows(ObservationBatch batch, TableWriter writer) {
    long cells = needed.size();
    if (writer.repeatsNames()) {
      cells += needed.stream().mapToLong(one -> one.name().length()).sum() / CELL_CHARS;
    } else if (writer.isSparse() && keepsGaps) {
      long texts = needed.stream().filter(one -> one.type() == TableColumn.Type.TEXT).count();
      cells = Math.min(cells, texts + batch.columns().size());
    }
    for (ColumnVector vector : batch.columns()) {
      if (vector instanceof ColumnVector.Texts texts) {
        cells +=
            Stream.of(texts.dictionary()).mapToInt(String::length).max().orElse(0) / CELL_CHARS;
      }
    }
    return Rows.pieceRows(cells);
  }

  /** A cell of marks, with the names of this table's columns. */
  String named(String marks) {
    return FailedChecks.named(marks, needed);
  }

  private Rows named(Rows rows) {
    var cells = new ArrayList<>(rows.cells());
    for (int i = 0; i < cells.size(); i++) {
      if (FailedChecks.hasLabels(needed.get(i)) && cells.get(i) instanceof Cells.Texts marks) {
        cells.set(i, marks.map(this::named));
      }
    }
    return new Rows(rows.count(), cells);
  }

  Rows of(ObservationBatch batch, @Nullable IntPredicate choice) {
    return match(batch, choice, List.of()).rows();
  }

  /**
   * @param source the position in their batch of each of the rows, ascending
   */
  record Matched(Rows rows, IntUnaryOperator source) {}

  /**
   * @param credits as {@link Rows#credits}
   */
  Matched match(ObservationBatch batch, @Nullable IntPredicate choice, List<Set<Credit>> credits) {
    RowReader from = reader;
    if (from == null) {
      throw new IllegalStateException("no response has begun");
    }
    if (summed) { // of rows that the scan has tested
      Rows partial = RowReader.partialSums(needed.subList(0, wanted), batch);
      return new Matched(
          new Rows(batch.rows(), partial.cells(), credits), IntUnaryOperator.identity());
    }
    Rows rows =
        new Rows(
            batch.rows(), places.fill(named(from.read(batch)), needed, batch).cells(), credits);
    IntUnaryOperator source = IntUnaryOperator.identity();
    if (!filters.isEmpty() || choice != null) {
      var picks = new int[rows.count()];
      int count = 0;
      for (int row = 0; row < rows.count(); row++) {
        if (choice == null || choice.test(row)) {
          picks[count++] = row;
        }
      }
      budget.addRows(count);
      // One constraint after the other: only one of them holds results for this batch at a time.
      for (int i = 0; i < tested.length; i++) {
        count = retain(picks, count, filters.get(i).over(rows.cells().get(tested[i])));
      }
      rows = count == rows.count() ? rows : rows.gather(picks, count);
      source = row -> picks[row];
    }
    for (int i = 0; i < calms.size(); i++) {
      rows = calms.get(i).apply(rows, speeds.get(i).read(batch), source);
    }
    return new Matched(
        new Rows(rows.count(), rows.cells().subList(0, wanted), rows.credits()), source);
  }

  /** Moves the picks that pass to the front, and returns their number. */
  private static int retain(int[] picks, int count, IntPredicate test) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (test.test(picks[i])) {
        picks[kept++] = picks[i];
      }
    }
    return kept;
  }

  /** Makes matching under way fail; callable from any thread. */
  void cancel() {
    budget.cancel();
  }
}
