package org.mesohub.forward.sync;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.forward.LocalCommits;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.SingleResponseCalls;
import org.mesohub.query.AnswerBatch;
import org.mesohub.routing.Choice;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.PassCursor;
import org.mesohub.routing.PassCursor.ChoiceId;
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

  /** Pause between two looks at the catalogue, as a rule, in milliseconds. */
  public static final long LOOK_MS = 100;

  /** Takes rows to the peer. */
  public interface Way {
    /** Sends some rows, by one call after the other; the last one may still be under way. */
    Future<Receipt> send(AnswerBatch rows) throws InterruptedException;

    /**
     * Sends rows again that the peer has acknowledged and does not have, when it is time. While
     * there are any, progress is not noted: whoever passes on next begins before them.
     */
    default Receipt again() throws InterruptedException {
      return Receipt.NOTHING;
    }

    /** Which rows those are, and why; empty: none. For any thread. */
    default String owed() {
      return "";
    }

    /** Tells the peer who may be told of what it has got, where that has changed. */
    default void tellPolicies() throws InterruptedException {}

    /** The peer has lost what it was told, and gets everything anew. */
    default void anew() {}
  }

  /**
   * What the peer has acknowledged.
   *
   * @param news rows that it did not have
   * @param commit last one there; 0 when it does not tell
   */
  public record Receipt(long rows, long news, long commit) {
    public static final Receipt NOTHING = new Receipt(0, 0, 0);

    Receipt plus(Receipt other) {
      return new Receipt(rows + other.rows, news + other.news, other.commit);
    }
  }

  private final LocalCommits commits;
  private final String cluster;
  private final PeerTracker book;
  private final CheckpointIdentity peer;
  private final Way way;
  private final @Nullable DeletionPush deletions;
  private final EditPush edits;
  private final Supplier<Choice> choice;
  private volatile Passing passing;
  private final ReplicationLoop loop;
  private final SentAheadTracker ahead = new SentAheadTracker();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong news = new AtomicLong();

  /** What is passed on, and how far: with another choice everything goes anew. */
  private record Passing(Choice choice, ReplicationCheckpoint log) {}

  /** A digest may be this late. */
  private static final long LATE_NANOS = 2_000_000_000L;

  private long toldNanos = System.nanoTime();
  private long takerCommit;

  /**
   * @param cluster name of this one
   * @param deletions null for a peer that cannot take any
   * @param choice what is passed on; it may change
   * @param lookMillis pause between two looks at the catalogue
   */
  public PeerPush(
      LocalCommits commits,
      String cluster,
      PeerTracker book,
      Way way,
      @Nullable DeletionPush deletions,
      EditPush edits,
      Supplier<Choice> choice,
      long lookMillis) {
    this.commits = commits;
    this.cluster = cluster;
    this.book = book;
    this.peer = new CheckpointIdentity(commits, book, "push-to/" + book.cluster());
    this.way = way;
    this.deletions = deletions;
    this.edits = edits;
    this.choice = choice;
    this.passing = passing(choice.get());
    this.loop = new ReplicationLoop(book.cluster(), "push", lookMillis, this::round);
  }

  private Passing passing(Choice now) {
    return new Passing(
        now, new ReplicationCheckpoint(commits, "push/" + book.cluster(), ChoiceId.of(now)));
  }

  public void start() {
    loop.start();
  }

  /** Identity of the cluster that {@link #state} is of; empty: not known. For any thread. */
  public String taker() {
    return peer.noted();
  }

  /** Days with deletions or edits that the peer has not applied; for any thread. */
  public List<DaysPart> gaps() {
    var gaps = new ArrayList<>(edits.gaps(passing.choice));
    if (deletions != null) {
      gaps.addAll(deletions.gaps(commits.now(), passing.choice));
    }
    return DaysPart.covering(gaps);
  }

  /** How far it is; for any thread. */
  public Passed state() {
    CatalogueState now = commits.now();
    long reached = passing.log.reached(now, now.commit(), commits.leads());
    long commit = peer.isAnother(reached > 0) ? 0 : reached;
    String trouble = loop.trouble().isEmpty() && commits.leads() ? way.owed() : loop.trouble();
    return new Passed(
        commit,
        now.commit() - commit,
        rows.get(),
        news.get(),
        trouble.isEmpty() ? edits.trouble(passing.choice) : trouble);
  }

  /** Passes on everything that was committed until now. */
  private void round() throws InterruptedException {
    if (!commits.leads()) {
      return;
    }
    Choice chosen = choice.get();
    if (!chosen.equals(passing.choice)) {
      passing = passing(chosen);
      resetCursors();
    }
    ReplicationCheckpoint log = passing.log;
    if (book.trouble().isEmpty()) { // what else there is need not wait after a failure
      way.tellPolicies();
    }
    count(way.again());
    CatalogueState state = commits.now();
    PassCursor at = log.current(state, state.commit());
    if (at.takerCommit() != takerCommit) { // another node may have noted it just now
      takerCommit = at.takerCommit();
      toldNanos = System.nanoTime();
    }
    if (!at.isBegun()) {
      peer.await();
    }
    if (peer.isAnother(at.isBegun()) || hasLostRows(at)) {
      at = anew();
    }
    peer.note(); // only now: the cursor is of this one
    if (deletions != null) {
      deletions.push(state, chosen);
    }
    edits.push(state, chosen);
    if (edits.needsRestart(chosen)) {
      LOG.info(
          "peer {}: pushing everything again, for the rows that were withheld", book.cluster());
      at = PassCursor.start(ChoiceId.of(chosen));
      log.move(at, true);
      edits.restarted();
    }
    if (at.isBetweenRounds()) {
      if (at.commit() == state.commit()) {
        if (way.owed().isEmpty()) {
          log.catchUp();
        }
        return;
      }
      at = at.begin(state.commit());
    }
    boolean any = false;
    Future<Receipt> sent = null;
    try (var round =
        new ReplicationRoundReader(commits, chosen, cluster, book.cluster(), at, ahead)) {
      for (ReplicationRoundReader.Part part = round.next(); part != null; part = round.next()) {
        AnswerBatch batch = part.rows();
        if (batch != null) { // read while those before are on their way
          AnswerBatch permitted = edits.permitted(batch);
          if (permitted != null) {
            acknowledged(sent);
            sent = way.send(permitted);
          }
        } else if (sent != null) {
          long told = acknowledged(sent);
          sent = null;
          any = true;
          if (told < at.takerCommit()) {
            anew();
            return;
          }
          at = at.passed(part.epochDay(), told);
          move(at, false);
        }
      }
    }
    move(at.ended(), any);
  }

  private void move(PassCursor to, boolean atOnce) {
    ReplicationCheckpoint log = passing.log;
    if (!way.owed().isEmpty()) {
      log.hold(to);
    } else if (atOnce) {
      log.move(to, true);
    } else {
      log.move(to);
    }
  }

  /** Waits for what was sent; gives the peer's last commit. */
  private long acknowledged(@Nullable Future<Receipt> sent) throws InterruptedException {
    if (sent == null) {
      return 0;
    }
    Receipt receipt = SingleResponseCalls.await(sent);
    toldNanos = System.nanoTime();
    count(receipt);
    return receipt.commit();
  }

  private void count(Receipt receipt) {
    rows.addAndGet(receipt.rows());
    news.addAndGet(receipt.news());
  }

  /** Whether the peer has fewer commits than it told of, as after a restore. */
  private boolean hasLostRows(PassCursor at) {
    var view = book.view();
    return view.digest() != null
        && view.confirmedNanos() - toldNanos > LATE_NANOS
        && view.version() < at.takerCommit();
  }

  private PassCursor anew() {
    LOG.warn(
        "peer {} may have lost commits since the last push: pushing everything again",
        book.cluster());
    PassCursor start = PassCursor.start(ChoiceId.of(passing.choice));
    passing.log.move(start, true);
    way.anew();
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
