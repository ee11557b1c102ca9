package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.settings.Names;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.listing.ListFanOut;
import org.mesohub.federation.listing.StationListing;
import org.mesohub.federation.query.ForwardedQueryHandler;
import org.mesohub.federation.query.RoutePlanner;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** What a hub named {@code here} does for the cluster {@code asker}; behind it is {@code spoke}. */
class AskedByOthersTest {
  private static final StationListing STATIONS =
      new StationListing(() -> Renames.NONE, network -> false);
  private static final CatalogueState NOTHING = CatalogueState.empty("here");
  private static final Ticket TICKET = Ticket.issue(RequestIds.random(), "asker", 3);

  private final Vertx vertx = Vertx.vertx();
  private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("test", 1);
  private final Endpoint nowhere = new Endpoint("127.0.0.1", 1);
  private final Peer spoke =
      new Peer(
          "spoke", List.of(nowhere), Dial.BOTH, null, null, false, null, null, false, null, null);
  private final PeerTracker book = new PeerTracker(spoke, () -> 0);
  private final LocalCommits commits =
      (LocalCommits)
          Proxy.newProxyInstance(
              LocalCommits.class.getClassLoader(),
              new Class<?>[] {LocalCommits.class},
              (proxy, method, args) ->
                  switch (method.getName()) {
                    case "now" -> NOTHING;
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  /** Whose queries this cluster was to answer itself. */
  private final List<Caller> callers = new CopyOnWriteArrayList<>();

  /** Has nothing, and knows network 8 by the name meso as well. */
  private final NodeApi local =
      (NodeApi)
          Proxy.newProxyInstance(
              NodeApi.class.getClassLoader(),
              new Class<?>[] {NodeApi.class},
              (proxy, method, args) ->
                  switch (method.getName()) {
                    case "calledBy" -> {
                      callers.add((Caller) args[0]);
                      yield proxy;
                    }
                    case "relayed" -> proxy;
                    case "canonical" -> canonical((Selection) args[0]);
                    case "query" -> Future.failedFuture("there is nothing");
                    case "version" -> Future.succeededFuture(new NodeApi.Version(0, List.of()));
                    case "stations" -> Future.succeededFuture(List.of());
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  @AfterEach
  void close() throws Exception {
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  private static Selection canonical(Selection asked) {
    return asked.networks().equals(Set.of("meso")) ? ofNetwork("8") : asked;
  }

  private static Selection ofNetwork(String network) {
    return new Selection(TimeRange.ALL, List.of(), Set.of(network), null, List.of());
  }

  private FederationSettings settings(boolean transit) {
    return new FederationSettings(
        () -> new Names("here", Map.of("meso", "8"), Map.of(), Map.of(), Set.of()),
        "n1",
        nowhere,
        null,
        List.of(spoke),
        Duration.ofSeconds(10),
        4,
        transit,
        1_000,
        Map.of("meso", "8"),
        List::of,
        Set.of(),
        Map::of);
  }

  @Test
  void clusters_take_turns() {
    FederationSettings settings = settings(false);
    var policies = new SharingPolicies(settings, List::of, commits);
    var query = new RelayedQuery(TICKET, Query.of(Selection.ALL), false, List.of(), 0, false);
    new ForwardedQueryHandler(
            settings, local, new InboundPeerGuard(settings, cluster -> {}, cluster -> {}), policies)
        .serve(query, null, new Reach(Scope.ALL, 77_000_000_000L), null, null);
    assertThat(callers).containsExactly(new Caller("asker", 77_000_000_000L));
  }

  private ListFanOut lister(List<PeerTracker> books, Map<String, PeerClient> clients) {
    FederationSettings settings = settings(true);
    return new ListFanOut(
        vertx,
        settings,
        workers,
        new InboundPeerGuard(settings, cluster -> {}, cluster -> {}),
        new RoutePlanner(
            settings, commits, new OverflowLocations(commits, 0), workers, () -> station -> false),
        new SharingPolicies(settings, () -> books, commits),
        books,
        new PeerListClient(vertx, "here", clients));
  }

  @Test
  void stations_behind_a_hub_are_found_by_the_names_that_it_knows() throws Exception {
    var keeper = new FilterKeeper(1);
    keeper.set(17_000, new TreeSet<>(List.of("8")));
    long now = System.nanoTime();
    var told = new Told(1, 0, keeper.digest("spoke", 1, 1), null, List.of(), null);
    book.onDigest(told, Set.of(), now, now);
    Listed<NodeApi.StationInfo> stations =
        lister(List.of(book), Map.of())
            .serve(
                STATIONS,
                local,
                new RelayedList(TICKET, ofNetwork("meso"), 0),
                null,
                new Reach(Scope.ALL, Reach.NO_DEADLINE))
            .await(60, TimeUnit.SECONDS);
    // There is no way to it in this test, which is what came of asking it.
    assertThat(stations.peers()).extracting(PeerOutcome::cluster).containsExactly("spoke");
  }

  @Test
  void a_cluster_that_another_one_reaches_is_not_missed_in_a_list() throws Exception {
    PeerOutcome reached = new PeerOutcome("spoke", State.OK, 0, "");
    var end = StationsResponse.newBuilder().addPeers(outcome(reached)).build().toByteArray();
    int port =
        vertx
            .createHttpServer()
            .requestHandler(asked ->
                asked.endHandler(whole -> {
                  HttpServerResponse response =
                      asked.response().putHeader("content-type", "application/grpc");
                  response.write(
                      Buffer.buffer().appendByte((byte) 0).appendInt(end.length).appendBytes(end));
                  response.putTrailer("grpc-status", "0").end();
                }))
            .listen(0, "127.0.0.1")
            .await(60, TimeUnit.SECONDS)
            .actualPort();
    var at = List.of(new Endpoint("127.0.0.1", port));
    var hub =
        new PeerTracker(
            new Peer("hub", at, Dial.BOTH, null, null, false, null, null, false, null, null),
            () -> 0);
    for (int i = 0; i < 3; i++) {
      book.breaker().failed(System.nanoTime());
    }
    List<PeerTracker> books = List.of(book, hub);
    var clients =
        Map.of(
            "spoke",
            new PeerClient(vertx, book.peer(), null),
            "hub",
            new PeerClient(vertx, hub.peer(), null));
    var anywhere = new Reach(Scope.ALL, Reach.NO_DEADLINE);
    Listed<NodeApi.StationInfo> stations =
        Future.<Listed<NodeApi.StationInfo>>future(listed ->
                vertx.runOnContext(turn ->
                    lister(books, clients)
                        .list(STATIONS, local, Selection.ALL, anywhere)
                        .onComplete(listed)))
            .await(60, TimeUnit.SECONDS);
    assertThat(stations.peers())
        .containsExactlyInAnyOrder(new PeerOutcome("hub", State.OK, 0, ""), reached);
  }

  private static org.mesohub.proto.v1.PeerOutcome outcome(PeerOutcome outcome) {
    return org.mesohub.proto.v1.PeerOutcome.newBuilder()
        .setCluster(outcome.cluster())
        .setState(org.mesohub.proto.v1.PeerOutcome.State.OK)
        .build();
  }
}
