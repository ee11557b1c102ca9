package org.mesohub.forward.query;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RelayedQuery;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.FederationSettings.Endpoint;
import org.mesohub.forward.legacy.LegacyRows;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.RemoteRowSource;
import org.mesohub.forward.peer.RequestIds;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.AnswerCheck;
import org.mesohub.query.AnswerMerge.Order;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.SumGrid;
import org.mesohub.query.VersionRead;
import org.mesohub.routing.Share;
import org.mesohub.routing.Ticket;
import org.mesohub.segment.RowKey;

/**
 * Creates the attempts of a sub-query to one peer. Each after the first is a query of its own,
 * because peers deduplicate requests.
 */
public final class SubqueryAttempts {
  /**
   * One call, not yet made.
   *
   * @param asking makes it; completes when the peer begins to answer
   */
  record Attempt(RemoteRowSource rows, Supplier<Future<Void>> asking) {}

  /**
   * What all peers are asked.
   *
   * @param query without limit
   * @param ticket as it is passed on
   * @param alone whether one peer is asked, for nothing that anybody else may have
   * @param sources is told where rows come from
   * @param sums what peers may send instead of single rows; null for nothing
   */
  public record Asked(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      Query query,
      Order order,
      Ticket ticket,
      Duration patience,
      boolean alone,
      AnswerSources sources,
      @Nullable SumGrid sums) {
    /** The same as it is passed on. */
    Asked with(Ticket passed) {
      return new Asked(
          vertx, settings, workers, query, order, passed, patience, alone, sources, sums);
    }
  }

  private final Asked asked;
  private final Share share;
  private final PeerTracker book;
  private final PeerClient client;
  private final WaitBudget waiting;

  public SubqueryAttempts(
      Asked asked, Share share, PeerTracker book, PeerClient client, WaitBudget waiting) {
    this.asked = asked;
    this.share = share;
    this.book = book;
    this.client = client;
    this.waiting = waiting;
  }

  Vertx vertx() {
    return asked.vertx();
  }

  WorkerExecutor workers() {
    return asked.workers();
  }

  Order order() {
    return asked.order();
  }

  boolean readsVersions() {
    return asked.query().versions() != null;
  }

  /** Only the cluster that a client asked repeats: all on the way would make many of one. */
  boolean mayRepeat() {
    return asked.ticket().clusters() == 1 && !isForeign() && !waiting.isOver();
  }

  /** Whether another endpoint could be asked at the same time. */
  boolean hasElsewhere() {
    return book.peer().endpoints().size() > 1 && !isForeign();
  }

  private boolean isForeign() {
    return book.peer().dial() == Dial.CONTRACT;
  }

  Attempt first() {
    return isForeign() ? foreign() : attempt(asked.query(), asked.ticket(), waiting, false);
  }

  /**
   * Asks again, for what follows.
   *
   * @param last row that came; null: none
   */
  Attempt again(@Nullable RowKey last) {
    Query left = asked.query();
    if (last != null && asked.order() == Order.KEYS) {
      Selection all = left.selection();
      var days = new TimeRange(Day.of(last.timeMicros()).startMicros(), TimeRange.TIME_END_MICROS);
      left =
          left.of(
              new Selection(
                  all.range().intersect(days),
                  all.stations(),
                  all.networks(),
                  all.bbox(),
                  all.where()),
              left.limit());
    }
    return attempt(left, asked.ticket().renamed(RequestIds.random()), waiting.rest(), false);
  }

  /** At another endpoint, which is asked from now on if this one begins to answer first. */
  Attempt elsewhere() {
    Endpoint slow = client.endpoint();
    Attempt attempt =
        attempt(asked.query(), asked.ticket().renamed(RequestIds.random()), waiting.rest(), true);
    return new Attempt(
        attempt.rows(), () -> attempt.asking().get().onSuccess(begun -> client.avoid(slow)));
  }

  private Attempt attempt(Query query, Ticket ticket, WaitBudget patience, boolean elsewhere) {
    var rows = new PeerRows(share.peer(), check(), asked.workers(), asked.sources(), patience);
    var relayed =
        new RelayedQuery(
            ticket,
            query,
            asked.order() == Order.STATIONS,
            share.parts(),
            asked.patience().toMillis(),
            asked.alone(),
            asked.sums());
    return new Attempt(rows, () -> rows.begin(client, elsewhere, relayed));
  }

  private Attempt foreign() {
    var rows =
        new LegacyRows(
            share.peer(),
            readsVersions() ? VersionRead.fallback(asked.query(), null) : asked.query(),
            asked.order(),
            check(),
            asked.workers(),
            asked.sources(),
            waiting,
            asked.settings().aliases());
    long millis = waiting.millisUntilDeadline();
    Duration until = millis == WaitBudget.NO_DEADLINE ? null : Duration.ofMillis(millis);
    return new Attempt(
        rows, () -> rows.begin(client, asked.settings().cluster(), share.parts(), until));
  }

  private AnswerCheck check() {
    Selection selection = asked.query().selection();
    SortedSet<String> networks = Forwarder.networks(selection);
    // Of a part that is more than the share, the latest row of a station may be of the rest.
    boolean all = asked.order() == Order.STATIONS;
    Set<StationSelector> stations = new HashSet<>(selection.stations());
    return new AnswerCheck(
        asked.order(),
        selection.range().intersect(TimeRange.ALL),
        (day, station) ->
            has(networks, station.network())
                && has(stations, station)
                && (all || share.has(day, station.network())),
        readsVersions());
  }

  private static boolean has(@Nullable SortedSet<String> networks, String network) {
    return networks == null || networks.contains(network);
  }

  private static boolean has(Set<StationSelector> stations, StationKey station) {
    return stations.isEmpty()
        || stations.contains(new StationSelector("", station.station()))
        || stations.contains(new StationSelector(station.network(), station.station()));
  }
}
