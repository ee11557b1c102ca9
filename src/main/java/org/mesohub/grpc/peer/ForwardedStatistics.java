package org.mesohub.grpc.peer;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.SplitRead;
import org.mesohub.api.StatisticsPart;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.question.MergedStatistics;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * Writes the statistics that another cluster has requested, with heartbeats until they are ready.
 */
final class ForwardedStatistics {
  private static final long HEARTBEAT_MS = 100;

  private static final QueryResponse HEARTBEAT =
      QueryResponse.newBuilder().setStatistics(PeerStatistics.getDefaultInstance()).build();

  private ForwardedStatistics() {}

  static void write(Call call, MergedStatistics statistics, Disclosures disclosures) {
    call.cleanup(statistics::close);
    if (call.isDone()) {
      return;
    }
    long timer = call.vertx().setPeriodic(HEARTBEAT_MS, id -> heartbeat(call, statistics));
    call.cleanup(() -> call.vertx().cancelTimer(timer));
    statistics
        .begin()
        .map(begun -> sendable(statistics.summary(), disclosures))
        .onComplete(all -> writeRows(call, statistics, all), call::fail);
  }

  /** Heartbeats without progress would make the caller wait beyond its timeout. */
  private static void heartbeat(Call call, MergedStatistics statistics) {
    if (statistics.isStalled(System.nanoTime())) {
      call.fail(SplitRead.declined("no rows were read before the timeout"));
    } else if (!call.isDone() && !call.isFull()) {
      call.write(HEARTBEAT);
    }
  }

  private static StatisticsPart sendable(StatisticsPart all, Disclosures disclosures) {
    if (all.edits().size() > QueryEdits.EDITS_MAX) {
      throw SplitRead.declined("too many rules and renames apply");
    }
    return new StatisticsPart(
        all.pages(),
        all.columns(),
        all.removedValues(),
        all.notices(),
        all.sources(),
        all.peers(),
        disclosures.edits(all.edits()));
  }

  private static void writeRows(Call call, MergedStatistics statistics, StatisticsPart all) {
    // The header waits for the first rows, so that a small response is a single write.
    var pending = new ArrayList<>(List.of(PeerStatisticsCodec.header(all)));
    Outbound.pumpPages(
        call,
        () ->
            statistics.hasEnded()
                ? Future.<@Nullable Page>succeededFuture()
                : statistics.<@Nullable Page>next(rows -> page(pending, rows)),
        () -> ResponseCodec.end(all.sources(), all.peers()));
  }

  /** Empties {@code pending}, whose messages precede the rows. */
  private static Page page(List<QueryResponse> pending, List<StatisticsRow> rows) {
    if (!rows.isEmpty()) {
      pending.add(PeerStatisticsCodec.write(rows));
    }
    var page = new Page(pending.stream().map(one -> Buffer.buffer(one.toByteArray())).toList(), 0);
    pending.clear();
    return page;
  }
}
