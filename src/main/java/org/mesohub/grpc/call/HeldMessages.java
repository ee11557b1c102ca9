package org.mesohub.grpc.call;

import org.mesohub.api.ApiException;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Charges the complete messages of one call to its caller, until the call ends. A stream is read
 * one message at a time, so its largest counts. Thread-safe.
 */
final class HeldMessages {
  /** Within the heap that is set aside for each call. */
  private static final long FREE_BYTES = 32 << 10;

  private final Shares budget;
  private final String caller;
  private long keptBytes;
  private long chargedBytes;
  private boolean closed;

  HeldMessages(Shares budget, String caller) {
    this.budget = budget;
    this.caller = caller;
  }

  /** Charges a serialized message that the call keeps. */
  synchronized void keep(long bytes) {
    keptBytes += bytes;
    holdParsed(0);
  }

  /** Fails as OVERLOADED if other calls hold the memory, as TOO_LARGE if there never is so much. */
  synchronized void holdParsed(long bytes) {
    long more = keptBytes + bytes - chargedBytes;
    if (closed || more <= 0 || keptBytes + bytes <= FREE_BYTES) {
      return;
    }
    // The same budget has the serialized message, whether it is kept or still being received.
    if (bytes + Messages.MESSAGE_BYTES_MAX > budget.mostOfOne()) {
      throw new ApiException(
          ApiException.Reason.TOO_LARGE,
          HeapPlan.MESSAGES.exceededBy("the entries of a message", "send fewer in each message"));
    }
    boolean fitsPool = keptBytes + bytes <= HeapPool.SMALL_BYTES || HeapPool.PROCESS.makeRoom(more);
    if (!fitsPool || !budget.tryTake(caller, more)) {
      throw ApiException.overloaded(
          "other calls hold the memory for messages; send smaller messages or fewer at once, and try again");
    }
    chargedBytes += more;
  }

  synchronized void close() {
    if (chargedBytes > 0) {
      budget.give(caller, chargedBytes);
    }
    chargedBytes = 0;
    closed = true;
  }
}
