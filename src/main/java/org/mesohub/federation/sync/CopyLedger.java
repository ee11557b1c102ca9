package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.QualifiedName;
import org.mesohub.proto.internal.v1.CopyRecord;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records when the copy of each peer's rows was last complete, in registers that followers and a
 * restarted node read too. A register may lag, which only overstates the age. One thread at a time
 * updates it; any may read.
 */
public final class CopyLedger {
  private static final Logger LOG = LoggerFactory.getLogger(CopyLedger.class);
  public static final String PREFIX = "copy/";
  private static final long SAVE_INTERVAL_MICROS = 600_000_000;
  private static final int SAMPLES_MAX = 1_000;

  private final LocalCommits commits;
  private final Map<PeerTracker, Progress> progress = new HashMap<>();

  private static final class Progress {
    /** By version of the peer, when that was last known to be its newest, in microseconds. */
    final TreeMap<Long, Long> samples = new TreeMap<>();

    long connects;
    @Nullable CopyRecord latest;
  }

  public CopyLedger(LocalCommits commits) {
    this.commits = commits;
  }

  /** The record of a peer; an empty one before its copy was first complete. */
  public static CopyRecord of(CatalogueState state, String peer) {
    Registers.Value value = state.registers().get(PREFIX + peer);
    try {
      return CopyRecord.parseFrom(value == null ? ByteString.EMPTY : value.bytes());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register " + PREFIX + peer + " is damaged", e);
    }
  }

  /** When the copy last had all that a request needs of a peer; 0 if it does not cover it. */
  public static long completeMicros(
      CatalogueState state, PeerTracker tracker, Wanted wanted, SortedSet<String> unneeded) {
    String peer = tracker.cluster();
    CopyRecord copy = of(state, peer);
    Choice asked =
        new Choice(
            Objects.requireNonNullElse(wanted.networks(), new TreeSet<>()),
            unneeded,
            wanted.firstDay(),
            wanted.lastDay());
    Choice needed = asked.within(copy.getCopiedList());
    boolean covers =
        needed != null
            && copy.getUncopiedList().stream().noneMatch(asked::has)
            // The record of a stopped copy lacks the networks that were shared later.
            && tracker.remembered().networks().stream()
                .filter(network -> asked.has(network) && QualifiedName.owner(network).equals(peer))
                .allMatch(copy.getCopiedList()::contains)
            && copy.getGapsList().stream()
                .noneMatch(gap ->
                    gap.getFirstDay() <= wanted.lastDay() && wanted.firstDay() <= gap.getLastDay())
            && SharedRows.recordedExpiry(state) < Math.max(wanted.firstDay(), copy.getFirstDay())
            && DeletionExchange.outgoing(state.tombstones(), peer, needed)
                .allMatch(deletion -> deletion.commit() <= copy.getBegunCommit());
    return covers ? copy.getCompleteUs() : 0;
  }

  /** Samples the progress of push and pull. Blocks. */
  public void update(List<PeerTracker> peers) {
    if (!commits.leads()) {
      progress.clear();
      return;
    }
    progress.keySet().retainAll(peers);
    Set<String> direct = peers.stream().map(PeerTracker::cluster).collect(Collectors.toSet());
    for (PeerTracker peer : peers) {
      Progress known = progress.computeIfAbsent(peer, added -> new Progress());
      sample(peer, direct, known);
      if (known.latest != null) {
        save(peer, known.latest);
      }
    }
  }

  private void sample(PeerTracker peer, Set<String> direct, Progress known) {
    if (known.connects != peer.connects()) {
      known.connects = peer.connects();
      known.samples.clear(); // a restored peer reuses versions
    }
    PeerView view = peer.view().without(direct);
    Digest digest = view.digest();
    if (digest == null
        || digest.version() < view.version()
        || view.digests().size() <= view.behind().size()) {
      return;
    }
    if (peer.isStreaming()) {
      known.samples.put(
          view.version(),
          System.currentTimeMillis() * 1_000 - (System.nanoTime() - view.confirmedNanos()) / 1_000);
    }
    if (known.samples.size() > SAMPLES_MAX) {
      known.samples.pollFirstEntry();
    }
    long begun = PartnerCopies.begunCommit(commits.now(), peer.cluster());
    Copied mirror = peer.mirrored(0);
    Map.Entry<Long, Long> reached =
        mirror == null ? null : known.samples.floorEntry(mirror.commit());
    if (mirror != null && reached != null) {
      CopyRecord.Builder copy = describe(mirror, digest);
      view.behind().stream()
          .flatMap(other -> other.view().digests().stream())
          .forEach(other -> copy.addAllUncopied(other.networks()));
      known.latest = copy.setCompleteUs(reached.getValue()).setBegunCommit(begun).build();
    }
  }

  private static CopyRecord.Builder describe(Copied mirror, Digest digest) {
    Choice choice = mirror.choice();
    var copy =
        CopyRecord.newBuilder()
            .setFirstDay(digest.firstDay())
            .addAllGaps(FederationCodec.write(mirror).getGapsList());
    for (String network : digest.networks()) {
      if (choice.has(network)) {
        copy.addCopied(network);
      } else if (!network.equals(Digest.OBJECTS)) {
        copy.addUncopied(network);
      }
    }
    if (digest.firstDay() < choice.firstDay()) {
      copy.addGapsBuilder().setFirstDay(Integer.MIN_VALUE).setLastDay(choice.firstDay() - 1);
    }
    if (choice.lastDay() < Integer.MAX_VALUE) {
      copy.addGapsBuilder().setFirstDay(choice.lastDay() + 1).setLastDay(Integer.MAX_VALUE);
    }
    return copy;
  }

  /**
   * A newer time alone is saved when the peer goes down, and otherwise rarely, because it causes a
   * checkpoint.
   */
  private void save(PeerTracker peer, CopyRecord latest) {
    CatalogueState state = commits.now();
    CopyRecord stored = of(state, peer.cluster());
    var next = latest.toBuilder().putAllEndedUs(stored.getEndedUsMap());
    stored.getCopiedList().forEach(network -> next.putEndedUs(network, stored.getCompleteUs()));
    latest.getCopiedList().forEach(next::removeEndedUs);
    long lagMicros = latest.getCompleteUs() - stored.getCompleteUs();
    if (lagMicros > (peer.mirrored(0) == null ? 0 : SAVE_INTERVAL_MICROS)
        || !next.clone().setCompleteUs(stored.getCompleteUs()).build().equals(stored)) {
      commits.set(state.registers().change(PREFIX + peer.cluster(), next.build().toByteString()));
      if (!Set.copyOf(stored.getCopiedList()).containsAll(latest.getCopiedList())
          || latest.getBegunCommit() != stored.getBegunCommit()) {
        LOG.info(
            "peer {}: the copy is complete; networks: {}", peer.cluster(), latest.getCopiedCount());
      }
    }
  }
}
