package org.mesohub.node.warmup;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;
import org.mesohub.bus.BusEndpoint;
import org.mesohub.bus.EventBusRpcType;
import org.mesohub.bus.Lifelines;
import org.mesohub.cluster.LogStateMachine;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.cluster.RaftVerticle;
import org.mesohub.cluster.RatisLog;
import org.mesohub.node.BusCalls;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.retrieval.Blocking;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The election part of {@code JvmWarmup}: three in-process voters transfer leadership among
 * themselves and commit an entry in each term. A member that has only followed would otherwise run
 * this code for the first time while all clients wait.
 */
public final class ElectionWarmup {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionWarmup.class);

  /** Random, so that no real cluster has the same Raft group. */
  static final String CLUSTER = "warmup-" + UUID.randomUUID().toString().substring(0, 8);

  private static final List<String> VOTERS = List.of("a", "b", "c");
  private static final int TERMS = 4;
  private static final long TIMEOUT_MS = 30_000;
  private static final long ELECTION_MS = 3_000;

  /** A state machine that returns each entry as its result. */
  private static final LogStateMachine ECHO =
      new LogStateMachine() {
        @Override
        public byte[] apply(long index, long timeMicros, byte[] entry) {
          return entry;
        }

        @Override
        public List<ByteBuffer> snapshot() {
          return List.of();
        }

        @Override
        public void restore(byte[] snapshot) {}
      };

  /** The voters that have become leader, in order. */
  private final BlockingQueue<RatisLog> leaders = new LinkedBlockingQueue<>();

  private final List<BusEndpoint> endpoints = new ArrayList<>();
  private final List<Lifelines> allLifelines = new ArrayList<>();
  private final Vertx vertx;
  private final Path folder;

  private ElectionWarmup(Vertx vertx, Path folder) {
    this.vertx = vertx;
    this.folder = folder;
  }

  /**
   * Runs the elections, and blocks until the voters have stopped.
   *
   * @param vertx an instance with its own event bus
   * @return the number of leadership transfers, which may be fewer than attempted on a busy machine
   */
  public static int run(Vertx vertx, Path folder) {
    var warmup = new ElectionWarmup(vertx, folder);
    List<Future<String>> deployed = VOTERS.stream().map(warmup::startVoter).toList();
    try {
      Blocking.await(Future.all(deployed), TIMEOUT_MS, "the voters");
      return warmup.transferRepeatedly();
    } finally {
      Blocking.await(
          Future.join(deployed.stream().map(voter -> voter.compose(vertx::undeploy)).toList()),
          TIMEOUT_MS,
          "stopping the voters");
      warmup.allLifelines.forEach(Lifelines::close);
      warmup.endpoints.forEach(BusEndpoint::close);
    }
  }

  private int transferRepeatedly() {
    int transfers = 0;
    RatisLog leader = awaitLeader(TIMEOUT_MS);
    for (int term = 1; leader != null && term < TERMS; term++) {
      try {
        Blocking.await(leader.submit(new byte[1]), TIMEOUT_MS, "an entry");
        Blocking.await(leader.barrier(), TIMEOUT_MS, "a read");
        Blocking.await(
            Future.fromCompletionStage(leader.admin().transfer("")), TIMEOUT_MS, "the successor");
        transfers++;
      } catch (RuntimeException e) {
        LOG.debug("the leader did not change", e);
      }
      leader = awaitLeader(ELECTION_MS);
    }
    return transfers;
  }

  /** Waits for the next leader; null on timeout or interruption. */
  private @Nullable RatisLog awaitLeader(long millis) {
    try {
      return leaders.poll(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  private Future<String> startVoter(String id) {
    var membership =
        new Membership(new Members(id, VOTERS.stream().map(ElectionWarmup::member).toList()));
    var endpoint = new BusEndpoint(vertx, CLUSTER, id, VOTERS);
    var lifelines = new Lifelines(vertx, membership, null);
    endpoints.add(endpoint);
    allLifelines.add(lifelines);
    var parameters = new Parameters();
    parameters.put(BusEndpoint.class.getName(), endpoint, BusEndpoint.class);
    var peers = new RaftConfig.Peers(new BusCalls(endpoint, lifelines), membership);
    var config =
        RaftConfig.clustered(
            id,
            CLUSTER,
            VOTERS.stream().map(voter -> new RaftConfig.Voter(voter, true)).toList(),
            folder.resolve(id),
            new RaftConfig.Rpc(EventBusRpcType.class, parameters, peers));
    var verticle = new RaftVerticle(config, ECHO, () -> System.currentTimeMillis() * 1_000);
    return endpoint
        .start()
        .compose(started -> vertx.deployVerticle(verticle))
        .onSuccess(
            deployed -> {
              RatisLog log = verticle.log();
              log.onLeader(
                  change -> {
                    if (change.ready()) {
                      leaders.add(log);
                    }
                  });
              verticle.takePart();
            });
  }

  /** Nothing listens on the member's ports: the local event bus needs none. */
  private static Member member(String id) {
    int number = VOTERS.indexOf(id) + 1;
    return new Member(
        id, number, "127.0.0.1", 3 * number, 3 * number + 1, 3 * number + 2, "", true);
  }
}
