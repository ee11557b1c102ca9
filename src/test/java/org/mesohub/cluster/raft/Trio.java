package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.platform.commons.support.ReflectionSupport;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.RatisPolling;
import org.mesohub.VertxTimers;
import org.mesohub.cluster.bus.BusEndpoint;
import org.mesohub.cluster.bus.BusFaults;
import org.mesohub.cluster.bus.BusWatchdog;
import org.mesohub.cluster.bus.ClusteredBus;
import org.mesohub.cluster.bus.EventBusRpcType;
import org.mesohub.cluster.bus.Lifelines;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.node.BusCalls;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.LocalTls;
import org.mesohub.support.tls.PeerTls;

/** Three nodes with a replicated log each in this JVM, on one local bus or on a clustered one. */
public final class Trio implements AutoCloseable {
  private static final long PATIENCE_SECONDS = 180;

  static {
    RatisPolling.shorten();
  }

  /** Shortens the pauses between rounds of the join handshake on the local bus. */
  private static final int HANDSHAKE_SPEED = 5;

  /**
   * Ratis derives the heartbeat interval from the minimum, lets a leader step down after the
   * maximum, and draws a follower's timeout from between them. Only the first election after a
   * node's start has the default timeouts: a split vote can cost up to the maximum.
   */
  private static final RaftConfig.Election STEADY =
      new RaftConfig.Election(Duration.ofMillis(100), Duration.ofSeconds(20));

  /** One node; {@link #log} is null while it is down. */
  public final class Node {
    public final String id;
    LedgerMachine machine = new LedgerMachine();
    Vertx vertx;
    BusEndpoint endpoint;
    BusWatchdog watchdog;
    Lifelines lifelines;
    Membership membership;
    RaftVerticle verticle;
    public RatisLog log;
    private Future<String> deploying;
    private String deployment;

    Node(String id) {
      this.id = id;
    }

    boolean runs() {
      return log != null;
    }

    Future<byte[]> send(String entry) {
      return log.submit(entry.getBytes(StandardCharsets.UTF_8));
    }

    void start() throws Exception {
      begin();
      finish();
    }

    /** Waits for others where its log opens for the first time. */
    void begin() throws Exception {
      machine = new LedgerMachine();
      membership = new Membership(members(id));
      vertx =
          local != null
              ? local
              : await(
                  ClusteredBus.start(
                      options(),
                      "uni",
                      membership,
                      new ClusteredBus.Bind(membership.now().self().host()),
                      Optional.of(tls)));

      List<String> peers = ids.stream().filter(p -> !p.equals(id)).toList();
      endpoint =
          patient
              ? BusFaults.patientEndpoint(vertx, "uni", id, peers)
              : new BusEndpoint(vertx, "uni", id, peers);
      await(endpoint.start());
      watchdog = new BusWatchdog(endpoint, membership);
      lifelines = new Lifelines(vertx, membership, tls);
      verticle =
          new RaftVerticle(config(id), machine, LogWitness.NONE, clockMicros::incrementAndGet);
      deploying =
          vertx.deployVerticle(
              new VertxTimers(vertx, local == null ? 1 : HANDSHAKE_SPEED).hosting(verticle));
    }

    void finish() throws Exception {
      deployment = await(deploying);
      log = verticle.log();
      if (patient) {
        log.admin().transferTimeoutMillis = 25_000;
      }
      verticle.takePart();
    }

    /** Whether its log has been opened since {@link #begin}. */
    boolean isOpen() {
      return deploying.isComplete();
    }

    /** Loses its disk while it is down. */
    void loseFolder() throws IOException {
      try (Stream<Path> files = Files.walk(folder.resolve(id))) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }

    /** As abruptly as it goes within a JVM: nobody is told, nothing is handed over. */
    public void crash() throws Exception {
      RatisLog stopped = log;
      log = null;
      lifelines.close();
      watchdog.close();
      await(endpoint.close());
      stopped.close();
      if (local == null) {
        await(vertx.close());
      } else {
        await(vertx.undeploy(deployment));
      }
    }
  }

