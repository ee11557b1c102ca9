package org.mesohub.forward.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.StatisticsPart;
import org.mesohub.forward.peer.PeerFailure;
import org.mesohub.forward.peer.PeerStream;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.Selection;
import org.mesohub.station.Edit;
import org.mesohub.station.Renames;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.statistics.Workspace;

/**
 * Receives, validates and spools the statistics of one peer. A failure does not count against the
 * peer: the query of its rows that follows does. Confined to one context.
 */
final class StatisticsCall {
  /** A first message of this size is decoded on the event loop, and stays in memory. */
  private static final int INLINE_BYTES_MAX = 128 << 10;

  /** The heap that an entry of {@link #pages} takes. */
  private static final long ENTRY_BYTES = 48;

  private final String peer;
  private final PeerStream<RelayedQuery, QueryResponse> stream;
  private final WaitBudget idleBudget;
  private final WorkerExecutor workers;
  private final Workspace spool;
  private final Selection selection;
  private final Set<StationSelector> stations;
  private final int values;

  /** One supplier for the rows of each received message. */
  private final Deque<Supplier<List<StatisticsRow>>> pages = new ArrayDeque<>();

  private @Nullable PeerStatistics header;
  private List<Edit> edits = List.of();
  private Renames renames = Renames.NONE;
  private @Nullable StationKey last;
  private @Nullable QueryEnd end;
  private long spooledBytes;
  private long rows;

  /**
   * @param idleBudget the longest wait for each message
   * @param selection names the networks of the peer
   * @param values the number of statistics in a row
   */
  StatisticsCall(
      String peer,
      PeerStream<RelayedQuery, QueryResponse> stream,
      WaitBudget idleBudget,
      WorkerExecutor workers,
      Workspace spool,
      Selection selection,
      int values) {
    this.peer = peer;
    this.stream = stream;
    this.idleBudget = idleBudget;
    this.workers = workers;
    this.spool = spool;
    this.selection = selection;
    this.stations = new HashSet<>(selection.stations());
    this.values = values;
  }

  Future<StatisticsPart> receive() {
    Promise<StatisticsPart> promise = Promise.promise();
    step(promise);
    return promise.future().andThen(done -> stream.close());
  }

  private void step(Promise<StatisticsPart> promise) {
    idleBudget
        .fork()
        .await(stream.next(), "no statistics arrived")
        .compose(
            message -> {
              if (message == null) {
                promise.complete(part());
                return Future.succeededFuture();
              }
              return accept(message);
            })
        .onComplete(
            accepted -> {
              if (!promise.future().isComplete()) {
                step(promise);
              }
            },
            promise::tryFail);
  }

  private Future<Void> accept(QueryResponse message) {
    PeerStatistics statistics = message.getStatistics();
    if (message.hasEnd()) {
      end = message.getEnd();
    } else if (!message.hasStatistics()) {
      throw invalid("its release computes no statistics");
    } else if (statistics.hasHeader()) {
      header = statistics;
      edits = VersionCodec.read(statistics.getHeader().getVersions(), peer).edits();
      renames = new Renames(edits);
    } else if (!statistics.getRows().isEmpty()) {
      return add(statistics.getRows().toByteArray());
    }
    return Future.succeededFuture();
  }

  private Future<Void> add(byte[] page) {
    if (pages.isEmpty() && page.length <= INLINE_BYTES_MAX) {
      List<StatisticsRow> decoded = checked(page);
      pages.add(() -> decoded);
      return Future.succeededFuture();
    }
    return workers.executeBlocking(() -> spill(page), false).mapEmpty();
  }

  private boolean spill(byte[] page) {
    checked(page);
    long offset = spooledBytes;
    int length = page.length;
    spool.hold(ENTRY_BYTES * pages.size());
    spool.append(page);
    spooledBytes += length;
    return pages.add(() -> PeerStatisticsCodec.rows(spool.read(offset, length), values));
  }

  private List<StatisticsRow> checked(byte[] page) {
    List<StatisticsRow> decoded = PeerStatisticsCodec.rows(page, values);
    for (StatisticsRow row : decoded) {
      if (!row.station().equals(last)) {
        check(row.station());
        last = row.station();
      }
    }
    rows += decoded.size();
    return decoded;
  }

  private void check(StationKey station) {
    if (last != null && last.compareTo(station) > 0) {
      throw invalid("its stations are not in ascending order");
    }
    if (!selection.networks().contains(station.network())
        || !(SubqueryAttempts.has(stations, station)
            || renames.idsOf(station).stream()
                .anyMatch(id -> SubqueryAttempts.has(stations, id)))) {
      throw invalid("it sent a station that was not requested");
    }
  }

  private StatisticsPart part() {
    if (header == null || end == null) {
      throw invalid("its response lacks a header or an end marker");
    }
    var outcomes = new ArrayList<>(List.of(new PeerOutcome(peer, State.OK, rows, "")));
    outcomes.addAll(FederationCodec.outcomes(end.getPeersList()));
    if (outcomes.stream().anyMatch(PeerOutcome::isIncomplete)) {
      throw invalid("a cluster behind it has failed");
    }
    var sources = new AnswerSources();
    PeerRows.credit(end, peer, sources);
    return new StatisticsPart(
        () -> pages.isEmpty() ? List.of() : pages.remove().get(),
        BatchCodec.columns(header.getHeader().getColumnsList()),
        header.getRemovedValues(),
        header.getNoticesList(),
        sources,
        outcomes,
        edits);
  }

  private static PeerFailure invalid(String cause) {
    return new PeerFailure(State.REFUSED, cause);
  }
}
