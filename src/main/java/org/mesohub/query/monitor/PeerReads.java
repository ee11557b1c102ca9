package org.mesohub.query.monitor;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.monitor.Survey.Entry;
import org.mesohub.query.monitor.Survey.Route;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.OverviewRequest;

/** Reads the federation as a client does, either anonymously or for all networks. Blocks. */
final class PeerReads {
  /** A cluster counts as disconnected after this time without a heartbeat. */
  private static final long HEARTBEAT_MS_MAX = 3_000;

  private static final long POLL_MS = 250;
  private static final Caller CALLER = new Caller("(overview)", Long.MAX_VALUE);

  /** A confirmed survey is repeated after this time even if no version has changed. */
  private static final long SURVEY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Checks reuse a survey of more stations than this for {@link #LARGE_SURVEY_NANOS}. */
  private static final int LARGE_STATIONS = 1_000;

  private static final long LARGE_SURVEY_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** Some clusters have failed that were not known to be down. */
  static final class Incomplete extends RuntimeException {
    private static final long serialVersionUID = 1;
    final transient List<String> clusters;

    Incomplete(List<String> clusters) {
      super(clusters.toString(), null, false, false);
      this.clusters = clusters;
    }
  }

  private final Context context;
  private final StationMonitor.Store store;
  private final boolean anonymous;
  private volatile Survey last = Survey.NONE;
  private List<?> lastKey = List.of();
  private volatile long listedNanos;
  private volatile long listedEdits;

  PeerReads(Context context, StationMonitor.Store store, boolean anonymous) {
    this.context = context;
    this.store = store;
    this.anonymous = anonymous;
  }

  /** A survey without stations, which needs no request. */
  Survey routes() {
    var routes = new ArrayList<Route>();
    List<AnnouncedNetwork> announced = store.federation().announced();
    for (KnownHoldings held : store.federation().holdings()) {
      Set<String> open =
          announced.stream()
              .filter(
                  one -> one.peer().equals(held.peer()) && one.grants().contains(Grant.ANONYMOUS))
              .map(AnnouncedNetwork::network)
              .collect(Collectors.toSet());
      boolean connected = held.networks() != null && held.silentMillis() < HEARTBEAT_MS_MAX;
      Set<String> networks = Objects.requireNonNullElse(held.networks(), Set.of());
      routes.add(new Route(held.cluster(), held.peer(), networks, open, connected));
    }
    List<String> legacy = legacyPeers();
    routes.removeIf(route -> legacy.contains(route.cluster()));
    return new Survey(routes, Map.of(), List.of(), Set.of());
  }

  /** When the stations were last listed, by {@link System#nanoTime}. */
  long listedNanos() {
    return listedNanos;
  }

  /** The clusters that the last survey lacked. */
  Set<String> unlisted() {
    return last.down();
  }

  /** The peers of the 2018 contract, which cannot list stations. */
  List<String> legacyPeers() {
    return store.federation().peers().stream()
        .filter(peer -> peer.dial().equals("contract"))
        .map(FederationApi.PeerState::cluster)
        .toList();
  }

  /** What is known without a request, with all clusters counted as down. */
  Survey offline() {
    Survey known = routes();
    Survey down = known.failing(known.routes().stream().map(Route::cluster).toList());
    return new Survey(down.routes(), remembered(down), List.of(), down.failed());
  }

  /** The stations that can no longer be read. */
  private Map<StationKey, Entry> remembered(Survey known) {
    Predicate<Entry> unread = known.unread();
    var stations = new HashMap<>(last.stations());
    stations
        .values()
        .removeIf(one ->
            !unread.test(one)
                || !known.holders(one.listing().key().network()).contains(one.cluster()));
    return stations;
  }

  /** A survey for choosing neighbours, which change far less often than their rows. */
  Survey recentSurvey(PinnedReads own, long nowMicros) {
    Survey known = last;
    boolean reusable =
        known.stations().size() > LARGE_STATIONS
            && System.nanoTime() - listedNanos < LARGE_SURVEY_NANOS
            && listedEdits == own.state().edits().commit()
            && legacyPeers().containsAll(known.failed())
            && known.routes().equals(routes().routes());
    return reusable ? known : survey(own, nowMicros, true);
  }

  /**
   * @param confirm whether to include every write that a reachable cluster has acknowledged;
   *     otherwise no request is sent until a heartbeat reports a change
   */
  synchronized Survey survey(PinnedReads own, long nowMicros, boolean confirm) {
    if (routes().routes().isEmpty()) {
      lastKey = List.of();
      last = Survey.NONE;
      return last;
    }
    var failed = new HashSet<String>();
    while (true) {
      try {
        String versions =
            await(
                routes().failing(failed), reads -> reads.peerVersions(confirm && failed.isEmpty()));
        Survey known = routes().failing(failed);
        boolean joint = last.stations().values().stream().anyMatch(one -> one.cluster().isEmpty());
        long commit = joint ? own.state().commit() : own.state().edits().commit();
        List<?> key = List.of(versions, known, commit);
        // Without heartbeats, a change would go unnoticed.
        boolean expires =
            confirm
                || !store.federation().peers().stream()
                    .allMatch(FederationApi.PeerState::isInOrder);
        if (!key.equals(lastKey) || (expires && System.nanoTime() - listedNanos >= SURVEY_NANOS)) {
          last = list(known, own, nowMicros);
          lastKey = key;
          listedNanos = System.nanoTime();
          listedEdits = own.state().edits().commit();
        }
        return last;
      } catch (Incomplete e) {
        failed.addAll(e.clusters);
      }
    }
  }

  private Survey list(Survey known, PinnedReads own, long nowMicros) {
    Selection held = networks(known.reachableNetworks(), TimeRange.ALL);
    var listings = new ArrayList<Listing>();
    List<Edit> rules = List.of();
    if (!held.networks().isEmpty()) {
      await(known, reads -> reads.skippingDamage().stations(held))
          .forEach(one -> listings.add(one.listing()));
      rules = rules(known, held, own, nowMicros);
    }
    Map<StationKey, Entry> stations = remembered(known);
    Map<StationKey, String> origins = origins(known, nowMicros);
    for (Listing one : listings) {
      String cluster = known.cluster(one.key(), origins.get(one.key()));
      stations.putIfAbsent(one.key(), new Entry(one, cluster));
    }
    addStoredIds(known, origins, stations);
    return new Survey(known.routes(), stations, rules, known.failed());
  }

  /** Adds the stations of failed clusters that were not surveyed before, as after a restart. */
  private void addStoredIds(
      Survey known, Map<StationKey, String> origins, Map<StationKey, Entry> stations) {
    Set<String> down = known.down();
    Predicate<Entry> unread = known.unread();
    for (KnownHoldings held : store.federation().holdings()) {
      for (var network : held.stations().entrySet()) {
        if (down.contains(held.cluster()) && (!anonymous || known.isOpen(network.getKey()))) {
          var ids = new HashSet<>(network.getValue());
          ids.removeAll(held.formerIds().getOrDefault(network.getKey(), Set.of()));
          for (String id : ids) {
            var key = new StationKey(network.getKey(), id);
            String cluster = known.cluster(key, origins.getOrDefault(key, held.cluster()));
            var unknown =
                new Listing(
                    key, Description.NONE, 0, 0, 0, List.of(), List.of(), RecordHistory.NONE);
            var entry = new Entry(unknown, cluster);
            if (!down.contains(cluster) || unread.test(entry)) {
              stations.putIfAbsent(key, entry);
            }
          }
        }
      }
    }
  }

  private List<Edit> rules(Survey known, Selection held, PinnedReads own, long nowMicros) {
    // Only a result of versions has the edits of all clusters, in its header.
    var recent = held.withRange(OverviewRequest.ruledTimes(nowMicros));
    Query versions = TrackReads.values(recent).asVersions(VersionRead.UNFILTERED);
    var edits = new ArrayList<>(QueryEdits.of(own.state().edits().ledger(), versions));
    try (Answer result = open(known, reads -> reads.query(versions))) {
      edits.addAll(Objects.requireNonNull(result.header().context()).edits());
    }
    var ledger = new Ledger(edits);
    return Rules.of(ledger).edits().stream()
        .flatMap(rule -> ledger.renames().byStation(rule).stream())
        .toList();
  }

  /**
   * In networks that several clusters hold, the cluster at which each station's last row was put.
   */
  private Map<StationKey, String> origins(Survey known, long nowMicros) {
    Set<String> own = await(known, ReadContext::networks);
    var joint = new HashSet<>(known.networks(any -> true));
    joint.removeIf(network -> !own.contains(network) && known.holders(network).size() == 1);
    var origins = new HashMap<StationKey, String>();
    if (joint.isEmpty()) {
      return origins;
    }
    await(known, reads -> reads.skippingDamage().ownStations(networks(joint, TimeRange.ALL)))
        .forEach(one -> origins.put(one.key(), ""));
    String self = store.federation().cluster();
    var past = new TimeRange(TimeRange.TIME_MIN_MICROS, Horizon.at(nowMicros));
    Query keys = Query.builder(networks(joint, past)).variables(Query.KEYS_ONLY).build().stamp();
    boolean local = Collections.disjoint(joint, known.reachableNetworks());
    try (Answer latest =
        open(known, reads -> (local ? reads.reaching(Reach.LOCAL) : reads).latest(keys))) {
      for (AnswerBatch batch = latest.next(); batch != null; batch = latest.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          String origin =
              batch.origins().get(Objects.requireNonNull(batch.origin())[row]).cluster();
          origins.put(batch.rows().stationAt(row), origin.equals(self) ? "" : origin);
        }
      }
    }
    return origins;
  }

