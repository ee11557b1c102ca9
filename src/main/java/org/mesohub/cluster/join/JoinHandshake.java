package org.mesohub.cluster.join;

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
import org.mesohub.cluster.LogWitness;
import org.mesohub.cluster.PeerCalls;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.cluster.RatisLog;
import org.mesohub.cluster.storage.HardStateRecovery;
import org.mesohub.cluster.storage.Incarnation;
import org.mesohub.cluster.storage.LogScan;
import org.mesohub.cluster.storage.PeerIncarnations;
import org.mesohub.cluster.storage.RaftFolder;
import org.mesohub.placement.Member;
import org.mesohub.placement.Membership;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.Greeting.Step;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.proto.internal.v1.GreetingAnswer.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The join handshake: lets a node's log open only when the node cannot have lost a vote or an
 * acknowledged entry.
 *
 * <pre>
 *   NEW ── all others welcome it ─────────────────────────────────────► MEMBER ─► open
 *    │                                                                     ▲
 *    └─ LEAVE while a voter says FORGOTTEN ─ enough voters say GONE ─► JOINING ─► open as nobody's
 *                                                                     voter, JOIN until the leader
 *                                                                     says MEMBER
 * </pre>
 *
 * <p>A node that is added to a cluster hears GONE at once and goes the same way, as ADDED.
 *
 * <p>Before its log opened, an earlier incarnation was met by all others, or by {@code n - quorum +
 * 1} of them, and any two such sets of others share a node, which has met both; one whose roll was
 * lost objects to whomever it has not met. See {@code
 * docs/development/design/003-replicated-log.md}. What is asked of this node is answered by {@link
 * JoinHandler}.
 *
 * <p>Threading: futures complete on the context that called {@link #mayOpen}.
 */
public final class JoinHandshake {
  private static final Logger LOG = LoggerFactory.getLogger(JoinHandshake.class);

  private static final long PAUSE_MS = 300;

  /** Pause between two greetings of those that take part, so that who has lost its roll learns. */
  private static final long MEMBER_PAUSE_MS = 30_000;

  /** A member does not wait longer for objections before it opens its log. */
  private static final long OBJECTIONS_MS = 700;

  /** One that was to be taken out waits longer. */
  private static final long LEAVING_MS = 5_000;

  /** How often a wait is told of, in rounds. */
  private static final int ROUNDS_PER_NOTICE = 30;

  private static final int FIRST_NOTICE = 2;

  /** A new leader's log is compared with this node's so often, until it has confirmed all of it. */
  private static final int COMPARISONS_MAX = 30;

  private static final long COMPARISON_PAUSE_MS = 1_000;

  /** Rounds without a leader after which one that lost its vote does not wait for it any more. */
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
  private final PeerIncarnations roll;
  private final JoinHandler answers;
  private final JoinRound asking;
  private final Promise<Boolean> mayOpen = Promise.promise();
  private volatile Incarnation own;
  private volatile @Nullable RatisLog log;
  private volatile boolean closed;
  private volatile long metLife;
  private int rounds;

  /** Whether that is all this node has lost. */
  private volatile boolean voteLost;

  private int leaderless;

  /** Why this node's log cannot be used; null when it can, or has been replaced. */
  private volatile @Nullable String damage;

  /** What this node knew to be committed when it started. */
  private volatile DivergenceCheck past = DivergenceCheck.NONE;

  /** Reads the folder: blocks. Answers the others from now on. */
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
    this.own = incarnation();
    Files.createDirectories(config.raftFolder());
    this.roll = new PeerIncarnations(config.raftFolder());
    if (own.standing() == Standing.NEW && config.voters().size() == 1) {
      throw new IllegalStateException(
          "cluster.members lists only this node, and its data folder is new: a cluster cannot be"
              + " bootstrapped this way. To create one, list all its nodes (at least three), or"
              + " first start this node without cluster.members; to join one, list some of its"
              + " nodes");
    }
    this.asking = new JoinRound(vertx, config, peers, roll);
    this.answers = new JoinHandler(config, membership, roll, () -> own, () -> log);
    calls.answerGreetings(answers::answer);
  }

  private Incarnation incarnation() throws IOException {
    Path log = logFolder();
    boolean hasOthers = config.voters().size() > 1;
    LogScan scan = LogScan.of(config);
    List<String> problems = RaftFolder.damage(config, scan, witness.evidence(), witness.hasData());
    if (!hasOthers) {
      RaftFolder.refuse(problems);
    }
    past = DivergenceCheck.of(scan, witness.evidence());
    Optional<String> harm = problems.stream().findFirst();
    if (harm.isEmpty() && hasOthers && HardStateRecovery.isLost(log)) {
      voteLost = !HardStateRecovery.areVotersLost(log);
      harm = Optional.of("a full disk caused the loss of the Raft term or voters in " + log);
    }
    if (harm.isEmpty()) {
      return Incarnation.of(config.raftFolder(), log);
    }
    damage = harm.get();
    LOG.warn("{}. This node does not vote; it rejoins as a new member through a leader", damage);
    return Incarnation.lost();
  }

  /**
   * Completes when the log may open; true when it is to open as nobody's voter. Fails when the
   * folder must not be used.
   */
  public Future<Boolean> mayOpen() {
    if (own.standing() == Standing.MEMBER || (own.standing() == Standing.ADDED && hasLog())) {
      Map<String, Future<Optional<GreetingAnswer>>> asked = asking.ask(Step.HELLO, own);
      onOldCopy(
          List.copyOf(asked.values()), () -> mayOpen.tryFail(new IllegalStateException(OLD_COPY)));
      Future<?> all = Future.join(List.copyOf(asked.values()));
      all.timeout(isLeaving() ? LEAVING_MS : OBJECTIONS_MS, TimeUnit.MILLISECONDS)
          .transform(
              early -> early.failed() && isLeaderPending(asked) ? all : Future.succeededFuture())
          .transform(answered -> asking.noted(asked, own))
          .onSuccess(this::openAgain)
          .onFailure(
              failure -> { // the roll, on a full disk: it can be written later
                LOG.warn("cannot record the results of the join handshake", failure);
                mayOpen.tryComplete(own.standing() != Standing.MEMBER);
              });
    } else {
      round();
    }
    return mayOpen.future();
  }

  /**
   * Whether the response of a leader, whose log this one is compared with, may still come. Where
   * others have responded and know of none, they may need this node's vote.
   */
  private static boolean isLeaderPending(Map<String, Future<Optional<GreetingAnswer>>> asked) {
    List<GreetingAnswer> responses =
        asked.values().stream()
            .filter(Future::succeeded)
            .flatMap(f -> f.result().stream())
            .toList();
    return responses.stream().noneMatch(GreetingAnswer::hasLeaderHistory)
        && (responses.isEmpty() || responses.stream().anyMatch(GreetingAnswer::getCurrent));
  }

  /**
   * A log of a node that was taken out meanwhile is of no use to anybody, and would only be told to
   * stop: the node begins anew, to wait until it is added again.
   */
  private void openAgain(JoinTally told) {
    if (mayOpen.future().isComplete()) {
      return;
    }
    Optional<String> conflict = past.conflict(told);
    if (conflict.isPresent() || damage != null) {
      vertx
          .executeBlocking(
              () -> {
                conflict.ifPresent(this::retire);
                own = Incarnation.lost();
                return own;
              })
          .onSuccess(lost -> round())
          .onFailure(mayOpen::tryFail);
    } else if (own.standing() == Standing.MEMBER && told.isGone() && !told.any(Verdict.FORGOTTEN)) {
      LOG.warn(
          "node {} was removed from the cluster; it restarts with an empty log", config.nodeId());
      vertx
          .executeBlocking(
              () -> {
                releaseLog(told);
                own = Incarnation.anew(config.raftFolder(), logFolder());
                roll.clear();
                return own;
              })
          .onSuccess(anew -> round())
          .onFailure(mayOpen::tryFail);
    } else {
      mayOpen.tryComplete(own.standing() != Standing.MEMBER);
    }
  }

  /**
   * Takes the log out of service for good, and restarts the node if it is open. It stays on disk
   * until the node rejoins, and is set aside then. Blocks.
   */
  public synchronized void retire(String reason) {
    Standing standing = own.standing();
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

  /** Before the log is replaced by the leader's: keeps what only this node has. Blocks. */
  private void releaseLog(JoinTally responses) throws IOException {
    Optional<String> reason = RaftFolder.retired(config).or(() -> past.conflict(responses));
    if (reason.isPresent()) {
      witness.setAside(logFolder(), reason.get());
    }
    witness.reset();
    past = DivergenceCheck.NONE;
    damage = null;
  }

  /** Retires the open log if a leader lacks what is committed here; gives whether one has it. */
  private Future<Boolean> compare(RatisLog open, DivergenceCheck own, JoinTally responses) {
    Optional<String> conflict = open.reign() > 0 ? Optional.empty() : own.conflict(responses);
    return conflict.isEmpty()
        ? Future.succeededFuture(own.isConfirmed(responses))
        : vertx.executeBlocking(
            () -> {
              retire(conflict.get());
              return false;
            });
  }

  private void compareWithLeader(RatisLog open, DivergenceCheck check, long term, int attempts) {
    if (attempts == 0 || open.stopped().isDone() || open.status().term() > term) {
      return;
    }
    greetAll(Step.HELLO)
        .compose(responses -> compare(open, check, responses))
        .onComplete(
            confirmed -> {
              if (confirmed.failed() || !confirmed.result()) {
                later(
                    COMPARISON_PAUSE_MS, () -> compareWithLeader(open, check, term, attempts - 1));
              }
            });
  }

  private Path logFolder() {
    return config.groupFolder();
  }

  /** Whether it was to be taken out when it last heard of that. */
  private boolean isLeaving() {
    return membership.now().leaving().contains(config.nodeId());
  }

  private boolean hasLog() {
    return Files.exists(logFolder());
  }

  /**
   * Acts when some other has met a later life, or as soon as enough object that do not know which
   * is later.
   */
  private void onOldCopy(List<Future<Optional<GreetingAnswer>>> asked, Runnable action) {
    long life = own.life();
    int voters = membership.now().all().size();
    int enough = Math.max(1, voters - JoinTally.needed(voters));
    int[] objections = new int[1];
    for (Future<Optional<GreetingAnswer>> one : asked) {
      one.onSuccess(
          answer -> {
            if (answer.isEmpty() || answer.get().getVerdict() != Verdict.FORGOTTEN) {
              return;
            }
            boolean later = answer.get().getMetLife() > life;
            if (++objections[0] == enough || later) {
              action.run();
            }
          });
    }
  }

  /** Tells of the log from now on. */
  public void opened(RatisLog opened) {
    log = opened;
    String retired = damage;
    if (retired != null) {
      opened.restart(retired);
    }
    opened.onLeader(
        change -> {
          if (own.standing() == Standing.MEMBER
              && !change.leaderId().isEmpty()
              && !change.leaderId().equals(config.nodeId())) {
            DivergenceCheck check = past.and(opened.history());
            long term = opened.status().term();
            later(PAUSE_MS, () -> compareWithLeader(opened, check, term, COMPARISONS_MAX));
          }
        });
  }

  /** Takes part, or asks to; when everything else of this node works that others need then. */
  public void takePart() {
    afterOpening();
  }

  public void close() {
    closed = true;
    calls.answerGreetings(null);
    mayOpen.tryFail(new IllegalStateException("the node is stopping"));
  }

  private void round() {
    if (closed) {
      return;
    }
    greetAll(Step.HELLO)
        .onSuccess(
            told -> {
              metLife = Math.max(metLife, told.metLife());
              if (told.isGone() && !told.isForgotten()) {
                open(metLife == 0 ? Standing.ADDED : Standing.JOINING, told);
              } else if (isQuorumLost(told)) {
                mayOpen.tryFail(new IllegalStateException(damage + ". " + NO_QUORUM));
              } else if (told.any(Verdict.FORGOTTEN)) {
                leave();
              } else if (own.standing() == Standing.NEW && told.isWelcome(config)) {
                open(Standing.MEMBER, told);
              } else {
                notice(reasonToWait(told), told);
                later(PAUSE_MS, this::round);
              }
            })
        .onFailure(this::again);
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
        && quorumLoss.isFinal(responses, membership.now().all().size(), System.nanoTime());
  }

  /** After a round that could not be noted, on a full disk as a rule. */
  private void again(Throwable failure) {
    LOG.warn("a join handshake round failed and will be retried", failure);
    later(PAUSE_MS * ROUNDS_PER_NOTICE, this::round);
  }

  private void open(Standing standing, JoinTally responses) {
    vertx
        .executeBlocking(
            () -> {
              boolean joins = standing != Standing.MEMBER;
              if (joins) {
                releaseLog(responses);
              }
              own = own.become(config.raftFolder(), standing, metLife + 1);
              if (joins) {
                RaftFolder.empty(config.raftFolder(), logFolder());
                roll.clear(); // what others that are new have said is worth nothing now
              }
              return joins;
            })
        .onSuccess(mayOpen::tryComplete)
        .onFailure(mayOpen::tryFail);
  }

  /** Another incarnation of this node took part; it is taken out before this one comes in. */
  private void leave() {
    greetAll(Step.LEAVE)
        .onSuccess(
            told -> {
              leaderless = told.isLeaderless(membership.now().others()) ? leaderless + 1 : 0;
              if (voteLost && leaderless >= LEADERLESS_ROUNDS) {
                voteLater();
                return;
              }
              notice(
                  told.any(Verdict.ALIVE)
                      ? "was lost, but two processes may run under its id: stop one of them"
                      : "was lost; it opens when enough members confirm that the previous"
                          + " incarnation was removed from the voters, which requires a leader",
                  told);
              later(PAUSE_MS, this::round);
            })
        .onFailure(this::again);
  }

  /**
   * Goes on with a log that is whole: others may have lost their votes as well, and all would wait
   * for a leader that nobody can elect.
   */
  private void voteLater() {
    asking
        .latestTerm()
        .compose(
            term ->
                vertx.executeBlocking(
                    () -> {
                      long now = clockMicros.getAsLong();
                      HardStateRecovery.voteLater(logFolder(), config.nodeId(), term, now);
                      voteLost = false;
                      damage = null;
                      own = Incarnation.of(config.raftFolder(), logFolder());
                      return own;
                    }))
        .onSuccess(voter -> mayOpen())
        .onFailure(this::again);
  }

  private void notice(String what, JoinTally told) {
    if (rounds++ % ROUNDS_PER_NOTICE == FIRST_NOTICE) {
      LOG.warn(
          "the log of node {} {}; known members: {}, responses: {}{}",
          config.nodeId(),
          what,
          membership.now().all().stream().map(Member::id).toList(),
          told,
          (asking.silence().isEmpty() ? "" : "; errors: " + asking.silence())
              + (damage == null
                  ? ""
                  : ". If the quorum is permanently lost, see 'mesohub recover'"));
    }
  }

  private void afterOpening() {
    RatisLog open = log;
    if (closed || open == null || open.stopped().isDone()) {
      return;
    }
    Incarnation me = own;
    boolean joining = me.standing() != Standing.MEMBER;
    DivergenceCheck check = past.and(open.history());
    Map<String, Future<Optional<GreetingAnswer>>> asked =
        asking.ask(joining ? Step.JOIN : Step.HELLO, me);
    onOldCopy(List.copyOf(asked.values()), () -> open.fail(OLD_COPY));
    asking
        .counted(asked, me)
        .compose(told -> compare(open, check, told).map(told))
        .compose(told -> joining ? joined(told) : goOn(told))
        .onComplete(
            done -> {
              boolean settled = done.succeeded() && done.result();
              later(settled ? MEMBER_PAUSE_MS : PAUSE_MS, this::afterOpening);
            });
  }

  private Future<Boolean> joined(JoinTally told) {
    if (!told.any(Verdict.MEMBER)) {
      if (told.any(Verdict.GONE)) {
        notice("is waiting to be added: run 'mesohub node add' with its configuration", told);
      }
      return Future.succeededFuture(false);
    }
    LOG.info("node {} is a voter", config.nodeId());
    return vertx.executeBlocking(
        () -> {
          own = own.become(config.raftFolder(), Standing.MEMBER, own.life());
          return false; // the others are told at once
        });
  }

  /** Asks to be taken in where it is no voter although a member. */
  private Future<Boolean> goOn(JoinTally told) {
    return told.isGone() && !told.any(Verdict.FORGOTTEN)
        ? greetAll(Step.JOIN).map(false)
        : Future.succeededFuture(true);
  }

  private void later(long millis, Runnable action) {
    if (!closed) {
      vertx.setTimer(millis, timer -> action.run());
    }
  }

  /** Asks all and notes who answers. */
  private Future<JoinTally> greetAll(Step step) {
    Incarnation me = own;
    return asking.counted(asking.ask(step, me), me);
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
