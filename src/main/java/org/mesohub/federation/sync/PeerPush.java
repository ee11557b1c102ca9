package org.mesohub.federation.sync;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.PassCursor.ChoiceId;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.ReplicationLoop;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.DisclosedVersions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Push replication: the leader sends a peer what is committed here. The catalogue is the only
 * queue: a commit's rows are read when they are due, and a cursor marks how far the peer has
 * everything. It advances on the peer's acknowledgement; rows may be sent again, which is
 * idempotent.
 */
public final class PeerPush implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerPush.class);

  /** Default interval of polling the catalogue. */
  public static final long POLL_MS = 100;

  /** The protocol by which rows are delivered to the peer. */
  public interface Target {
    /** Sends a batch in sequential calls; the last may still be in flight on return. */
    Future<Receipt> send(AnswerBatch rows) throws InterruptedException;

    /**
     * Resends, if a retry is due, rows that the peer was sent but did not store. While there are
     * any, the cursor is not persisted, so that the next leader resumes before them.
     */
    default Receipt retryBacklog() throws InterruptedException {
      return Receipt.NOTHING;
    }

    /** Describes the rows that await a retry; empty if none do. Callable from any thread. */
    default String backlogStatus() {
      return "";
    }

    /** Sends the access policy of the replicated networks, if it has changed. */
    default void syncPolicies() throws InterruptedException {}

    /** Discards the record of what was sent, because the peer has lost its state. */
    default void reset() {}
  }

  /**
   * The peer's acknowledgement of a batch.
   *
   * @param newRows the number of rows that were new or changed at the peer
   * @param commit the peer's latest commit; 0 if it reports none
   */
  public record Receipt(long rows, long newRows, long commit) {
    public static final Receipt NOTHING = new Receipt(0, 0, 0);

    Receipt plus(Receipt other) {
      return new Receipt(rows + other.rows, newRows + other.newRows, other.commit);
    }
  }

  private final LocalCommits commits;
  private final String cluster;
  private final PeerTracker tracker;
  private final CheckpointIdentity identity;
  private final Target target;
  private final @Nullable DeletionPush deletions;
  private final EditPush edits;
  private final Supplier<Choice> choice;
  private final SentCopies copies;
  private volatile Session session;
  private final ReplicationLoop loop;
  private final SentAheadTracker sentAhead = new SentAheadTracker();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong newRows = new AtomicLong();

  /** What is replicated, and its checkpoint. Replication restarts when that changes. */
  private record Session(Choice choice, Disclosures disclosed, ReplicationCheckpoint checkpoint) {
    PassCursor start() {
      return PassCursor.start(ChoiceId.of(choice, disclosed));
    }
  }

  /** How far a peer's digest may lag behind its acknowledgements. */
  private static final long DIGEST_LAG_NANOS = 2_000_000_000L;

  private long lastAckNanos = System.nanoTime();
  private long receiverCommit;

  /**
   * @param cluster the name of this cluster
   * @param deletions null for a peer that does not support deletions
   * @param choice supplies the replication filter, which may change
   * @param pollMillis the interval of polling the catalogue
   */
  public PeerPush(
      LocalCommits commits,
      String cluster,
      PeerTracker tracker,
      Target target,
      @Nullable DeletionPush deletions,
      EditPush edits,
      Supplier<Choice> choice,
      SentCopies copies,
      long pollMillis) {
    this.commits = commits;
    this.cluster = cluster;
    this.tracker = tracker;
    this.identity = new CheckpointIdentity(commits, tracker, "push-to/" + tracker.cluster());
    this.target = target;
    this.deletions = deletions;
    this.edits = edits;
    this.choice = choice;
    this.copies = copies;
    this.session = newSession(choice.get());
    this.loop = new ReplicationLoop(tracker.cluster(), "push", pollMillis, this::round);
  }

  private Session newSession(Choice current) {
    Disclosures disclosed = disclosed(current);
    return new Session(
        current,
        disclosed,
        new ReplicationCheckpoint(
            commits, "push/" + tracker.cluster(), ChoiceId.of(current, disclosed)));
  }

  private Disclosures disclosed(Choice filter) {
    return copies.terms(tracker.cluster(), filter, Set.of());
  }

  private boolean isOutdated(Choice filter) {
    return !filter.equals(session.choice) || !disclosed(filter).equals(session.disclosed);
  }

  public void start() {
    loop.start();
  }

  /** The peer identity to which {@link #state} refers, or empty. Callable from any thread. */
  public String receiverIdentity() {
    return identity.stored();
  }

  /** Days with deletions or edits that the peer has not applied. Callable from any thread. */
  public List<DaysPart> gaps() {
    var gaps = new ArrayList<>(edits.gaps(session.choice));
    if (deletions != null) {
      gaps.addAll(deletions.gaps(commits.now(), session.choice));
    }
    return DaysPart.covering(gaps);
  }

  /** The progress, lag and last error of the push. Callable from any thread. */
  public Passed state() {
    CatalogueState current = commits.now();
    long reached = session.checkpoint.reached(current, current.commit(), commits.leads());
    long commit = identity.hasChanged(reached > 0) ? 0 : reached;
    String lastError =
        loop.lastError().isEmpty() && commits.leads() ? target.backlogStatus() : loop.lastError();
    return new Passed(
        commit,
        current.restorations().count(commit, current.commit()),
        rows.get(),
        newRows.get(),
        lastError.isEmpty() ? edits.lastError(session.choice) : lastError);
  }

  /** Pushes everything that has been committed so far, if this node is the leader. */
  private void round() throws InterruptedException {
    if (!commits.leads()) {
      return;
    }
    Choice filter = choice.get();
    if (isOutdated(filter)) {
      session = newSession(filter);
      resetCursors();
    }
    ReplicationCheckpoint checkpoint = session.checkpoint;
    if (tracker.lastError().isEmpty()) { // a failed call would delay the rest of the round
      target.syncPolicies();
    }
    count(target.retryBacklog());
    CatalogueState state = commits.now();
    PassCursor cursor = checkpoint.current(state, state.commit());
    if (cursor.takerCommit() != receiverCommit) { // another leader may have just persisted it
      receiverCommit = cursor.takerCommit();
      lastAckNanos = System.nanoTime();
    }
    if (!cursor.isBegun()) {
      identity.await();
    }
    if (identity.hasChanged(cursor.isBegun()) || hasLostRows(cursor)) {
      cursor = reset();
    }
    identity.save(); // only after the reset, when the cursor refers to this incarnation
    if (deletions != null) {
      deletions.push(state, filter);
    }
    DisclosedVersions disclosed = copies.sending(tracker.cluster(), session.disclosed);
    edits.push(state, filter, session.disclosed);
    if (edits.needsRestart(filter)) {
      LOG.info(
          "peer {}: pushing everything again, for the rows that were withheld", tracker.cluster());
      cursor = session.start();
      checkpoint.advance(cursor, true);
      edits.restarted();
    }
    if (cursor.isBetweenRounds()) {
      if (cursor.commit() == state.commit()) {
        if (target.backlogStatus().isEmpty()) {
          checkpoint.flushIfDue();
        }
        return;
      }
      cursor = cursor.begin(state.commit());
    }
    boolean sentRows = false;
    Future<Receipt> sent = null;
    try (var round =
        new ReplicationRoundReader(
            commits, filter, disclosed, cluster, tracker.cluster(), cursor, sentAhead)) {
      for (GivenPart part = round.next(); part != null; part = round.next()) {
        if (isOutdated(filter)) {
          awaitAck(sent);
          return;
        }
        AnswerBatch batch = part.rows();
        if (batch != null) { // read while the previous batch is in flight
          AnswerBatch permitted = edits.permitted(batch);
          if (permitted != null) {
            awaitAck(sent);
            sent = target.send(permitted);
          }
        } else if (sent != null) {
          long ackedCommit = awaitAck(sent);
          sent = null;
          sentRows = true;
          if (ackedCommit < cursor.takerCommit()) {
            reset();
            return;
          }
          cursor = cursor.passed(part.epochDay(), ackedCommit);
          advance(cursor, false);
        }
      }
    }
    advance(cursor.ended(), sentRows);
  }

  private void advance(PassCursor to, boolean persistNow) {
    ReplicationCheckpoint checkpoint = session.checkpoint;
    if (!target.backlogStatus().isEmpty()) {
      checkpoint.advanceInMemory(to);
    } else if (persistNow) {
      checkpoint.advance(to, true);
    } else {
      checkpoint.advance(to);
    }
  }

  /** Waits for the batch in flight, and returns the peer's latest commit; 0 without a batch. */
  private long awaitAck(@Nullable Future<Receipt> sent) throws InterruptedException {
    if (sent == null) {
      return 0;
    }
    Receipt receipt = SingleResponseCalls.await(sent);
    lastAckNanos = System.nanoTime();
    count(receipt);
    return receipt.commit();
  }

  private void count(Receipt receipt) {
    rows.addAndGet(receipt.rows());
    newRows.addAndGet(receipt.newRows());
  }

  /** Whether the peer's version is below a commit that it acknowledged, as after a restore. */
  private boolean hasLostRows(PassCursor cursor) {
    var view = tracker.view();
    return view.digest() != null
        && view.confirmedNanos() - lastAckNanos > DIGEST_LAG_NANOS
        && view.version() < cursor.takerCommit();
  }

  private PassCursor reset() {
    LOG.warn(
        "peer {} may have lost commits since the last push: pushing everything again",
        tracker.cluster());
    PassCursor start = session.start();
    session.checkpoint.advance(start, true);
    target.reset();
    resetCursors();
    return start;
  }

  private void resetCursors() {
    edits.reset();
    if (deletions != null) {
      deletions.reset();
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
