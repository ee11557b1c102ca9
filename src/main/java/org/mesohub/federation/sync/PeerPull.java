package org.mesohub.federation.sync;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.PassCursor.ChoiceId;
import org.mesohub.federation.FederationSettings.Pull;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.ReplicationLoop;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pull replication: the leader periodically fetches what a peer has committed since the last pull.
 * The cursor is stored in this cluster and advances once the rows are stored here.
 *
 * <p>A Bloom filter cannot replace the cursor: it shows neither late rows nor corrections.
 */
public final class PeerPull implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerPull.class);

  private final Vertx vertx;
  private final LocalCommits commits;
  private final String cluster;
  private final PeerTracker tracker;
  private final CheckpointIdentity identity;
  private final PeerClient client;
  private final ReplicationSink sink;
  private final SharingPolicies policies;
  private final DeletionExchange deletions;
  private final EditExchange edits;

  /** Edits up to this commit of the peer are stored; a new leader starts over. */
  private long editsAfter;

  /** Deletions up to this commit of the peer were applied or declined; a new leader starts over. */
  private long deletionsAfter;

  /** The end of the last round that this node completed; null before the first. */
  private volatile @Nullable Copied mirrored;

  /** {@link PeerTracker#connects} at the start of the last completed round. */
  private volatile long connectsBefore;

  /** What the peer had announced at the start of the last completed round. */
  private volatile List<AnnouncedNetwork> announcedBefore = List.of();

  /** The networks whose private parts the last completed round offered to keep unread. */
  private Set<String> keptBefore = Set.of();

  private final PartnerCopies copies;
  private final CopyGuards guards;

  /** The filter of the checkpoint. That of a partner changes with its grants. */
  private Choice choice;

  private volatile ReplicationCheckpoint checkpoint;
  private final ReplicationLoop loop;
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong newRows = new AtomicLong();

  public PeerPull(
      Vertx vertx,
      LocalCommits commits,
      String cluster,
      PeerTracker tracker,
      PeerClient client,
      ReplicationSink sink,
      SharingPolicies policies,
      DeletionExchange deletions,
      EditExchange edits,
      PartnerCopies copies,
      CopyGuards guards,
      Pull pull) {
    this.vertx = vertx;
    this.commits = commits;
    this.cluster = cluster;
    this.tracker = tracker;
    this.identity =
        new CheckpointIdentity(commits, tracker, SharedRows.PULLED_FROM + tracker.cluster());
    this.client = client;
    this.sink = sink;
    this.policies = policies;
    this.copies = copies;
    this.guards = guards;
    this.choice = pull.choice();
    this.deletions = deletions;
    this.edits = edits;
    this.checkpoint =
        new ReplicationCheckpoint(commits, "pull/" + tracker.cluster(), ChoiceId.of(pull.choice()));
    this.loop =
        new ReplicationLoop(tracker.cluster(), "pull", pull.every().toMillis(), this::fetch);
  }

  public void start() {
    loop.start();
  }

  /** The progress, lag and last error; null while nothing is pulled. Callable from any thread. */
  public @Nullable Passed state() {
    if (copies.choice(tracker) == null) {
      return null;
    }
    long reached = checkpoint.reached(commits.now(), Long.MAX_VALUE, commits.leads());
    long commit = identity.hasChanged(reached > 0) ? 0 : reached;
    About about = tracker.about();
    // A restore restarts the pull, and no round ends before its commit.
    long skipped = commit == 0 && about != null ? about.skippedCommits() : 0;
    long lag = Math.max(0, tracker.view().version() - commit - skipped);
    return new Passed(commit, lag, rows.get(), newRows.get(), loop.lastError());
  }

  private void fetch() throws InterruptedException {
    if (isPartner() && commits.leads() && identity.isReplaced()) {
      commits.archiveCopies(tracker.cluster());
      startOverDurably();
      identity.save();
    }
    Choice current = copies.choice(tracker);
    if (current == null && tracker.peer().pull() != null && tracker.view().digest() == null) {
      // A retry comes sooner than the configured interval.
      throw ApiException.unavailable("it has not announced its networks yet");
    }
    if (current != null && !current.equals(choice)) {
      forget();
      choice = current;
      checkpoint =
          new ReplicationCheckpoint(commits, "pull/" + tracker.cluster(), ChoiceId.of(choice));
    }
    if (current == null || !commits.leads()) {
      forget();
      return;
    }
    copies.refill(tracker.cluster(), choice, this::startOverDurably);
    List<AnnouncedNetwork> announced = tracker.announced();
    Set<String> kept = isPartner() ? guards.beforePull(tracker, choice.networks()) : Set.of();
    if (tracker.peer().pull() == null && isCurrent() && kept.equals(keptBefore)) {
      return;
    }
    PassCursor cursor = checkpoint.current(commits.now(), Long.MAX_VALUE);
    if (!cursor.isBegun()) {
      identity.await();
    }
    if (isPartner() && identity.isReplaced()) {
      return; // the next round archives the copy first
    }
    if (identity.hasChanged(cursor.isBegun())) {
      cursor = restart();
    }
    identity.save(); // only after the restart, when the cursor refers to this incarnation
    if (editsAfter == 0) {
      deletionsAfter = 0; // drops the gaps that stood for edits
    }
    Copied before = mirrored;
    var gaps =
        new ArrayList<DaysPart>(before == null || deletionsAfter == 0 ? List.of() : before.gaps());
    boolean failed = false;
    long connects = tracker.connects();
    try (var stream =
        new PullStream<>(vertx, client, FederationServiceGrpcClient.Give, request(cursor, kept))) {
      for (GivenRows sent = stream.next(); sent != null; sent = stream.next()) {
        GivenRows part = isPartner() ? LinkMessages.toLocal(tracker, sent) : sent;
        if (part == null) {
          continue;
        }
        switch (part.getPartCase()) {
          case ROUND -> {
            if (part.getRound() < cursor.round()) {
              restart();
              return;
            }
            cursor = cursor.isBetweenRounds() ? cursor.begin(part.getRound()) : cursor;
          }
          case POLICIES -> storePolicies(part.getPolicies());
          case DELETION ->
              failed |= !delete(VersionCodec.read(part.getDeletion(), tracker.cluster()), gaps);
          case PRESENT_ONLY -> guards.hideSuperseded(tracker.cluster(), part.getPresentOnly());
          case ROWS -> store(part.getRows());
          case DAY -> {
            cursor = cursor.passed(part.getDay(), 0);
            checkpoint.advance(cursor);
          }
          case PART_NOT_SET -> {} // a part that a later release has added
        }
      }
    }
    if (!cursor.isBetweenRounds()) {
      checkpoint.advance(cursor.ended(), true);
    }
    guards.afterPull(announced, kept);
    deletionsAfter = failed ? 0 : cursor.round();
    editsAfter = cursor.round();
    mirrored = new Copied(cursor.round(), choice, "", DaysPart.covering(gaps));
    connectsBefore = connects;
    announcedBefore = announced;
    keptBefore = kept;
  }

  /** Applies a deletion or adds its days to the gaps; false if it is to be tried again. */
  private boolean delete(Tombstone deletion, List<DaysPart> gaps) {
    try {
      if (!deletion.isReplicable() || !deletions.takePulled(tracker.cluster(), deletion)) {
        gaps.add(DeletionExchange.days(deletion));
      }
      return true;
    } catch (ApiException e) {
      LOG.warn(
          "a deletion of peer {} failed; the next pull retries: {}",
          tracker.cluster(),
          e.getMessage());
      gaps.add(DeletionExchange.days(deletion));
      return false;
    }
  }

  /**
   * The peer's rows that are known to be mirrored here, or null. A partner can show more without a
   * commit, so a new announcement needs a new round. Callable from any thread.
   */
  public @Nullable Copied mirrored() {
    return !commits.leads()
            || connectsBefore != tracker.connects()
            || identity.hasChanged(true)
            || (isPartner() && !announcedBefore.equals(tracker.announced()))
        ? null
        : mirrored;
  }

  private GiveRequest request(PassCursor cursor, Set<String> kept) {
    var request =
        GiveRequest.newBuilder()
            .setCluster(cluster)
            .setAfterCommit(cursor.commit())
            .setDeletionsAfter(deletionsAfter)
            .setAcceptsDeletions(
                deletions.accepts(tracker.cluster())
                    || (isPartner()
                        && choice.networks().stream()
                            .noneMatch(network -> QualifiedName.owner(network).isEmpty())))
            .setUpToCommit(cursor.isBetweenRounds() ? 0 : cursor.round())
            .setNextDay(cursor.nextDay())
            .addAllNetworks(toRemote(choice.networks()))
            .setFirstDay(choice.firstDay())
            .setLastDay(choice.lastDay())
            .addAllGiven(toRemote(policies.replicatedNetworks(tracker.cluster())))
            .addAllKeepsUnread(toRemote(kept));
    if (isPartner() && !cursor.isBegun()) {
      var empty = new TreeSet<>(choice.networks());
      commits.now().days().values().forEach(day -> empty.removeAll(day.present()));
      request.addAllWithoutRows(toRemote(empty));
    }
    return request.setEditsAfter(editsAfter).build();
  }

  /** Whether the peer's heartbeats show that a round would bring nothing. */
  private boolean isCurrent() {
    Copied last = mirrored();
    return last != null
        && tracker.isStreaming()
        && last.commit() >= tracker.view().version()
        && deletionsAfter == last.commit()
        && editsAfter == last.commit();
  }

  private boolean isPartner() {
    return tracker.peer().joint() != null;
  }

  private Collection<String> toRemote(Collection<String> networks) {
    return isPartner()
        ? networks.stream().map(tracker.names()::toRemote).filter(Objects::nonNull).toList()
        : networks;
  }

  private VersionBatch toLocal(VersionBatch batch) {
    if (!isPartner()) {
      return batch;
    }
    ObservationBatch sent = batch.rows();
    LinkNames names = tracker.names();
    var stations = new ArrayList<StationKey>();
    for (StationKey station : sent.stations()) {
      StationKey local = names.toLocal(station);
      if (local == null || !choice.has(local.network())) {
        throw ApiException.invalid(
            "it sent rows of network " + station.network() + ", which was not requested");
      }
      stations.add(local);
    }
    return new VersionBatch(
        new ObservationBatch(
            sent.rows(), stations, sent.station(), sent.timeMicros(), sent.columns()),
        batch.origins(),
        batch.origin());
  }

  private void storePolicies(PassedPolicies message) {
    policies.keep(tracker.cluster(), message.getNetworksList(), PassedCodec.sharing(message), null);
  }

  private void store(PassedRows message) throws InterruptedException {
    if (message.hasEdits()) {
      List<Edit> received =
          PeerEditCodec.read(message.getEdits().getEditsList(), tracker.cluster());
      if (!guards.storing(
          received, () -> edits.take(tracker.cluster(), received, PassedCodec.sharing(message)))) {
        throw ApiException.unavailable(EditExchange.tooOld(cluster));
      }
      return;
    }
    Taken result =
        SingleResponseCalls.await(
            sink.take(
                tracker.cluster(),
                toLocal(PassedCodec.read(message)),
                PassedCodec.sharing(message),
                null));
    rows.addAndGet(result.stored() + result.unchanged() + result.corrected());
    newRows.addAndGet(result.stored() + result.corrected());
  }

  private PassCursor restart() {
    LOG.warn(
        "peer {} may have lost commits, changed its policies or released withheld rows since the last pull: pulling everything again",
        tracker.cluster());
    return startOver();
  }

  private PassCursor startOver() {
    PassCursor start = PassCursor.start(ChoiceId.of(choice));
    forget();
    checkpoint.advance(start, true);
    return start;
  }

  private void startOverDurably() {
    checkpoint.current(commits.now(), Long.MAX_VALUE); // loads the version to replace
    startOver();
    if (checkpoint.current(commits.now(), Long.MAX_VALUE).isBegun()) {
      throw ApiException.unavailable("another node has moved its cursor");
    }
  }

  private void forget() {
    mirrored = null;
    deletionsAfter = 0;
    editsAfter = 0;
  }

  @Override
  public void close() {
    loop.close();
  }
}