  public final Map<String, Node> nodes = new LinkedHashMap<>();
  final List<String> ids = new ArrayList<>();
  final AtomicLong clockMicros = new AtomicLong(1_700_000_000_000_000L);
  final BusFaults faults;
  private final Vertx local;
  private final PeerTls tls;
  private final Path folder;
  private final List<Voter> voters;
  private final List<Member> members = new ArrayList<>();
  private final UnaryOperator<RaftConfig> settings;

  /** Whether votes and leadership transfers have long timeouts; set before the nodes start. */
  private boolean patient;

  private Trio(
      Path folder,
      List<Voter> voters,
      boolean clustered,
      long seed,
      UnaryOperator<RaftConfig> settings)
      throws Exception {
    this.folder = folder;
    this.voters = voters;
    this.settings = settings;
    this.local = clustered ? null : Vertx.vertx();
    this.tls = clustered ? LocalTls.in(folder) : null;
    this.faults = clustered ? null : new BusFaults(local, seed);
    for (Voter voter : voters) {
      ids.add(voter.id());
      members.add(
          new Member(
              voter.id(),
              ids.size(),
              "127.0.0.1",
              FreePorts.one(),
              FreePorts.one(),
              FreePorts.one(),
              "",
              voter.contact()));
      nodes.put(voter.id(), new Node(voter.id()));
    }
  }

  public static Trio local(Path folder, long seed, UnaryOperator<RaftConfig> settings)
      throws Exception {
    return start(new Trio(folder, contacts(), false, seed, settings));
  }

  /**
   * A group whose leader outlasts a pause of the machine; not for tests that wait for a leader's
   * silence or for repeated elections.
   */
  public static Trio steady(Path folder, UnaryOperator<RaftConfig> settings) throws Exception {
    return startPatient(
        new Trio(
            folder, contacts(), false, 1, config -> settings.apply(config.withElection(STEADY))));
  }

  public static Trio steady(Path folder) throws Exception {
    return steady(folder, UnaryOperator.identity());
  }

  static Trio steady(Path folder, int size) throws Exception {
    List<Voter> voters =
        IntStream.rangeClosed(1, size).mapToObj(n -> new Voter("n" + n, true)).toList();
    return startPatient(new Trio(folder, voters, false, 1, config -> config.withElection(STEADY)));
  }

  static Trio local(Path folder, List<Voter> voters) throws Exception {
    return start(new Trio(folder, voters, false, 0, UnaryOperator.identity()));
  }

  /** All of them down at first. */
  static Trio localDown(Path folder, List<Voter> voters) throws Exception {
    return new Trio(folder, voters, false, 0, UnaryOperator.identity());
  }

  /** All of them down at first. */
  static Trio localDown(Path folder, UnaryOperator<RaftConfig> settings) throws Exception {
    return new Trio(folder, contacts(), false, 0, settings);
  }

  static Trio clustered(Path folder) throws Exception {
    return start(new Trio(folder, contacts(), true, 0, UnaryOperator.identity()));
  }

  /** With long timeouts for votes too. */
  static Trio clustered(Path folder, RaftConfig.Election election) throws Exception {
    Trio trio =
        startPatient(
            new Trio(folder, contacts(), true, 0, config -> config.withElection(election)));
    trio.await("a first leader", trio::hasLeaderElseVotesAgain);
    return trio;
  }

  /** After a split vote all nodes are followers, and would wait for the configured timeout. */
  private boolean hasLeaderElseVotesAgain() {
    if (running().stream().map(node -> node.log.status()).allMatch(Trio::awaitsElectionAfterVote)) {
      Object division = assertThat(running().get(0).log).extracting("division").actual();
      Method change =
          ReflectionSupport.findMethod(division.getClass(), "changeToCandidate", boolean.class)
              .orElseThrow();
      ReflectionSupport.invokeMethod(change, division, false);
    }
    return leader().isPresent();
  }

  private static boolean awaitsElectionAfterVote(ReplicatedLog.LogStatus status) {
    return status.role().equals("FOLLOWER") && status.leaderId().isEmpty() && status.term() > 0;
  }

  private static List<Voter> contacts() {
    return List.of(new Voter("n1", true), new Voter("n2", true), new Voter("n3", true));
  }

  private static Trio startPatient(Trio trio) throws Exception {
    trio.patient = true;
    return start(trio);
  }

