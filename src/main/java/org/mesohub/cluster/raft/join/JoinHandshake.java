package org.mesohub.cluster.raft.join;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.PeerCalls;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.folder.HardStateRecovery;
import org.mesohub.cluster.raft.folder.Incarnation;
import org.mesohub.cluster.raft.folder.LogScan;
import org.mesohub.cluster.raft.folder.PeerIncarnations;
import org.mesohub.cluster.raft.folder.RaftFolder;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.Greeting.Step;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.proto.internal.v1.GreetingAnswer.Verdict;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The join handshake: lets a node's log open only when the node cannot have lost a vote or an
 * acknowledged entry.
 *
 * <pre>
 *   NEW ── all others say WELCOME ────────────────────────────────────► MEMBER ─► open
 *    │                                                                     ▲
 *    └─ LEAVE while a voter says FORGOTTEN ─ enough voters say GONE ─► JOINING ─► open as a
 *                                                                     non-voter, JOIN until the leader
 *                                                                     says MEMBER
 * </pre>
 *
 * <p>A node that is added to a cluster receives GONE immediately and follows the same path, as
 * ADDED. It keeps its log if it stops before it has caught up; otherwise the second node of a
 * growing cluster could cost the first its majority. No joining node needs a phase as a listener,
 * because Ratis stages a new voter until it is within 1,000 entries.
 *
 * <p>Before its log opened, an earlier incarnation was recorded by all others, or by {@code n -
 * quorum + 1} of them, and any two such sets of others share a node, which has seen both
 * incarnations. A node that lost its records rejects every unrecorded voter without a log. See
 * {@code docs/development/design/consensus.md#join-handshake}. {@link JoinHandler} serves the
 * requests of other nodes.
 *
 * <p>Threading: futures complete on the context that called {@link #mayOpen}.
 */
public final class JoinHandshake {
  private static final Logger LOG = LoggerFactory.getLogger(JoinHandshake.class);

  private static final long PAUSE_MS = 300;

  /**
   * Interval between a member's handshake rounds, from which others rebuild lost incarnation
   * records.
   */
  private static final long MEMBER_PAUSE_MS = 30_000;

  /**
   * Time that a member waits for objections before it opens its log, unless a leader's response is
   * pending.
   */
  private static final long OBJECTION_TIMEOUT_MS = 700;

  /** The longer wait for objections of a member that was marked for removal. */
  private static final long LEAVING_OBJECTION_TIMEOUT_MS = 5_000;

  private static final int ROUNDS_PER_WARNING = 30;

  private static final int FIRST_WARNING_ROUND = 2;

  /** Most attempts to confirm that a new leader has all entries committed on this node. */
  private static final int COMPARISONS_MAX = 30;

  private static final long COMPARISON_PAUSE_MS = 1_000;

  /** Leaderless rounds after which a node that lost only its vote resumes in a later term. */
  private static final int LEADERLESS_ROUNDS = 30;

  private static final String OLD_COPY =
      "a later incarnation of this node is a member: this folder is an old copy; remove it, and"
          + " the node rejoins as a new member";

  private static final String NO_QUORUM =
      "Too few other members have a log to let it rejoin. If volumes are not mounted, mount them."
          + " If a member was recovered as a new cluster, add this node to it with 'mesohub node"
          + " add'. Otherwise run 'mesohub recover --config FILE --dry-run' on each member, and"
          + " recover the one that retains the most data";

  private final Vertx vertx;
  private final RaftConfig config;
  private final PeerCalls calls;
  private final Membership membership;
  private final LongSupplier clockMicros;
  private final LogWitness witness;
  private final QuorumLoss quorumLoss = new QuorumLoss();
  private final PeerIncarnations incarnations;
  private final JoinHandler handler;
  private final JoinRound broadcaster;
  private final Promise<Boolean> mayOpen = Promise.promise();
  private volatile Incarnation incarnation;
  private volatile @Nullable RatisLog log;
  private volatile boolean closed;
  private volatile long seenGeneration;
  private int rounds;

  /** Whether only the term and vote were lost, while the log and the voter set are intact. */
  private volatile boolean voteLost;

  private int leaderlessRounds;

  /** Why this node's log cannot be used; null when it can, or has been replaced. */
  private volatile @Nullable String damage;

  /** The entries that this node knew to be committed when it started. */
  private volatile DivergenceCheck startupCheck = DivergenceCheck.NONE;

  /** Reads the log's folder, which blocks, and starts serving join requests. */
  public JoinHandshake(
      Vertx vertx,
      RaftConfig config,
      RaftConfig.Peers peers,
      LogWitness witness,
      LongSupplier clockMicros)
      throws IOException {
    this.witness = witness;
    this.vertx = vertx;
    this.config = config;
    this.calls = peers.calls();
    this.membership = peers.membership();
    this.clockMicros = clockMicros;
    this.incarnation = loadIncarnation();
    Files.createDirectories(config.raftFolder());
    this.incarnations = new PeerIncarnations(config.raftFolder());
    if (incarnation.standing() == Standing.NEW && config.voters().size() == 1) {
      throw new IllegalStateException(
          "cluster.members lists only this node, and its data folder is new: a cluster cannot be"
              + " bootstrapped this way. To create one, list all its nodes (at least three), or"
              + " first start this node without cluster.members; to join one, list some of its"
              + " nodes");
    }
    this.broadcaster =
        new JoinRound(
            vertx,
            config,
            peers,
            incarnations,
            refusal -> mayOpen.tryFail(new IllegalStateException(refusal)));
    this.handler = new JoinHandler(config, membership, incarnations, () -> incarnation, () -> log);
    calls.answerGreetings(handler::handle);
  }

  private Incarnation loadIncarnation() throws IOException {
    Path log = config.groupFolder();
    boolean hasOthers = config.voters().size() > 1;
    LogScan scan = LogScan.of(config);
    List<String> problems = RaftFolder.damage(config, scan, witness.evidence(), witness.hasData());
    if (!hasOthers) {
      RaftFolder.requireNoProblems(problems);
    }
    startupCheck = DivergenceCheck.of(scan, witness.evidence());
    Optional<String> problem = problems.stream().findFirst();
    if (problem.isEmpty() && hasOthers && HardStateRecovery.isLost(log)) {
      voteLost = !HardStateRecovery.areVotersLost(log);
      problem = Optional.of("a full disk caused the loss of the Raft term or voters in " + log);
    }
    if (problem.isEmpty()) {
      return Incarnation.of(config.raftFolder(), log);
    }
    damage = problem.get();
    LOG.warn("{}. This node does not vote; it rejoins as a new member through a leader", damage);
    return Incarnation.lost();
  }

  /**
   * Completes when the log may open; true when it is to open as a non-voter. Fails when the folder
   * must not be used, or the cluster runs a release that is too old.
   */
  public Future<Boolean> mayOpen() {
    if (incarnation.standing() == Standing.MEMBER
        || (incarnation.standing() == Standing.ADDED && hasLog())) {
      Map<String, Future<Optional<GreetingAnswer>>> pending =
          broadcaster.send(Step.HELLO, incarnation);
      onOldCopy(
          List.copyOf(pending.values()),
          () -> mayOpen.tryFail(new IllegalStateException(OLD_COPY)));
      Future<?> all = Future.join(List.copyOf(pending.values()));
      all.timeout(
              isLeaving() ? LEAVING_OBJECTION_TIMEOUT_MS : OBJECTION_TIMEOUT_MS,
              TimeUnit.MILLISECONDS)
          .transform(
              early -> early.failed() && isLeaderPending(pending) ? all : Future.succeededFuture())
          .transform(ignored -> broadcaster.tallyReceived(pending, incarnation))
          .onSuccess(this::reopenOrRejoin)
          .onFailure(failure -> { // disk full: a later round records the incarnations
            LOG.warn("cannot record the results of the join handshake", failure);
            mayOpen.tryComplete(incarnation.standing() != Standing.MEMBER);
          });
    } else {
      helloRound();
    }
    return mayOpen.future();
  }

  /**
   * Whether the response of a leader, whose log this one is compared with, may still come. Where
   * others have responded and know of none, they may need this node's vote.
   */
  private static boolean isLeaderPending(Map<String, Future<Optional<GreetingAnswer>>> pending) {
    List<GreetingAnswer> responses =
        pending.values().stream()
            .filter(Future::succeeded)
            .flatMap(f -> f.result().stream())
            .toList();
    return responses.stream().noneMatch(GreetingAnswer::hasLeaderHistory)
        && (responses.isEmpty() || responses.stream().anyMatch(GreetingAnswer::getCurrent));
  }

  /**
   * Lets a member's log open, unless it has diverged, is retired or the node was removed while it
   * was down. In those cases the node rejoins as a new incarnation, since the cluster cannot use
   * its log.
   */
  private void reopenOrRejoin(JoinTally tally) {
    if (mayOpen.future().isComplete()) {
      return;
    }
    Optional<String> conflict = startupCheck.conflict(tally);
    if (conflict.isPresent() || damage != null) {
      vertx
          .executeBlocking(() -> {
            conflict.ifPresent(this::retire);
            incarnation = Incarnation.lost();
            return incarnation;
          })
          .onSuccess(lost -> helloRound())
          .onFailure(mayOpen::tryFail);
    } else if (incarnation.standing() == Standing.MEMBER
        && tally.isConfirmedNonVoter()
        && !tally.any(Verdict.FORGOTTEN)) {
      LOG.warn(
          "node {} was removed from the cluster; it restarts with an empty log", config.nodeId());
      vertx
          .executeBlocking(() -> {
            releaseLog(tally);
            incarnation = Incarnation.replace(config.raftFolder(), config.groupFolder());
            incarnations.clear();
            return incarnation;
          })
          .onSuccess(fresh -> helloRound())
          .onFailure(mayOpen::tryFail);
    } else {
      mayOpen.tryComplete(incarnation.standing() != Standing.MEMBER);
    }
  }

  /**
   * Takes the log out of service permanently, and restarts the node if it is open. It stays on disk
   * until the node rejoins, and is set aside then. Blocks.
   */
  public synchronized void retire(String reason) {
    Standing standing = incarnation.standing();
    if (damage != null || (standing != Standing.MEMBER && standing != Standing.ADDED)) {
      return;
    }
    damage = reason;
    LOG.error("{}. This node does not vote or serve until it has rejoined as a new member", reason);
    try {
      RaftFolder.retire(config, reason);
    } catch (IOException e) {
      LOG.warn("cannot record the need to rejoin in {}", config.raftFolder(), e);
    }
    RatisLog open = log;
    if (open != null) {
      open.restart(reason);
    }
  }

  /**
   * Prepares for the leader's log to replace this one, setting it aside if it is retired or has
   * diverged. Blocks.
   */
  private void releaseLog(JoinTally responses) throws IOException {
    Optional<String> reason = RaftFolder.retired(config).or(() -> startupCheck.conflict(responses));
    if (reason.isPresent()) {
      witness.setAside(config.groupFolder(), reason.get());
    }
    witness.reset();
    startupCheck = DivergenceCheck.NONE;
    damage = null;
  }

  /**
   * Retires the open log if a leader's history conflicts with it. Returns whether a leader has all
   * entries committed here.
   */
  private Future<Boolean> compare(RatisLog open, DivergenceCheck check, JoinTally responses) {
    Optional<String> conflict = open.reign() > 0 ? Optional.empty() : check.conflict(responses);
    return conflict.isEmpty()
        ? Future.succeededFuture(check.isConfirmed(responses))
        : vertx.executeBlocking(() -> {
          retire(conflict.get());
          return false;
        });
  }

  private void compareWithLeader(RatisLog open, DivergenceCheck check, long term, int attempts) {
    if (attempts == 0 || open.stopped().isDone() || open.status().term() > term) {
      return;
    }
    broadcast(Step.HELLO)
        .compose(responses -> compare(open, check, responses))
        .onComplete(confirmed -> {
          if (confirmed.failed() || !confirmed.result()) {
            schedule(COMPARISON_PAUSE_MS, () -> compareWithLeader(open, check, term, attempts - 1));
          }
        });
  }

  /** Whether the last known membership marks this node for removal. */
  private boolean isLeaving() {
    return membership.now().leaving().contains(config.nodeId());
  }

  private boolean hasLog() {
    return Files.exists(config.groupFolder());
  }

  /**
   * Runs the action if this folder proves to be an old copy: a member has seen a later generation,
   * or enough members report an incarnation mismatch.
   */
  private void onOldCopy(List<Future<Optional<GreetingAnswer>>> pending, Runnable action) {
    long generation = incarnation.generation();
    int voters = membership.now().all().size();
    int threshold = Math.max(1, voters - JoinTally.confirmationsNeeded(voters));
    int[] objections = new int[1];
    for (Future<Optional<GreetingAnswer>> future : pending) {
      future.onSuccess(response -> {
        if (response.isEmpty() || response.get().getVerdict() != Verdict.FORGOTTEN) {
          return;
        }
        boolean superseded = response.get().getMetLife() > generation;
        if (++objections[0] == threshold || superseded) {
          action.run();
        }
      });
    }
  }

  /** Makes the open log available to join requests, and compares it with each new leader's. */
  public void onLogOpened(RatisLog opened) {
    log = opened;
    String retired = damage;
    if (retired != null) {
      opened.restart(retired);
    }
    opened.onLeader(change -> {
      if (incarnation.standing() == Standing.MEMBER
          && !change.leaderId().isEmpty()
          && !change.leaderId().equals(config.nodeId())) {
        DivergenceCheck check = startupCheck.and(opened.history());
        long term = opened.status().term();
        schedule(PAUSE_MS, () -> compareWithLeader(opened, check, term, COMPARISONS_MAX));
      }
    });
  }

  /**
   * Starts the periodic rounds, which request to join if this node is not a voter. Call it once the
   * services that other members need are running.
   */
  public void startPeriodicRounds() {
    handler.started = true;
    periodicRound();
  }

  public void close() {
    closed = true;
    calls.answerGreetings(null);
    mayOpen.tryFail(new IllegalStateException("the node is stopping"));
  }

  private void helloRound() {
    if (closed) {
      return;
    }
    broadcast(Step.HELLO)
        .onSuccess(tally -> {
          if (mayOpen.future().isComplete()) {
            return;
          }
          seenGeneration = Math.max(seenGeneration, tally.seenGeneration());
          if (tally.isConfirmedNonVoter() && !tally.hasIncarnationMismatch()) {
            open(seenGeneration == 0 ? Standing.ADDED : Standing.JOINING, tally);
          } else if (isQuorumLost(tally)) {
            mayOpen.tryFail(new IllegalStateException(damage + ". " + NO_QUORUM));
          } else if (tally.any(Verdict.FORGOTTEN)) {
            leaveRound();
          } else if (incarnation.standing() == Standing.NEW && tally.canBootstrap(config)) {
            open(Standing.MEMBER, tally);
          } else {
            warnPeriodically(reasonToWait(tally), tally);
            schedule(PAUSE_MS, this::helloRound);
          }
        })
        .onFailure(this::retryRound);
  }

  private String reasonToWait(JoinTally responses) {
    if (responses.any(Verdict.UNLIKE)) {
      return "is waiting because its cluster.members differs from that of other nodes";
    }
    return "is new and is waiting for the join handshake with enough members"
        + (config.voters().size() == 2 && responses.any(Verdict.WELCOME)
            ? " (two nodes cannot create a cluster: list at least three in cluster.members)"
            : "");
  }

  private boolean isQuorumLost(JoinTally responses) {
    return damage != null
        && !voteLost
        && quorumLoss.isPermanent(responses, membership.now().all().size(), System.nanoTime());
  }

  /**
   * Schedules a retry after a failed round, usually one that could not be recorded on a full disk.
   */
  private void retryRound(Throwable failure) {
    LOG.warn("a join handshake round failed and will be retried", failure);
    schedule(PAUSE_MS * ROUNDS_PER_WARNING, this::helloRound);
  }

  private void open(Standing standing, JoinTally responses) {
    vertx
        .executeBlocking(() -> {
          boolean joins = standing != Standing.MEMBER;
          if (joins) {
            releaseLog(responses);
          }
          incarnation = incarnation.transition(config.raftFolder(), standing, seenGeneration + 1);
          if (joins) {
            RaftFolder.deleteLog(config.raftFolder(), config.groupFolder());
            incarnations.clear(); // records of other new nodes are obsolete
          }
          return joins;
        })
        .onSuccess(mayOpen::tryComplete)
        .onFailure(mayOpen::tryFail);
  }

  /**
   * Requests the removal of this node's previous incarnation from the voters, which must precede
   * joining.
   */
  private void leaveRound() {
    broadcast(Step.LEAVE)
        .onSuccess(tally -> {
          leaderlessRounds =
              tally.isLeaderless(membership.now().others()) ? leaderlessRounds + 1 : 0;
          if (voteLost && leaderlessRounds >= LEADERLESS_ROUNDS) {
            resumeInLaterTerm();
            return;
          }
          warnPeriodically(
              tally.any(Verdict.ALIVE)
                  ? "was lost, but two processes may run under its id: stop one of them"
                  : "was lost; it opens when enough members confirm that the previous"
                      + " incarnation was removed from the voters, which requires a leader",
              tally);
          schedule(PAUSE_MS, this::helloRound);
        })
        .onFailure(this::retryRound);
  }

  /**
   * Resumes with the intact log in a later term. Other members may have lost their votes too, and
   * all would otherwise wait for a leader that cannot be elected.
   */
  private void resumeInLaterTerm() {
    broadcaster
        .latestTerm()
        .compose(term ->
            vertx.executeBlocking(() -> {
              long now = clockMicros.getAsLong();
              HardStateRecovery.resumeInLaterTerm(config.groupFolder(), config.nodeId(), term, now);
              voteLost = false;
              damage = null;
              incarnation = Incarnation.of(config.raftFolder(), config.groupFolder());
              return incarnation;
            }))
        .onSuccess(voter -> mayOpen())
        .onFailure(this::retryRound);
  }

  private void warnPeriodically(String status, JoinTally tally) {
    if (rounds++ % ROUNDS_PER_WARNING == FIRST_WARNING_ROUND) {
      LOG.warn(
          "the log of node {} {}; known members: {}, responses: {}{}",
          config.nodeId(),
          status,
          membership.now().all().stream().map(Member::id).toList(),
          tally,
          (broadcaster.lastError().isEmpty() ? "" : "; errors: " + broadcaster.lastError())
              + (damage == null
                  ? ""
                  : ". If the quorum is permanently lost, see 'mesohub recover'"));
    }
  }

  private void periodicRound() {
    RatisLog open = log;
    if (closed || open == null || open.stopped().isDone()) {
      return;
    }
    Incarnation self = incarnation;
    boolean joining = self.standing() != Standing.MEMBER;
    DivergenceCheck check = startupCheck.and(open.history());
    Map<String, Future<Optional<GreetingAnswer>>> pending =
        broadcaster.send(joining ? Step.JOIN : Step.HELLO, self);
    onOldCopy(List.copyOf(pending.values()), () -> open.fail(OLD_COPY));
    broadcaster
        .awaitTally(pending, self)
        .compose(tally -> compare(open, check, tally).map(tally))
        .compose(tally -> joining ? completeJoin(tally) : rejoinIfRemoved(tally))
        .onComplete(done -> {
          boolean settled = done.succeeded() && done.result();
          schedule(settled ? MEMBER_PAUSE_MS : PAUSE_MS, this::periodicRound);
        });
  }

  private Future<Boolean> completeJoin(JoinTally tally) {
    if (!tally.any(Verdict.MEMBER)) {
      if (tally.any(Verdict.GONE)) {
        warnPeriodically(
            "is waiting to be added: run 'mesohub node add' with its configuration", tally);
      }
      return Future.succeededFuture(false);
    }
    LOG.info("node {} is a voter", config.nodeId());
    return vertx.executeBlocking(() -> {
      incarnation =
          incarnation.transition(config.raftFolder(), Standing.MEMBER, incarnation.generation());
      return false; // announce the new state promptly
    });
  }

  /**
   * Requests to join if this member is no longer a voter; returns true if no request was needed.
   */
  private Future<Boolean> rejoinIfRemoved(JoinTally tally) {
    return tally.isConfirmedNonVoter() && !tally.any(Verdict.FORGOTTEN)
        ? broadcast(Step.JOIN).map(false)
        : Future.succeededFuture(true);
  }

  private void schedule(long millis, Runnable action) {
    if (!closed) {
      vertx.setTimer(millis, timer -> action.run());
    }
  }

  /** Sends a request to all other members and records their responses. */
  private Future<JoinTally> broadcast(Step step) {
    Incarnation self = incarnation;
    return broadcaster.awaitTally(broadcaster.send(step, self), self);
  }

  static ByteString bytes(UUID id) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).flip();
    return ByteString.copyFrom(bytes);
  }

  static UUID id(ByteString id) {
    ByteBuffer bytes = id.asReadOnlyByteBuffer();
    if (bytes.remaining() != 2 * Long.BYTES) {
      throw new IllegalArgumentException("an incarnation of " + bytes.remaining() + " bytes");
    }
    return new UUID(bytes.getLong(), bytes.getLong());
  }
}
