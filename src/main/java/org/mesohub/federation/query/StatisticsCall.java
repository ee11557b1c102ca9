package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsSeries;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.NamedStations;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/**
 * Receives, validates and spools the statistics of one peer. A failure does not count against the
 * peer: the query of its rows that follows does. Confined to one context.
 */
final class StatisticsCall {
  /** A first message of this size is decoded on the event loop, and stays in memory. */
  private static final int INLINE_BYTES_MAX = 128 << 10;

  /** The heap that an entry of {@link #pages} takes. */
  private static final long ENTRY_BYTES = 72;

  private final String peer;
  private final PeerTracker tracker;
  private final LinkNames names;
  private final PeerStream<RelayedQuery, QueryResponse> stream;
  private final WaitBudget idleBudget;
  private final WorkerExecutor workers;
  private final Workspace spool;
  private final Selection selection;
  private NamedStations stations;
  private final int values;

  /** Consecutive rows, of one network if the link can change the order of networks. */
  private record Page(String network, Supplier<List<StatisticsRow>> rows) {}

  private final List<Page> pages = new ArrayList<>();

  private @Nullable PeerStatistics header;
  private List<Edit> edits = List.of();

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
      PeerTracker tracker,
      LinkNames names,
      PeerStream<RelayedQuery, QueryResponse> stream,
      WaitBudget idleBudget,
      WorkerExecutor workers,
      Workspace spool,
      Selection selection,
      int values) {
    this.peer = tracker.cluster();
    this.tracker = tracker;
    this.names = names;
    this.stream = stream;
    this.idleBudget = idleBudget;
    this.workers = workers;
    this.spool = spool;
    this.selection = selection;
    this.stations = NamedStations.of(selection.stations());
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
              return accept(LinkMessages.toLocal(tracker, names, message));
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
      stations = stations.under(edits);
    } else if (!statistics.getRows().isEmpty()) {
      return add(statistics.getRows().toByteArray());
    }
    return Future.succeededFuture();
  }

  private Future<Void> add(byte[] page) {
    if (pages.isEmpty() && page.length <= INLINE_BYTES_MAX) {
      checked(page).forEach((network, decoded) -> pages.add(new Page(network, () -> decoded)));
      return Future.succeededFuture();
    }
    return workers.executeBlocking(() -> spill(page), false).mapEmpty();
  }

  private @Nullable Void spill(byte[] received) {
    checked(received)
        .forEach(
            (network, decoded) -> {
              byte[] page =
                  names.renames()
                      ? PeerStatisticsCodec.write(decoded).getStatistics().getRows().toByteArray()
                      : received;
              long offset = spooledBytes;
              int length = page.length;
              spool.hold(ENTRY_BYTES * pages.size());
              spool.append(page);
              spooledBytes += length;
              pages.add(
                  new Page(
                      network,
                      () ->
                          StatisticsSeries.read(
                              spool.read(offset, length), values, station -> station)));
            });
    return null;
  }

  /** The rows of a message in local names, by {@link Page#network}. */
  private Map<String, List<StatisticsRow>> checked(byte[] page) {
    var byNetwork = new HashMap<String, List<StatisticsRow>>();
    for (StatisticsRow row : StatisticsSeries.read(page, values, this::checked)) {
      String network = names.renames() ? row.station().network() : "";
      byNetwork.computeIfAbsent(network, absent -> new ArrayList<>()).add(row);
      rows++;
    }
    return byNetwork;
  }

  private StationKey checked(StationKey remote) {
    if (last != null && last.compareTo(remote) > 0) {
      throw invalid("its stations are not in ascending order");
    }
    last = remote;
    StationKey station = names.toLocal(remote);
    if (station == null
        || !selection.networks().contains(station.network())
        || !stations.includes(station)) {
      throw invalid("it sent a station that was not requested");
    }
    return station;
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
    pages.sort(Comparator.comparing(Page::network));
    var remaining = pages.iterator();
    return new StatisticsPart(
        () -> remaining.hasNext() ? remaining.next().rows().get() : List.of(),
        BatchCodec.columns(header.getHeader().getColumnsList()),
        header.getRemovedValues(),
        notices(header),
        sources,
        outcomes,
        edits);
  }

  /** The sentences of a release without typed notices have the peer's names for its networks. */
  private List<Notice> notices(PeerStatistics sent) {
    if (sent.getTypedNoticesCount() < sent.getNoticesCount()) {
      throw invalid("its release sends notices only as text");
    }
    return NoticeCodec.read(sent.getTypedNoticesList()).stream()
        .map(notice -> notice.mapNetworks(this::toLocal))
        .toList();
  }

  private String toLocal(String remote) {
    String network = names.toLocal(remote);
    if (network == null || !selection.networks().contains(network)) {
      throw invalid("a notice names a network that was not requested");
    }
    return network;
  }

  private static PeerFailure invalid(String cause) {
    return new PeerFailure(State.REFUSED, cause);
  }
}
