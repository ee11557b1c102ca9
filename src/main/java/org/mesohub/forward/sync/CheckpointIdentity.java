package org.mesohub.forward.sync;

import com.google.protobuf.ByteString;
import org.mesohub.catalog.Registers;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.LocalCommits;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.routing.About;

/**
 * Records which incarnation of a peer a replication cursor refers to. A cluster restored from a
 * backup has its predecessor's name but continues from an earlier commit. Thread-safe.
 *
 * @param register where its identity is noted
 */
record CheckpointIdentity(LocalCommits commits, PeerTracker book, String register) {
  /** A peer may take this long to say who it is; clusters of the 2018 contract never do. */
  private static final long UNNAMED_MS = 3_000;

  private static final long LOOK_MS = 50;

  /** Waits until the peer has said who it is, or long enough; before the first rows go. */
  void await() throws InterruptedException {
    if (book.peer().dial() == Dial.CONTRACT) {
      return;
    }
    for (long waited = 0; noted().isEmpty() && now().isEmpty() && waited < UNNAMED_MS; ) {
      Thread.sleep(LOOK_MS);
      waited += LOOK_MS;
    }
  }

  /**
   * Whether the peer is another one now, so that everything has to go anew, or may be, as it had
   * not said who it was when rows went.
   *
   * @param isBegun whether any went
   */
  boolean isAnother(boolean isBegun) {
    String noted = noted();
    String now = now();
    return !now.isEmpty() && !now.equals(noted) && (isBegun || !noted.isEmpty());
  }

  /** Notes who it is now, as far as it says; blocks. */
  void note() {
    Registers.Value before = commits.now().registers().get(register);
    String now = now();
    if (!now.isEmpty() && !now.equals(noted())) {
      commits.set(register, before == null ? 0 : before.version(), ByteString.copyFromUtf8(now));
    }
  }

  /** Identity of the one that the cursor is of; empty: not known. */
  String noted() {
    Registers.Value noted = commits.now().registers().get(register);
    return noted == null ? "" : noted.bytes().toStringUtf8();
  }

  private String now() {
    About about = book.about();
    return about == null ? "" : about.identity();
  }
}
