package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.grpc.common.GrpcStatus;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.Right;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.bus.BusFaults;
import org.mesohub.node.access.Client;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.scan.ReadProfile;
import org.mesohub.support.tls.LocalTls;
import org.mesohub.support.tls.PeerTls;

/**
 * Three nodes with {@code cluster.followerReads}. The steps share one cluster, which starts slowly.
 */
@Tag("long")
class FollowerReadsIT {
  private static final String TABLE = "/erddap/tabledap/observations.csv0?station,time";
  private static final QueryRequest ALL = QueryRequest.getDefaultInstance();

  @TempDir Path folder;
  private final List<NodeFixture> nodes = new ArrayList<>();
  private final List<Runnable> assigned = new ArrayList<>();
  private final Random random = new Random(75);
  private NodeFixture leader;
  private NodeFixture follower;
  private NodeFixture other;
  private BusFaults fromLeader;
  private int rows;

  @AfterEach
  void close() {
    NodeFixture.closeAll(nodes);
  }

  @Test
  void everyMemberAnswersWithAllAcknowledgedRowsOrNotAtAll() throws Exception {
    start();
    followersReadTheirClientsWrites();
    followersGiveTheLeadersBytes();
    aBusyLeaderDelegates();
    aFollowerWithoutEntriesLeavesReadsToTheLeader();
    aPartitionedClusterRefuses();
    aClusterWithPeersReadsAtTheLeader();
    aLaggingFollowerRefusesARevokedToken();
    aBusyLeaderAppliesItsOwnTokens();
    aBusyLeaderAppliesItsOwnRateLimit();
  }

  private void start() throws Exception {
    List<Member> members = NodeFixture.three();
    PeerTls tls = LocalTls.in(folder);
    nodes.addAll(NodeFixture.startAll(members, one -> node(new Members(one.id(), members), tls)));
    findRoles();
  }

  private void findRoles() throws Exception {
    leader =
        eventually(
            "a leader",
            () ->
                nodes.stream()
                    .filter(node -> node.node().cluster().leadership().isSelf())
                    .findAny()
                    .orElseThrow(AssertionError::new));
    follower = nodes.get((nodes.indexOf(leader) + 1) % 3);
    other = nodes.get((nodes.indexOf(leader) + 2) % 3);
    fromLeader = faults(leader);
  }

  private NodeFixture node(Members members, PeerTls tls) {
    var cluster =
        new NodeConfig.Cluster(
            "trio", members, 3, NodeConfig.Cluster.DEAD_AFTER, tls, null, true, 1 << 20);
    return new NodeFixture(
        NodeFixture.config(folder.resolve(members.selfId()), members).toBuilder()
            .cluster(cluster)
            .build());
  }

  private void followersReadTheirClientsWrites() throws Exception {
    for (int round = 0; round < 10; round++) {
      put();
      assertCurrent(random.nextBoolean() ? follower : other);
    }
    assertThat(servedBy(() -> follower.rows(ALL), follower)).isEqualTo(leader.rows(ALL));
  }

  private void followersGiveTheLeadersBytes() throws Exception {
    for (String path :
        List.of(
            TABLE,
            "/stats.csv?var=TMPF&stat=min,mean&every=hour",
            "/indices.csv?index=max(air_temperature.max)&every=month")) {
      assertThat(servedBy(() -> get(follower, path), follower)).isEqualTo(get(leader, path));
    }
    servedBy(() -> get(follower, "/v2/stations/latest?stid=A"), follower);
    servedBy(() -> get(follower, "/report.json?station=A&year=2018"), follower);
    servedBy(() -> get(follower, "/erddap/tabledap/observations.parquet"), leader);
    assertThat(get(follower, "/overview.csv")).contains(",A,");
  }

  private void occupyLeader() throws Exception {
    eventually(
        "a follower that takes reads",
        () -> assertThat(leader.node().cluster().reads.assign(assigned::add)).isNotNull());
    assigned.remove(assigned.size() - 1).run();
  }

  private void aBusyLeaderDelegates() throws Exception {
    occupyLeader();
    put();
    assertThat(servedBy(() -> leader.rows(ALL), follower, other)).hasSize(rows);
    assertThat(servedBy(() -> get(leader, TABLE), follower, other)).hasLineCount(rows);
    var http = new HttpProbe(leader.port());
    assertThat(
            servedBy(() -> http.send(http.json("Query", "{}")).expect(200).text(), follower, other))
        .contains("2018-03-16");

    // The leader learns only with its next poll that they decline.
    var declines = new AtomicBoolean(true);
    for (NodeFixture node : List.of(follower, other)) {
      var reads = node.node().cluster().reads;
      var allowed = (BooleanSupplier) part(reads, "allowed");
      reads.start(() -> !declines.get() && allowed.getAsBoolean());
    }
    assertCurrent(leader);
    declines.set(false);
    assigned.forEach(Runnable::run);
  }

  private void aFollowerWithoutEntriesLeavesReadsToTheLeader() throws Exception {
    fromLeader.starve(id(follower));
    put();
    long before = reads(follower);
    assertCurrent(follower);
    assertThat(reads(follower)).isEqualTo(before);
    fromLeader.heal();
    assertThat(servedBy(() -> follower.rows(ALL), follower)).hasSize(rows);
  }

