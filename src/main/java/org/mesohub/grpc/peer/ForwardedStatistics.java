package org.mesohub.grpc.peer;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.analysis.MergedStatistics;
import org.mesohub.api.StatisticsPart;
import org.mesohub.cache.Page;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.QueryEdits;
import org.mesohub.statistics.StatisticsRow;

/**
 * Writes the statistics that another cluster has requested, with heartbeats while they are made.
 */
final class ForwardedStatistics {
  private static final long HEARTBEAT_MS = 100;

  private static final QueryResponse HEARTBEAT =
      QueryResponse.newBuilder().setStatistics(PeerStatistics.getDefaultInstance()).build();

  private ForwardedStatistics() {}

  static void write(Call call, MergedStatistics statistics) {
    call.cleanup(statistics::close);
    if (call.isDone()) {
      return;
    }
    call.write(HEARTBEAT);
    long timer =
        call.vertx()
            .setPeriodic(
                HEARTBEAT_MS,
                id -> {
                  if (!call.isDone() && !call.isFull()) {
                    call.write(HEARTBEAT);
                  }
                });
    call.cleanup(() -> call.vertx().cancelTimer(timer));
    statistics
        .begin()
        .map(begun -> statistics.summary())
        .onComplete(all -> writeRows(call, statistics, all), call::fail);
  }

  private static void writeRows(Call call, MergedStatistics statistics, StatisticsPart all) {
    if (all.edits().size() > QueryEdits.EDITS_MAX) {
      call.refuse("statistics: too many rules and renames apply; query the rows instead");
    } else if (!call.isDone()) {
      call.write(PeerStatisticsCodec.header(all));
      Outbound.pumpPages(
          call,
          () -> statistics.<@Nullable Page>next(ForwardedStatistics::page),
          () -> ResponseCodec.end(all.sources(), all.peers()));
    }
  }

  private static @Nullable Page page(List<StatisticsRow> rows) {
    return rows.isEmpty()
        ? null
        : new Page(List.of(Buffer.buffer(PeerStatisticsCodec.write(rows).toByteArray())), 0);
  }
}
