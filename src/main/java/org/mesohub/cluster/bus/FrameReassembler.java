package org.mesohub.cluster.bus;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the fragments of one peer's messages. Only the newest message is buffered, because a
 * peer sends one large message at a time and abandons the previous one first. Fragments may arrive
 * twice and in any order. Not thread-safe.
 */
final class FrameReassembler {
  private long bootId;
  private long requestId = -1;
  private @Nullable Frame[] fragments = {};
  private int missing;

  /** Adds a fragment; returns the message when its last missing fragment arrives. */
  Optional<byte[]> add(Frame frame) {
    if (frame.fragments() == 1) {
      return Optional.of(frame.payload().getBytes());
    }
    if (frame.bootId() != bootId || frame.requestId() > requestId) {
      bootId = frame.bootId();
      requestId = frame.requestId();
      fragments = new Frame[frame.fragments()];
      missing = fragments.length;
    }
    if (frame.requestId() != requestId
        || frame.fragments() != fragments.length
        || fragments[frame.fragment()] != null) {
      return Optional.empty();
    }
    fragments[frame.fragment()] = frame;
    missing--;
    return missing > 0 ? Optional.empty() : Optional.of(join());
  }

  private byte[] join() {
    byte[] message = new byte[Arrays.stream(fragments).mapToInt(FrameReassembler::length).sum()];
    int offset = 0;
    for (Frame fragment : fragments) {
      if (fragment != null) {
        fragment.payload().getBytes(message, offset);
        offset += fragment.payload().length();
      }
    }
    Arrays.fill(fragments, fragments[0]); // non-null slots still detect duplicates
    return message;
  }

  private static int length(@Nullable Frame fragment) {
    return fragment == null ? 0 : fragment.payload().length();
  }
}
