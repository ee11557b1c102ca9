package org.mesohub.analysis;

import io.vertx.core.Future;
import org.mesohub.Internal;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.statistics.precipitation.Reports;

/** Limits the long margin of a read of precipitation to the selections that have a counter. */
@Internal(shared = true)
public final class CounterMargin {
  private CounterMargin() {}

  /**
   * @param query with the margin that counters need
   * @param sufficient the range to read if the header of a result shows no counter
   */
  public static Future<Query> ifNeeded(NodeApi node, Query query, TimeRange sufficient) {
    Query narrow = query.within(sufficient);
    if (narrow.equals(query) || !Reports.hasCounter(query.variables())) {
      return Future.succeededFuture(narrow);
    }
    Query counters =
        Query.builder(narrow.selection())
            .asOfCommit(query.asOfCommit())
            .variables(Reports.COUNTERS)
            .limit(1)
            .build();
    return node.query(counters)
        .map(StoredNames::columnsOf)
        .map(columns -> columns.stream().anyMatch(Reports::isCounter) ? query : narrow)
        // The read of the rows reports a failure.
        .otherwise(query);
  }
}