  private static Selection networks(Set<String> networks, TimeRange range) {
    return new Selection(range, List.of(), networks, null, List.of());
  }

  /**
   * Extends a snapshot by the reachable peers. Its reads throw {@link Incomplete}, and one that
   * names no stations reads the peers' networks.
   */
  PinnedReads extend(PinnedReads own, Survey survey) {
    return new PinnedReads(
        own.state(),
        extend(own.engine(), ReadContext::query, survey),
        extend(own.latest(), ReadContext::latest, survey),
        own.directory(),
        e -> e instanceof Incomplete ? ApiException.unavailable("a peer") : own.errors().apply(e),
        () -> {});
  }

  private BiFunction<CatalogueState, Query, Answer> extend(
      BiFunction<CatalogueState, Query, Answer> own,
      BiFunction<ReadContext, Query, Future<AnswerStream>> remote,
      Survey survey) {
    Set<String> held = survey.reachableNetworks();
    return (state, asked) -> {
      Selection rows = asked.selection();
      Query query = rows.stations().isEmpty() ? asked.of(networks(held, rows.range()), 0) : asked;
      return Collections.disjoint(held, query.selection().namedNetworks())
          ? own.apply(state, query)
          : open(survey, reads -> remote.apply(reads, query));
    };
  }

  private Answer open(Survey known, Function<ReadContext, Future<AnswerStream>> read) {
    AnswerStream rows = await(known, read);
    Function<AnswerBatch, AnswerBatch> unchanged = batch -> batch;
    return new Answer() {
      @Override
      public AnswerHeader header() {
        return rows.header();
      }

      @Override
      public @Nullable AnswerBatch next() {
        return await(known, reads -> rows.next(unchanged).map(batch -> Optional.ofNullable(batch)))
            .orElse(null);
      }

      @Override
      public AnswerSources sources() {
        return rows.sources();
      }

      @Override
      public void close() {
        context.runOnContext(turn -> rows.close());
      }
    };
  }

