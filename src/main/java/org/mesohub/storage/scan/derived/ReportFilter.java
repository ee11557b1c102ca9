package org.mesohub.storage.scan.derived;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.Quality;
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

  /**
   * @param all the columns of the reports
   */
  public ReportFilter(Query query, List<Column> all) {
    List<Condition> where = query.selection().where();
    Set<Column> named = named(query, all);
    this.columns =
        all.stream()
            .filter(
                column ->
                    where.isEmpty()
                        || named.contains(column)
                        || column.equals(Quality.FAILED_CHECKS)
                        || column.equals(Quality.ADJUSTED))
            .toList();
    this.positions = AnswerBatch.positions(columns, all);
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

  /** The matching reports, with {@link #columns}; empty for none. */
  public Optional<AnswerBatch> apply(AnswerBatch reports) {
    int count = reports.rows().rows();
    int[] picks =
        predicate.isTrue()
            ? null
            : SelectionVector.of(predicate.matches(BatchHits.cells(reports.rows()), count), count);
    AnswerBatch matching = picks == null ? reports : reports.gather(picks);
    return matching.rows().rows() == 0
        ? Optional.empty()
        : Optional.of(matching.align(columns, positions));
  }
}