  private void aPartitionedClusterRefuses() throws Exception {
    // No vote passes either, so the partition elects nobody.
    List<BusFaults> links = List.of(fromLeader, faults(follower), faults(other));
    links.forEach(link -> link.misbehave(1, 0, 0, 1));
    assertThatThrownBy(() -> follower.rows(ALL))
        .hasFieldOrPropertyWithValue("status", GrpcStatus.UNAVAILABLE);
    new HttpProbe(follower.port()).get(TABLE).expect(503);
    links.forEach(link -> link.misbehave(0, 0, 0, 1));
    put();
    findRoles();
  }

  private void aClusterWithPeersReadsAtTheLeader() throws Exception {
    var admin = new Client(leader.port(), "", List.of());
    admin.ok("peer add far --dial in");
    var local = ALL.toBuilder().setScope(Scope.SCOPE_LOCAL).build();
    eventually("the peer", () -> assertThat(follower.node().cluster().reads.isServing()).isFalse());
    assertThat(servedBy(() -> follower.rows(local), leader)).hasSize(rows);
    admin.ok("peer remove far");
  }

  private void aLaggingFollowerRefusesARevokedToken() throws Exception {
    String secret =
        new Client(leader.port(), "", List.of()).ok("token create ops --rights read,admin");
    var admin = new Client(leader.port(), secret.strip(), List.of());
    String bearer = "Bearer " + admin.ok("token create guest --rights read").strip();
    Supplier<HttpProbe.Reply> read =
        () -> new HttpProbe(follower.port()).get(TABLE, "authorization", bearer);
    servedBy(read, follower).expect(200);
    fromLeader.starve(id(follower));
    admin.ok("token revoke guest");
    read.get().expect(401);
    fromLeader.heal();
  }

  private void aBusyLeaderAppliesItsOwnTokens() throws Exception {
    var lenient = new NodeConfig.Access(true, 600, 100, List.of());
    for (NodeFixture node : List.of(follower, other)) {
      reload(node, lenient, token("same"), token("narrowed"), token("removed"));
    }
    reload(leader, NodeConfig.Access.DEFAULT, token("same"), token("narrowed", "2"));
    occupyLeader();
    var http = new HttpProbe(leader.port());
    String latest = "/v2/stations/latest?stid=A";
    for (String path : List.of(TABLE, latest)) {
      Function<String, HttpProbe.Reply> read =
          name ->
              http.get(path, "authorization", "Bearer secret-" + name, "cache-control", "no-cache");
      assertThat(servedBy(() -> read.apply("same"), follower, other).text()).contains("2018-03-16");
      assertThat(read.apply("narrowed").text()).doesNotContain("2018-03-16", "leader");
      read.apply("removed").expect(401);
      http.get(path).expect(401);
    }
    servedBy(() -> get(leader, latest + "&token=secret-same"), follower, other);
    assertThat(get(leader, latest + "&apikey=secret-same")).contains("2018-03-16");
    assertThat(http.get(latest + "&token=secret-narrowed").text()).doesNotContain("2018-03-16");
    http.get(latest + "&token=secret-removed").expect(401);
    // The route ignores the first of these.
    http.get(TABLE + "&TOKEN=secret-same&token=secret-removed").expect(401);
  }

  private void aBusyLeaderAppliesItsOwnRateLimit() {
    reload(leader, new NodeConfig.Access(true, 1, 1, List.of()));
    assertThat(get(leader, TABLE)).hasLineCount(rows);
    new HttpProbe(leader.port()).get(TABLE).expect(429);
    assertThatThrownBy(() -> leader.rows(ALL))
        .hasFieldOrPropertyWithValue("status", GrpcStatus.RESOURCE_EXHAUSTED);
  }

  private static NodeConfig.Token token(String name, String... networks) {
    return new NodeConfig.Token(name, "secret-" + name, Set.of(Right.READ), Set.of(networks));
  }

  private static void reload(
      NodeFixture member, NodeConfig.Access access, NodeConfig.Token... tokens) {
    Node node = member.node();
    node.reload(node.config().toBuilder().access(access).tokens(List.of(tokens)).build());
  }

  private void put() throws Exception {
    Instant time = Instant.parse("2018-03-16T00:00:00Z").plusSeconds(600L * ++rows);
    String csv = "network,station,time,TMPF\n1,A,%s,%d\n".formatted(time, random.nextInt(90));
    eventually("a put", () -> leader.put(csv.getBytes(StandardCharsets.UTF_8), rows));
  }

  private void assertCurrent(NodeFixture node) {
    var overGrpc = node.call(ObservationServiceGrpcClient.Query, List.of(ALL));
    assertThat(get(node, TABLE)).hasLineCount(rows);
    assertThat(NodeFixture.rowsOf(await(overGrpc))).hasSize(rows);
  }

  /** Repeats a read until one of some nodes has run it; a slow barrier sends it to the leader. */
  private static <T> T servedBy(Supplier<T> read, NodeFixture... servers) throws Exception {
    return eventually(
        "a read at the expected member",
        () -> {
          long before = reads(servers);
          T result = read.get();
          assertThat(reads(servers)).isGreaterThan(before);
          return result;
        });
  }

  private static String get(NodeFixture node, String path) {
    return new HttpProbe(node.port()).get(path, "cache-control", "no-cache").expect(200).text();
  }

  private static long reads(NodeFixture... servers) {
    return Stream.of(servers)
        .map(node -> node.node().retrieval().totals())
        .mapToLong(all -> all.get(ReadProfile.Count.PREPARED) + all.get(ReadProfile.Count.READS))
        .sum();
  }

  private static String id(NodeFixture node) {
    return node.node().config().nodeId();
  }

  private static BusFaults faults(NodeFixture node) {
    return new BusFaults(node.node().bus().vertx(), 1);
  }

  private static Object part(Object owner, String name) {
    try {
      var field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