  private static void requireKnown(Survey known, List<PeerOutcome> failures) {
    List<String> others =
        failures.stream()
            .map(PeerOutcome::cluster)
            .filter(cluster -> !known.unreached().contains(cluster))
            .toList();
    if (!others.isEmpty()) {
      throw new Incomplete(others);
    }
  }

  /** Gives up as soon as the heartbeats of another cluster stop, which is before its timeout. */
  private <T> T await(Survey known, Function<ReadContext, Future<T>> call) {
    var reach = new Reach(Scope.AUTO, Reach.NO_DEADLINE, action -> {}, anonymous);
    var notices = new Notices(failures -> requireKnown(known, failures));
    ReadContext reads =
        ReadContext.of(store.node(), store.federation(), CALLER, Duration.ZERO, notices)
            .reaching(reach);
    var result = new CompletableFuture<T>();
    context.runOnContext(turn ->
        Futures.attempt(() -> call.apply(reads))
            .onComplete(
                value -> {
                  if (!result.complete(value) && value instanceof AnswerStream abandoned) {
                    abandoned.close();
                  }
                },
                result::completeExceptionally));
    while (true) {
      try {
        return result.get(POLL_MS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        Set<String> lost = routes().unreached();
        lost.removeAll(known.unreached());
        if (!lost.isEmpty()) {
          result.completeExceptionally(new Incomplete(List.copyOf(lost)));
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof RuntimeException cause
            ? cause
            : new CompletionException(e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw ApiException.shuttingDown(null);
      }
    }
  }
}
