package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import org.mesohub.api.routing.About;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.storage.catalog.Registers;

/**
 * Records which incarnation of a peer a replication cursor refers to. A cluster restored from a
 * backup has its predecessor's name but lacks its later commits. Thread-safe.
 *
 * @param register the name of the register that stores the peer's identity
 */
record CheckpointIdentity(LocalCommits commits, PeerTracker tracker, String register) {
  /** How long to wait for a peer to announce its identity; legacy peers never do. */
  private static final long IDENTITY_TIMEOUT_MS = 3_000;

  private static final long POLL_MS = 50;

  /** Waits until an identity is known or the timeout elapses; call it before the first round. */
  void await() throws InterruptedException {
    if (tracker.peer().dial() == Dial.CONTRACT) {
      return;
    }
    for (long waited = 0;
        stored().isEmpty() && announced().isEmpty() && waited < IDENTITY_TIMEOUT_MS; ) {
      Thread.sleep(POLL_MS);
      waited += POLL_MS;
    }
  }

  /**
   * Whether replication must restart: the peer's identity differs from the stored one, or rows were
   * replicated before any identity was known.
   *
   * @param isBegun whether any rows may have been replicated
   */
  boolean hasChanged(boolean isBegun) {
    String stored = stored();
    String announced = announced();
    return !announced.isEmpty() && !announced.equals(stored) && (isBegun || !stored.isEmpty());
  }

  /** Whether the peer announces another identity than that from which rows were replicated. */
  boolean isReplaced() {
    return hasChanged(false);
  }

  /** Stores the identity that the peer currently announces, if any. Blocks. */
  void save() {
    Registers before = commits.now().registers();
    String announced = announced();
    if (!announced.isEmpty() && !announced.equals(stored())) {
      commits.set(before.change(register, ByteString.copyFromUtf8(announced)));
    }
  }

  /** The identity of the incarnation to which the cursor refers; empty if unknown. */
  String stored() {
    Registers.Value stored = commits.now().registers().get(register);
    return stored == null ? "" : stored.bytes().toStringUtf8();
  }

  private String announced() {
    About about = tracker.about();
    return about == null ? "" : about.identity();
  }
}