  private static Trio start(Trio trio) throws Exception {
    try {
      trio.startAll();
      return trio;
    } catch (Exception e) {
      trio.close();
      throw e;
    }
  }

  void startAll() throws Exception {
    for (Node node : nodes.values()) {
      node.begin();
    }
    for (Node node : nodes.values()) {
      node.finish();
    }
  }

  private static VertxOptions options() {
    return new VertxOptions().setEventLoopPoolSize(2).setWorkerPoolSize(4);
  }

  Members members(String self) {
    return new Members(self, members);
  }

  RaftConfig config(String id) {
    Parameters parameters = new Parameters();
    parameters.put(BusEndpoint.class.getName(), nodes.get(id).endpoint, BusEndpoint.class);
    return settings.apply(
        RaftConfig.clustered(
            id,
            "uni",
            voters,
            folder.resolve(id),
            new RaftConfig.Rpc(
                EventBusRpcType.class,
                parameters,
                new RaftConfig.Peers(
                    new BusCalls(nodes.get(id).endpoint, nodes.get(id).lifelines),
                    nodes.get(id).membership))));
  }

  List<Node> running() {
    return nodes.values().stream().filter(Node::runs).toList();
  }

  Optional<Node> leader() {
    return running().stream().filter(node -> node.log.status().isLeader()).findFirst();
  }

  public Node awaitLeader() throws Exception {
    return awaitLeaderOtherThan("");
  }

  /** A node that leads and has committed something in its term. */
  Node awaitLeaderOtherThan(String id) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (System.nanoTime() < deadline) {
      for (Node node : running()) {
        if (!node.id.equals(id) && node.log.status().isLeader()) {
          try {
            await(node.log.barrier());
            return node;
          } catch (LogException e) {
            assertThat(e.reason()).isNotEqualTo(LogException.Reason.CLOSED);
          }
        }
      }
      Thread.sleep(5);
    }
    throw new AssertionError("no leader: " + states());
  }

  /** Submits at whoever leads until it is acknowledged; the entry may be applied several times. */
  public void submit(String entry) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (System.nanoTime() < deadline) {
      Optional<Node> leader = leader();
      if (leader.isPresent()) {
        try {
          await(leader.get().send(entry));
          return;
        } catch (LogException e) {
          assertThat(e.reason()).isNotEqualTo(LogException.Reason.OVERLOADED);
        }
      }
      Thread.sleep(5);
    }
    throw new AssertionError("not acknowledged: " + entry + ": " + states());
  }

  /**
   * Asserts that nodes that have begun keep their logs closed through whole rounds of the
   * handshake.
   */
  void assertStayClosed(Collection<Node> begun) throws Exception {
    // After its first greeting a node answers those of the others. A round has up to two
    // broadcasts.
    for (int broadcasts : new int[] {1, 6}) {
      Map<Node, Integer> wanted = new HashMap<>();
      begun.forEach(
          node -> wanted.put(node, faults.greetings(node.id) + broadcasts * (ids.size() - 1)));
      await(
          "rounds of the handshake",
          () ->
              begun.stream()
                  .allMatch(
                      node -> node.isOpen() || faults.greetings(node.id) >= wanted.get(node)));
    }
    assertThat(begun)
        .filteredOn(Node::isOpen)
        .extracting(node -> node.id)
        .as("open logs")
        .isEmpty();
  }

  void awaitEqualStates() throws Exception {
    await(
        "equal states",
        () -> running().stream().map(node -> node.machine.entries()).distinct().count() == 1);
  }

  void await(String what, BooleanSupplier condition) throws Exception {
    try {
      Eventually.until(what, Duration.ofSeconds(PATIENCE_SECONDS), condition::getAsBoolean);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(what + " in time: " + states(), e);
    }
  }

  String states() {
    StringBuilder text = new StringBuilder();
    running()
        .forEach(node ->
            text.append(node.log.status()).append(' ').append(node.log.progress()).append('\n'));
    return text.toString();
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() throws Exception {
    if (faults != null) {
      faults.heal();
    }
    for (Node node : running()) {
      node.crash();
    }
    if (local != null) {
      await(local.close());
    }
  }
}
