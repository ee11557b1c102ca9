package org.mesohub.storage.scan.derived;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.result.BatchHits;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.SelectionVector;

/** Applies a query's conditions to the reports of {@link HeldValues}, and keeps its variables. */
public final class ReportFilter {
  private final List<Column> columns;
  private final int[] positions;
  private final RowPredicate predicate;
  private final long fromMicros;

  /**
   * @param all the columns of the reports
   */
  public ReportFilter(Query query, List<Column> all) {
    List<Condition> where = query.selection().where();
    this.columns =
        Stream.of(
                named(query, all).stream().filter(column -> !HeldValues.describesRow(column)),
                all.stream().filter(column -> where.isEmpty() && !HeldValues.describesRow(column)),
                all.stream().filter(HeldValues::describesRow))
            .flatMap(some -> some)
            .distinct()
            .toList();
    this.positions = AnswerBatch.positions(columns, all);
    this.fromMicros = query.selection().range().fromMicros();
    this.predicate =
        PredicateCompiler.compile(Selection.ALL.filteredBy(null, where), all, InsideStations.NONE);
  }

  /** Those of some columns that the variables of a query select. */
  public static Set<Column> named(Query query, Collection<Column> columns) {
    return Projection.named(query.variables(), List.copyOf(columns));
  }

  public List<Column> columns() {
    return columns;
  }

  /**
   * The matching reports, with {@link #columns}; empty for none. In a read for means, the other
   * reports stay without their values, since each ends the time for which the report before it
   * held. Of the rows before the range, only reports stay.
   */
  public Optional<AnswerBatch> apply(AnswerBatch reports) {
    AnswerBatch shown = reports.align(columns, positions);
    int count = reports.rows().rows();
    boolean[] matches;
    if (predicate.isTrue()) {
      matches = new boolean[count];
      Arrays.fill(matches, true);
    } else {
      matches = predicate.matches(BatchHits.cells(reports.rows()), count);
    }
    var kept = new boolean[count];
    boolean keepsOthers = false;
    int held = columns.indexOf(HeldValues.COLUMN);
    for (int row = 0; row < count; row++) {
      kept[row] =
          (held >= 0 && shown.rows().columns().get(held).isPresent(row))
              || (matches[row] && reports.rows().timeMicros()[row] >= fromMicros);
      keepsOthers |= kept[row] && !matches[row];
    }
    shown = keepsOthers ? emptied(shown, matches) : shown;
    int[] picks = SelectionVector.of(kept, count);
    shown = picks == null ? shown : shown.gather(picks);
    return shown.rows().rows() == 0 ? Optional.empty() : Optional.of(shown);
  }

  /** A copy in which only the matching rows have values. */
  private static AnswerBatch emptied(AnswerBatch batch, boolean[] matches) {
    int count = batch.rows().rows();
    var vectors = new ArrayList<ColumnVector>();
    for (ColumnVector stored : batch.rows().columns()) {
      var cells = new ColumnBuilder(stored.column(), count);
      for (int row = 0; row < count; row++) {
        if (matches[row] || stored.column().equals(HeldValues.COLUMN)) {
          cells.copy(row, stored, row);
        }
      }
      vectors.add(cells.vector(count));
    }
    return batch.withRows(batch.rows().withColumns(vectors));
  }
}
