package org.mesohub.node.coordination;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LeaderChange;
import org.mesohub.cluster.raft.Progress;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.grpc.Leadership;
import org.mesohub.grpc.SharedReads;
import org.mesohub.grpc.StaleBound;
import org.mesohub.node.host.SystemClock;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the current leader and the history of leader changes, as known to this node's Raft log.
 * Thread-safe.
 */
public final class LeaderTracker implements Leadership, StaleBound, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderTracker.class);

  /** Changes of leader that are remembered. */
  private static final int HISTORY_MAX = 100;

  /**
   * For so long others may have committed what a leader that is cut off does not know. Ratis
   * usually steps down within this time, but not while it takes in a member, so {@link
   * #confirmTerm} enforces it.
   */
  private static final Duration UNCERTAINTY =
      RaftConfig.Election.DEFAULT.timeoutMax().multipliedBy(2);

  /** Pause between two looks at how far the leader is, milliseconds. */
  private static final long AGE_MS = 500;

  /** Longest wait for having caught up, and the pause between two looks at it, milliseconds. */
  private static final long CATCH_UP_MS = 4_500;

  private static final long LOOK_MS = 100;

  /**
   * A leader that took office.
   *
   * @param nodeId id of the leader
   * @param micros when this node learned of it, microseconds since 1970
   */
  record Term(long term, String nodeId, long micros) {}

  /** No leader of a later term was elected before a moment of {@link System#nanoTime}. */
  private record Confirmation(long term, long nanos) {}

  private final Vertx vertx;
  private final Membership membership;
  private final RatisLog log;
  private final Deque<Term> history = new ArrayDeque<>();
  private final FollowerStaleness age = new FollowerStaleness();
  private final LeaderWaitQueue waiting;
  private final long timer;
  private long notedNanos = System.nanoTime();
  private long resumedNanos = notedNanos - UNCERTAINTY.toNanos();
  private final AtomicBoolean confirming = new AtomicBoolean();
  private volatile Confirmation confirmed = new Confirmation(0, 0);
  private volatile Supplier<String> told = () -> "";
  volatile @Nullable SharedReads sharedReads;

  public LeaderTracker(Vertx vertx, Membership membership, RatisLog log) {
    this.vertx = vertx;
    this.membership = membership;
    this.log = log;
    this.waiting = new LeaderWaitQueue(vertx, () -> leader().isPresent());
    log.onLeader(this::changed);
    this.timer =
        vertx.setPeriodic(
            AGE_MS,
            id -> {
              confirmTerm();
              noteAge();
            });
  }

  private void changed(LeaderChange change) {
    if (change.ready()) {
      LOG.info("this node is the leader in term {} and accepts puts", change.term());
    }
    synchronized (history) {
      Term last = history.peekLast();
      if (change.leaderId().isEmpty()
          || (last != null
              && last.term == change.term()
              && last.nodeId.equals(change.leaderId()))) {
        return;
      }
      LOG.info("node {} is elected in term {}", change.leaderId(), change.term());
      history.add(new Term(change.term(), change.leaderId(), SystemClock.micros()));
      if (history.size() > HISTORY_MAX) {
        history.remove();
      }
    }
  }

  /** Names who tells the leader's id, or "", when the log here has stopped and hears of nobody. */
  public void askOthers(Supplier<String> others) {
    told = others;
  }

  /** Id of the leader; empty when none is known. */
  String leaderId() {
    return log.stopped().isDone() ? told.get() : log.status().leaderId();
  }

  /** Leaders since this node started, oldest first. */
  List<Term> history() {
    synchronized (history) {
      return new ArrayList<>(history);
    }
  }

  @Override
  public Optional<Member> leader() {
    String id = leaderId();
    // One that has not applied everything acknowledged before it yet answers nobody.
    Members members = membership.now();
    return id.equals(members.selfId()) && !isSelf() ? Optional.empty() : members.member(id);
  }

  @Override
  public List<Member> members() {
    return membership.now().all();
  }

  @Override
  public @Nullable SharedReads sharedReads() {
    return sharedReads;
  }

  @Override
  public boolean isSelf() {
    return log.reign() > 0 && !log.admin().isLeaving();
  }

  @Override
  public Future<Void> awaitKnown(Duration patience) {
    return leader().isPresent() ? Future.succeededFuture() : waiting.join(patience);
  }

  @Override
  public Optional<String> trouble() {
    return log.trouble();
  }

  private void confirmTerm() {
    long asked = System.nanoTime();
    long term = log.status().term();
    if (!log.stopped().isDone() && confirming.compareAndSet(false, true)) {
      log.confirmTerm(term)
          .whenComplete((nothing, failure) -> {
            confirmed = failure == null ? new Confirmation(term, asked) : confirmed;
            confirming.set(false);
          });
    }
  }

  private void noteAge() {
    long now = System.nanoTime();
    boolean paused = wasPaused(now);
    Progress progress = log.progress();
    ReplicatedLog.LogStatus status = log.status(); // later than what the leader had committed
    long applied = status.appliedIndex();
    OptionalLong quorumMillis = progress.quorumContactMillis(status.voters());
    Confirmation last = confirmed;
    long trustedUntil = last.nanos + UNCERTAINTY.toNanos();
    if (last.term != status.term() || now - trustedUntil > 0) {
      age.applied(applied); // the leader may have a successor
    } else if (progress.leaderContactMillis().isPresent() && progress.leaderCommit() >= 0) {
      long heard = now - Duration.ofMillis(progress.leaderContactMillis().getAsLong()).toNanos();
      age.note(progress.leaderCommit(), heard, applied);
    } else if (log.reign() > 0 && quorumMillis.isPresent() && !paused) {
      long heard = now - Duration.ofMillis(quorumMillis.getAsLong()).toNanos();
      age.note(status.commitIndex(), heard, applied);
    } else {
      age.applied(applied);
    }
  }

  /** Whether this process stood still just now: responses that it reads then may be old. */
  private synchronized boolean wasPaused(long now) {
    if (now - notedNanos > UNCERTAINTY.toNanos()) {
      resumedNanos = now;
    }
    notedNanos = now;
    return now - resumedNanos < UNCERTAINTY.toNanos();
  }

  /**
   * Takes the age of the state from the run before. A clock that has been set back meanwhile makes
   * it seem younger; one that is behind the record is not believed.
   */
  public void resume(CommitMark mark) {
    long ageMicros = SystemClock.micros() - mark.freshAsOfMicros();
    if (mark.freshAsOfMicros() > 0 && ageMicros >= 0) {
      age.recorded(mark.span().lastIndex(), System.nanoTime() - ageMicros * 1_000);
    }
  }

  /** Wall-clock time by which this node has everything committed; 0 when that is not known. */
  public long freshAsOfMicros() {
    OptionalLong nanos = age.nanos(System.nanoTime());
    return nanos.isEmpty() ? 0 : SystemClock.micros() - nanos.getAsLong() / 1_000;
  }

  @Override
  public boolean within(Duration bound) {
    return isSelf() || follows(bound);
  }

  /** Whether this node, which does not lead, has applied all that was committed so long ago. */
  private boolean follows(Duration bound) {
    if (log.stopped().isDone()) {
      return false; // its last entry may be applied in part
    }
    noteAge();
    OptionalLong nanos = age.nanos(System.nanoTime());
    return nanos.isPresent() && nanos.getAsLong() + UNCERTAINTY.toNanos() <= bound.toNanos();
  }

  /** Whether another node leads, and this one has applied all that leaders before it committed. */
  public boolean keepsUp() {
    return log.progress().leaderCommit() >= 0;
  }

  /**
   * Completes when this node, which does not lead, has applied all that was committed before the
   * call; that takes about three seconds, and it fails when it takes longer.
   */
  public Future<Void> caughtUp() {
    long called = System.nanoTime();
    Promise<Void> done = Promise.promise();
    long looking =
        vertx.setPeriodic(
            LOOK_MS,
            id -> {
              if (follows(Duration.ofNanos(System.nanoTime() - called))) {
                done.tryComplete();
              }
            });
    return done.future()
        .timeout(CATCH_UP_MS, TimeUnit.MILLISECONDS)
        .onComplete(ended -> vertx.cancelTimer(looking));
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
  }
}
