package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.Digest;
import org.mesohub.grpc.wire.DigestBacklog.Subject;
import org.mesohub.proto.v1.DigestPiece;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.KnownDigest;

/**
 * The digests received from a peer, over one call or several: its own and those of the clusters
 * behind it. Malformed input fails as INVALID. Confined to one context.
 */
public final class HeardDigests {
  /** Largest encoded digest, which fits a filter of 14 million network-days. */
  private static final int DIGEST_BYTES_MAX = 16 << 20;

  /** Most digest bytes retained per peer; a cluster whose digest does not fit is always queried. */
  private static final long BYTES_MAX = DayFilter.BITS_MAX / Byte.SIZE;

  private static final int NETWORK_BYTES = 64;

  private final String peer;
  private final Map<Subject, Digest> digests = new HashMap<>();

  /** The subjects whose digests were dropped for exceeding {@link #BYTES_MAX}. */
  private final Set<Subject> dropped = new HashSet<>();

  private @Nullable Subject partialSubject;
  private ByteString partialBytes = ByteString.EMPTY;

  /**
   * @param peer name of the sending cluster
   */
  public HeardDigests(String peer) {
    this.peer = peer;
  }

  /** Returns the checksums of the digests held, which the peer need not send again. */
  public List<KnownDigest> known() {
    var known = new ArrayList<KnownDigest>();
    digests.forEach((subject, digest) ->
        known.add(
            KnownDigest.newBuilder()
                .setCluster(subject.cluster())
                .setBeyond(subject.beyond())
                .setSum(digest.sum())
                .build()));
    return known;
  }

  /** Appends a fragment of a digest, and applies the digest once it is complete. */
  public void take(DigestPiece piece) {
    var subject = new Subject(piece.getCluster(), piece.getBeyond());
    if (piece.getOffset() == 0) {
      partialSubject = subject;
      partialBytes = ByteString.EMPTY;
    }
    if (!subject.equals(partialSubject)
        || piece.getOffset() != partialBytes.size()
        || piece.getSize() > DIGEST_BYTES_MAX
        || piece.getData().size() > piece.getSize() - partialBytes.size()) {
      throw invalid(
          "piece: %d bytes at %d of %d, after %d"
              .formatted(
                  piece.getData().size(), piece.getOffset(), piece.getSize(), partialBytes.size()));
    }
    partialBytes = partialBytes.concat(piece.getData());
    if (partialBytes.size() == piece.getSize()) {
      ByteString complete = partialBytes;
      partialSubject = null;
      partialBytes = ByteString.EMPTY;
      take(subject, complete);
    }
  }

  private void take(Subject subject, ByteString bytes) {
    org.mesohub.proto.v1.Digest message;
    try {
      message = org.mesohub.proto.v1.Digest.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw invalid("piece: a digest that cannot be read: " + e.getMessage());
    }
    if (!message.getAdded()) {
      store(subject, FederationCodec.read(subject.cluster(), message));
    } else if (!dropped.contains(subject)) {
      Digest before = digests.get(subject);
      if (before == null) {
        throw invalid("digest.added: no base digest was received for " + subject.cluster());
      }
      store(subject, applyDelta(before, message));
    }
    Digest current = digests.get(subject);
    if (current != null && message.getSum() != 0 && message.getSum() != current.sum()) {
      digests.remove(subject);
      throw invalid("digest.sum: checksum mismatch for " + subject.cluster());
    }
  }

  private static Digest applyDelta(Digest before, org.mesohub.proto.v1.Digest added) {
    var networks = new TreeSet<>(before.networks());
    networks.addAll(added.getNetworksList());
    if (networks.size() > FederationCodec.NETWORKS_MAX) {
      throw invalid("digest.networks: more than " + FederationCodec.NETWORKS_MAX);
    }
    var bits = new int[added.getAddedBitsCount()];
    int last = 0;
    for (int i = 0; i < bits.length; i++) {
      last += added.getAddedBits(i);
      bits[i] = last;
    }
    boolean same =
        bits.length == 0
            && networks.size() == before.networks().size()
            && added.getObjects() == before.objects()
            && added.getFirstDay() == before.firstDay()
            && added.getLastDay() == before.lastDay();
    try {
      return new Digest(
          before.cluster(),
          added.getGeneration(),
          added.getVersion(),
          added.getCompleteToUs(),
          added.getFirstDay(),
          added.getLastDay(),
          Collections.unmodifiableSortedSet(networks),
          same ? before.filter() : before.filter().with(bits), // a new instance is resent
          added.getObjects());
    } catch (IllegalArgumentException e) {
      throw invalid("digest.added_bits: " + e.getMessage());
    }
  }

  private void store(Subject subject, Digest received) {
    Digest before = digests.remove(subject);
    // Reuse an unchanged filter: a new instance would be sent to subscribers as a change.
    Digest digest =
        before != null && before.sum() == received.sum()
            ? received.with(before.filter())
            : received;
    long bytes = bytes(digest);
    for (Digest other : digests.values()) {
      bytes += bytes(other);
    }
    if (bytes <= BYTES_MAX) {
      digests.put(subject, digest);
      dropped.remove(subject);
    } else {
      dropped.add(subject);
    }
    if (digests.size() + dropped.size() > 2 * FederationCodec.REACHABLE_MAX) {
      throw invalid("piece: digests of too many clusters");
    }
  }

  private static long bytes(Digest digest) {
    return digest.filter().bits() / Byte.SIZE + (long) NETWORK_BYTES * digest.networks().size();
  }

  /**
   * Applies a heartbeat.
   *
   * @return the peer's current state; a digest older than the version reported with it is stale
   */
  public Told take(DigestUpdate heartbeat) {
    var own = new Subject(peer, false);
    var beyond = new Subject(peer, true);
    boolean restricted = heartbeat.getLessBeyond();

    List<Reachable> others = FederationCodec.reachable(heartbeat.getReachableList());
    var subjects = new HashSet<Subject>();
    subjects.add(own);
    if (restricted) {
      subjects.add(beyond);
    }
    for (Reachable other : others) {
      subjects.add(new Subject(other.cluster(), false));
    }
    digests.keySet().retainAll(subjects);
    dropped.retainAll(subjects);
    var reachable = new ArrayList<Reachable>();
    for (int i = 0; i < others.size(); i++) {
      Reachable other = others.get(i);
      var subject = new Subject(other.cluster(), false);
      reachable.add(
          new Reachable(
              other.cluster(),
              other.hops(),
              other.version(),
              other.ageMillis(),
              atVersion(subject, other.version(), heartbeat.getReachable(i).getLate()),
              other.about()));
    }
    return new Told(
        heartbeat.getVersion(),
        Math.max(0, heartbeat.getAgeMs()),
        atVersion(own, heartbeat.getVersion(), heartbeat.getLate()),
        restricted ? atVersion(beyond, heartbeat.getVersion(), heartbeat.getBeyondLate()) : null,
        reachable,
        heartbeat.hasCopied() ? FederationCodec.read(heartbeat.getCopied()) : null);
  }

  /**
   * Returns a digest at the reported version, or null if unknown. A stale digest always gets a
   * lower version, since version numbers may restart.
   */
  private @Nullable Digest atVersion(Subject subject, long version, boolean stale) {
    Digest digest = digests.get(subject);
    if (digest == null) {
      return null;
    }
    return digest.at(stale ? Math.min(digest.version(), version - 1) : version);
  }
}
