package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.function.Consumer;
import org.mesohub.Internal;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.read.ReadContext;
import org.mesohub.statistics.precipitation.OutageSearch;
import org.mesohub.statistics.precipitation.Reports;

/** Fits the margin of a read of precipitation to the counters that its selection has. */
@Internal(shared = true)
public final class CounterMargin {
  private CounterMargin() {}

  /**
   * Returns a search that has the queries to read.
   *
   * @param query with the margin that counters need
   * @param sufficient the range to read if the header of a result shows no counter
   */
  public static Future<OutageSearch> fit(ReadContext context, Query query, TimeRange sufficient) {
    Query narrow = query.within(sufficient);
    var wide = new OutageSearch(query);
    if (!Reports.hasCounter(query.variables()) || (narrow.equals(query) && wide.isOpen())) {
      return Future.succeededFuture(new OutageSearch(narrow));
    }
    Query counters =
        Query.builder(narrow.selection())
            .asOfCommit(query.asOfCommit())
            .variables(Reports.COUNTERS)
            .limit(1)
            .build();
    return context
        .query(counters)
        .map(result -> StoredNames.columnsOf(result).stream().map(Column::variable).toList())
        .compose(
            stored ->
                OutageSearch.appliesTo(stored) && OutageSearch.appliesTo(query.variables())
                    ? complete(context, wide)
                    : Future.succeededFuture(
                        Reports.hasCounter(stored) ? wide : new OutageSearch(narrow)),
            // The read of the rows reports a failure.
            failure -> Future.succeededFuture(wide));
  }

  /** Runs a search to its end. */
  public static Future<OutageSearch> complete(ReadContext context, OutageSearch search) {
    Query next = search.next();
    if (next == null) {
      return Future.succeededFuture(search);
    }
    return context
        .query(next)
        .compose(
            result -> {
              Consumer<ObservationBatch> rows = search.rows(result.header().columns());
              return ResultDrain.into(result, batch -> rows.accept(batch.rows()));
            })
        .compose(done -> complete(context, search));
  }
}
