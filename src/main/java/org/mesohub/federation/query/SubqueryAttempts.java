package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.legacy.LegacyRows;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RemoteRowSource;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.NamedStations;
import org.mesohub.storage.scan.AnswerCheck;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.RowKey;

/**
 * Creates the attempts of a sub-query to one peer. Each retry or hedge has a new request id,
 * because peers deduplicate requests.
 */
public record SubqueryAttempts(
    Template template, Share share, PeerTracker peer, PeerClient client, WaitBudget budget) {
  /**
   * One call, not yet made.
   *
   * @param send makes the call; completes when the peer begins to respond
   */
  record Attempt(RemoteRowSource rows, Supplier<Future<Void>> send) {}

  /**
   * What the sub-queries to all peers have in common.
   *
   * @param query has no limit
   * @param ticket the routing header that peers receive
   * @param alone whether each peer is queried for rows that no other cluster may have
   * @param sources collects the sources of the rows
   * @param sums the partial sums that peers may send instead of rows; null for none
   * @param commit see {@link FanOutPlan}
   */
  public record Template(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      Query query,
      Order order,
      Ticket ticket,
      Duration timeout,
      boolean alone,
      AnswerSources sources,
      long commit) {}

  Vertx vertx() {
    return template.vertx();
  }

  WorkerExecutor workers() {
    return template.workers();
  }

  Order order() {
    return template.order();
  }

  boolean readsVersions() {
    return template.query().versions() != null;
  }

  /** Only the originating cluster retries: retries at every hop would multiply the calls. */
  boolean mayRetry() {
    return template.ticket().clusters() == 1 && !isLegacy() && !budget.isExhausted();
  }

  /** Whether the peer has another endpoint for a hedged call. */
  boolean canHedge() {
    return peer.peer().endpoints().size() > 1 && !isLegacy();
  }

  private boolean isLegacy() {
    return peer.peer().dial() == Dial.CONTRACT;
  }

  Attempt first() {
    return isLegacy() ? legacy() : attempt(template.query(), template.ticket(), budget, false);
  }

  /**
   * A retry. In key order it begins at the day of the last row received.
   *
   * @param last null if no row was received
   */
  Attempt retry(@Nullable RowKey last) {
    Query remaining = template.query();
    if (last != null && template.order() == Order.KEYS) {
      Selection selection = remaining.selection();
      var days = new TimeRange(Day.of(last.timeMicros()).startMicros(), TimeRange.TIME_END_MICROS);
      remaining =
          remaining.of(selection.withRange(selection.range().intersect(days)), remaining.limit());
    }
    return attempt(remaining, template.ticket().renamed(RequestIds.random()), budget.fork(), false);
  }

  /** A hedged call to the next endpoint, which becomes the current one if it responds first. */
  Attempt hedge() {
    Endpoint slow = client.endpoint();
    Attempt attempt =
        attempt(
            template.query(), template.ticket().renamed(RequestIds.random()), budget.fork(), true);
    return new Attempt(
        attempt.rows(), () -> attempt.send().get().onSuccess(begun -> client.failOver(slow)));
  }

  private Attempt attempt(Query query, Ticket ticket, WaitBudget attemptBudget, boolean hedge) {
    var stations = new AtomicReference<>(requested());
    LinkNames names = peer.names(ticket.routes());
    var rows =
        new PeerRows(
            peer,
            new NetworkReorder(names, order(), this::expected),
            check(stations::get, names::toLocal),
            template.workers(),
            attemptBudget,
            template.commit());
    var relayed =
        new RelayedQuery(
            ticket,
            query,
            template.order() == Order.STATIONS,
            share.parts(),
            template.timeout().toMillis(),
            template.alone());
    return new Attempt(
        rows,
        () ->
            rows.begin(client, hedge, relayed)
                .andThen(begun -> stations.set(expectedStations(rows.context()))));
  }

  private NamedStations requested() {
    return NamedStations.of(template.query().selection().stations());
  }

  /** Resolved rows have the current id of their station, whichever was requested. */
  private NamedStations expectedStations(VersionRead.@Nullable Context context) {
    return context == null || readsVersions() ? requested() : requested().under(context.edits());
  }

  private Attempt legacy() {
    LinkNames names = peer.names();
    NamedStations stations = requested();
    var rows =
        new LegacyRows(
            share.peer(),
            readsVersions() ? VersionRead.fallback(template.query(), null) : template.query(),
            template.order(),
            check(() -> stations, key -> names.toLocal(key) == null ? null : key),
            template.workers(),
            template.sources(),
            budget,
            names.localAliases(template.settings().aliases()));
    long millis = budget.millisUntilDeadline();
    Duration deadline = millis == WaitBudget.NO_DEADLINE ? null : Duration.ofMillis(millis);
    return new Attempt(
        rows, () -> rows.begin(client, template.settings().cluster(), share.parts(), deadline));
  }

  /** The networks that {@link #check} accepts on a day; null for any. */
  private @Nullable Set<String> expected(int epochDay) {
    var byDay = share.networksByDay();
    return byDay == null || order() == Order.STATIONS
        ? Forwarder.networks(template.query().selection())
        : byDay.get(epochDay);
  }

  private AnswerCheck check(
      Supplier<NamedStations> stations, Function<StationKey, @Nullable StationKey> toLocal) {
    Selection selection = template.query().selection();
    SortedSet<String> networks = Forwarder.networks(selection);
    // Parts may cover more than the share, and a station's latest row may lie outside the share.
    boolean latest = template.order() == Order.STATIONS;

    return new AnswerCheck(
        template.order(),
        selection.range().intersect(TimeRange.ALL),
        (day, remote) -> {
          StationKey station = toLocal.apply(remote);
          return station != null
              && has(networks, station.network())
              && stations.get().includes(station)
              && (latest || share.has(day, station.network()));
        },
        readsVersions());
  }

  private static boolean has(@Nullable SortedSet<String> networks, String network) {
    return networks == null || networks.contains(network);
  }
}
