package org.mesohub.grpc.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Digest;
import org.mesohub.proto.v1.DigestPiece;

/**
 * Tracks which digests a subscribing cluster has been sent and which are pending. Digests go one at
 * a time, in small fragments; one that has only grown goes as a delta. Confined to one context.
 */
public final class DigestBacklog {
  /** Small enough that a slow link delivers a fragment within the peer's heartbeat timeout. */
  static final int PIECE_BYTES = 16 << 10;

  /** Most bytes that one bit takes in a delta. */
  private static final int DELTA_BYTES_PER_BIT = 4;

  /**
   * Identifies a digest.
   *
   * @param beyond whether it is the digest that the subscriber may forward to third parties, rather
   *     than the one for its own use
   */
  public record Subject(String cluster, boolean beyond) {}

  /** A digest that is being sent in fragments. */
  private static final class Transfer {
    final Subject subject;
    final Digest digest;
    final ByteString bytes;
    int offset;

    Transfer(Subject subject, Digest digest, ByteString bytes) {
      this.subject = subject;
      this.digest = digest;
      this.bytes = bytes;
    }

    DigestPiece next() {
      int end = Math.min(offset + PIECE_BYTES, bytes.size());
      DigestPiece piece =
          DigestPiece.newBuilder()
              .setCluster(subject.cluster())
              .setBeyond(subject.beyond())
              .setOffset(offset)
              .setSize(bytes.size())
              .setData(bytes.substring(offset, end))
              .build();
      offset = end;
      return piece;
    }
  }

  private final Map<Subject, Digest> sent = new HashMap<>();
  private final Set<Subject> pending = new LinkedHashSet<>();

  /** The checksums of the digests that the subscriber has from an earlier call. */
  private Map<Subject, Integer> resumedChecksums;

  private Map<Subject, Digest> current = Map.of();
  private @Nullable Transfer inFlight;

  public DigestBacklog(Map<Subject, Integer> resumedChecksums) {
    this.resumedChecksums = resumedChecksums;
  }

  /**
   * Replaces the current digests, queues the changed ones and drops the subjects that are absent.
   */
  public void update(Map<Subject, Digest> digests) {
    current = digests;
    resumedChecksums.forEach((subject, sum) -> {
      Digest digest = digests.get(subject);
      if (digest != null && digest.sum() == sum) {
        sent.put(subject, digest);
      }
    });
    resumedChecksums = Map.of();
    sent.keySet().retainAll(digests.keySet());
    pending.retainAll(digests.keySet());
    digests.keySet().stream().filter(this::isStale).forEach(pending::add);
    if (inFlight != null && !digests.containsKey(inFlight.subject)) {
      inFlight = null;
    }
  }

  /** Whether the subscriber's digest of a subject is outdated or missing. */
  @SuppressWarnings("ReferenceEquality") // an unchanged filter is the same instance
  public boolean isStale(Subject subject) {
    Digest latest = current.get(subject);
    Digest lastSent = sent.get(subject);
    return latest != null && (lastSent == null || lastSent.filter() != latest.filter());
  }

  /** Queues all digests, so that the subscriber verifies the unchanged ones by checksum. */
  public void scheduleVerification() {
    pending.addAll(current.keySet());
  }

  /** Returns the next fragment; null if nothing is pending. */
  public @Nullable DigestPiece next() {
    Transfer transfer = inFlight;
    if (transfer == null) {
      var subjects = pending.iterator();
      if (!subjects.hasNext()) {
        return null;
      }
      Subject subject = subjects.next();
      subjects.remove();
      transfer = begin(subject);
    }
    DigestPiece piece = transfer.next();
    if (transfer.offset < transfer.bytes.size()) {
      inFlight = transfer;
    } else {
      inFlight = null;
      sent.put(transfer.subject, transfer.digest);
      if (isStale(transfer.subject)) {
        pending.add(transfer.subject);
      }
    }
    return piece;
  }

  private Transfer begin(Subject subject) {
    Digest digest = current.get(subject);
    if (digest == null) {
      throw new IllegalStateException("no digest for " + subject);
    }
    Digest before = sent.get(subject);
    ByteString delta = before == null ? null : encodeDelta(before, digest);
    return new Transfer(subject, digest, delta == null ? encodeFull(digest) : delta);
  }

  /**
   * Encodes the additions to a digest; null if they may exceed the full filter's size, or anything
   * was removed.
   */
  private static @Nullable ByteString encodeDelta(Digest before, Digest digest) {
    int[] bits = digest.filter().since(before.filter());
    if (bits == null
        || DELTA_BYTES_PER_BIT * bits.length > digest.filter().bits() / Byte.SIZE
        || !digest.networks().containsAll(before.networks())) {
      return null;
    }
    var networks = new TreeSet<>(digest.networks());
    networks.removeAll(before.networks());
    var message = head(digest).setAdded(true).addAllNetworks(networks);
    int last = 0;
    for (int bit : bits) {
      message.addAddedBits(bit - last);
      last = bit;
    }
    if (bits.length == 0) { // an empty delta serves to verify the checksum
      message.setSum(digest.sum());
    }
    return message.build().toByteString();
  }

  /**
   * Encodes a full digest without copying its filter, since a hub may send it to many subscribers
   * at once.
   */
  private static ByteString encodeFull(Digest digest) {
    byte[] words = digest.filter().words();
    ByteString head =
        head(digest)
            .addAllNetworks(digest.networks())
            .setBits(digest.filter().bits())
            .setHashes(digest.filter().hashes())
            .setSum(digest.sum())
            .build()
            .toByteString();
    ByteString.Output field = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(field);
    try {
      out.writeTag(
          org.mesohub.proto.v1.Digest.FILTER_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      out.writeUInt32NoTag(words.length);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return head.concat(field.toByteString()).concat(UnsafeByteOperations.unsafeWrap(words));
  }

  /** The fields that a full digest and a delta have in common. */
  private static org.mesohub.proto.v1.Digest.Builder head(Digest digest) {
    return org.mesohub.proto.v1.Digest.newBuilder()
        .setGeneration(digest.generation())
        .setVersion(digest.version())
        .setCompleteToUs(digest.completeToMicros())
        .setFirstDay(digest.firstDay())
        .setLastDay(digest.lastDay())
        .setObjects(digest.objects());
  }
}
