package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.read.Notices;
import org.mesohub.read.ReadContext;
import org.mesohub.statistics.StationFacts;
import org.mesohub.statistics.StatisticsRequest;

/**
 * A request for statistics with the stations that it needs.
 *
 * @deprecated the reads of the node itself go through a {@code ReadContext}
 */
@Deprecated
public record StatisticsPlan(
    NodeApi node, StatisticsRequest request, Listed<StationFacts> stations) {
  /** Fails if the result would be too large. */
  public static Future<StatisticsPlan> of(NodeApi node, StatisticsRequest request) {
    Notices notices = Notices.acceptingFailures();
    return StatisticsReads.of(ReadContext.of(node, notices), request)
        .map(
            plan ->
                new StatisticsPlan(
                    node, request, new Listed<>(plan.stations(), notices.reported())));
  }

  /** The read of the rows to aggregate. Its name is that of the statistics. */
  public Future<PreparedRead> prepare() {
    ReadContext context = ReadContext.of(node, Notices.acceptingFailures());
    context.record(stations.peers());
    return new StatisticsReads(context, request, stations.items(), List.of())
        .prepare()
        .map(context::shared);
  }
}
