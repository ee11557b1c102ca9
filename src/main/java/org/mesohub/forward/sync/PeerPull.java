package org.mesohub.forward.sync;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.forward.FederationSettings.Pull;
import org.mesohub.forward.LocalCommits;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.SharingPolicies;
import org.mesohub.forward.peer.SingleResponseCalls;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.PassCursor;
import org.mesohub.routing.PassCursor.ChoiceId;
import org.mesohub.segment.Tombstone;
import org.mesohub.station.Edit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pull replication: the leader periodically fetches what a peer has committed since the last pull.
 * The cursor is kept in this cluster and advances once the rows are stored here.
 */
public final class PeerPull implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerPull.class);

  private final Vertx vertx;
  private final LocalCommits commits;
  private final String cluster;
  private final PeerTracker book;
  private final CheckpointIdentity peer;
  private final PeerClient client;
  private final ReplicationSink intake;
  private final SharingPolicies policies;
  private final DeletionExchange deletions;
  private final EditExchange edits;

  /** Edits up to this commit of the peer are stored; a new leader starts over. */
  private long editsAfter;

  /** Deletions up to this commit of the peer were applied or declined; a new leader starts over. */
  private long deletionsAfter;

  /** The end of the last round that this node completed; null before the first. */
  private volatile @Nullable Copied mirrored;

  /** {@link PeerTracker#connects} when that round began. */
  private volatile long connectsBefore;

  private final Pull pull;
  private final ReplicationCheckpoint log;
  private final ReplicationLoop loop;
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong news = new AtomicLong();

  /**
   * @param cluster name of this one
   */
  public PeerPull(
      Vertx vertx,
      LocalCommits commits,
      String cluster,
      PeerTracker book,
      PeerClient client,
      ReplicationSink intake,
      SharingPolicies policies,
      DeletionExchange deletions,
      EditExchange edits,
      Pull pull) {
    this.vertx = vertx;
    this.commits = commits;
    this.cluster = cluster;
    this.book = book;
    this.peer = new CheckpointIdentity(commits, book, "pull-from/" + book.cluster());
    this.client = client;
    this.intake = intake;
    this.policies = policies;
    this.pull = pull;
    this.deletions = deletions;
    this.edits = edits;
    this.log =
        new ReplicationCheckpoint(commits, "pull/" + book.cluster(), ChoiceId.of(pull.choice()));
    this.loop = new ReplicationLoop(book.cluster(), "pull", pull.every().toMillis(), this::fetch);
  }

  public void start() {
    loop.start();
  }

  /** How far it is; for any thread. */
  public Passed state() {
    long reached = log.reached(commits.now(), Long.MAX_VALUE, commits.leads());
    long commit = peer.isAnother(reached > 0) ? 0 : reached;
    long behind = Math.max(0, book.view().version() - commit);
    return new Passed(commit, behind, rows.get(), news.get(), loop.trouble());
  }

  private void fetch() throws InterruptedException {
    if (!commits.leads()) {
      mirrored = null;
      deletionsAfter = 0;
      editsAfter = 0;
      return;
    }
    PassCursor at = log.current(commits.now(), Long.MAX_VALUE);
    if (!at.isBegun()) {
      peer.await();
    }
    if (peer.isAnother(at.isBegun())) {
      at = anew();
    }
    peer.note(); // only now: the cursor is of this one
    boolean storesEdits = edits.isSupported();
    if (storesEdits && editsAfter == 0) {
      deletionsAfter = 0; // drops the gaps that stood for edits
    }
    Copied before = mirrored;
    var gaps =
        new ArrayList<DaysPart>(before == null || deletionsAfter == 0 ? List.of() : before.gaps());
    boolean failed = false;
    long connects = book.connects();
    try (var given = new PullStream(vertx, client, request(at, storesEdits))) {
      for (GivenRows part = given.next(); part != null; part = given.next()) {
        switch (part.getPartCase()) {
          case ROUND -> {
            if (part.getRound() < at.round()) {
              anew();
              return;
            }
            at = at.isBetweenRounds() ? at.begin(part.getRound()) : at;
          }
          case POLICIES -> keep(part.getPolicies());
          case DELETION ->
              failed |= !delete(VersionCodec.read(part.getDeletion(), book.cluster()), gaps);
          case ROWS -> store(part.getRows());
          case DAY -> {
            at = at.passed(part.getDay(), 0);
            log.move(at);
          }
          case PART_NOT_SET -> {} // of a later release
        }
      }
    }
    if (!at.isBetweenRounds()) {
      log.move(at.ended(), true);
    }
    deletionsAfter = failed ? 0 : at.round();
    editsAfter = storesEdits ? at.round() : 0;
    mirrored = new Copied(at.round(), pull.choice(), "", DaysPart.covering(gaps));
    connectsBefore = connects;
  }

  /** Applies a deletion or adds its days to the gaps; false if it is to be tried again. */
  private boolean delete(Tombstone deletion, List<DaysPart> gaps) {
    try {
      if (!deletion.isReplicable() || !deletions.take(book.cluster(), List.of(deletion))) {
        gaps.add(DeletionExchange.days(deletion));
      }
      return true;
    } catch (ApiException e) {
      LOG.warn(
          "a deletion of peer {} failed; the next pull retries: {}",
          book.cluster(),
          e.getMessage());
      gaps.add(DeletionExchange.days(deletion));
      return false;
    }
  }

  /** What this cluster is known to have of the peer; null: nothing. For any thread. */
  public @Nullable Copied mirrored() {
    return !commits.leads() || connectsBefore != book.connects() || peer.isAnother(true)
        ? null
        : mirrored;
  }

  private GiveRequest request(PassCursor at, boolean storesEdits) {
    var request =
        GiveRequest.newBuilder()
            .setCluster(cluster)
            .setAfterCommit(at.commit())
            .setDeletionsAfter(deletionsAfter)
            .setAcceptsDeletions(deletions.accepts(book.cluster()))
            .setUpToCommit(at.isBetweenRounds() ? 0 : at.round())
            .setNextDay(at.nextDay())
            .addAllNetworks(pull.choice().networks())
            .setFirstDay(pull.choice().firstDay())
            .setLastDay(pull.choice().lastDay())
            .addAllGiven(policies.given(book.cluster()));
    return (storesEdits ? request.setEditsAfter(editsAfter) : request).build();
  }

  private void keep(PassedPolicies told) {
    policies.keep(book.cluster(), told.getNetworksList(), PassedCodec.sharing(told), null);
  }

  private void store(PassedRows passed) throws InterruptedException {
    if (passed.hasEdits()) {
      List<Edit> received = PeerEditCodec.read(passed.getEdits().getEditsList(), book.cluster());
      if (!edits.take(book.cluster(), received, PassedCodec.sharing(passed))) {
        throw new ApiException(ApiException.Reason.UNAVAILABLE, EditExchange.tooOld(cluster));
      }
      return;
    }
    Taken taken =
        SingleResponseCalls.await(
            intake.take(
                book.cluster(), PassedCodec.read(passed), PassedCodec.sharing(passed), null));
    rows.addAndGet(taken.stored() + taken.unchanged() + taken.corrected());
    news.addAndGet(taken.stored() + taken.corrected());
  }

  private PassCursor anew() {
    LOG.warn(
        "peer {} may have lost commits, changed its policies or released withheld rows since the last pull: pulling everything again",
        book.cluster());
    PassCursor start = PassCursor.start(ChoiceId.of(pull.choice()));
    mirrored = null;
    deletionsAfter = 0;
    editsAfter = 0;
    log.move(start, true);
    return start;
  }

  @Override
  public void close() {
    loop.close();
  }
}
