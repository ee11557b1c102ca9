package org.mesohub.node.coordination;

import java.util.OptionalInt;

/** How many more members can fail while all data stays readable and writable, and why no more. */
record FailureTolerance(int failures, String reason) {
  /**
   * @param available the voters that follow the leader and can store chunks
   * @param replicas a lower bound of every chunk's replicas on those; empty if unknown
   */
  static FailureTolerance of(int voters, int available, OptionalInt replicas) {
    int majority = voters / 2 + 1;
    int spare = available - majority;
    if (spare > 0 && replicas.isEmpty()) {
      return new FailureTolerance(0, "the leader has not confirmed the chunks' replicas yet");
    }
    if (spare > 0 && replicas.getAsInt() <= spare) {
      return new FailureTolerance(
          Math.max(0, replicas.getAsInt() - 1),
          "guaranteed replicas of a chunk: %d; wait for repair, or raise cluster.replication, since a put waits for a majority of them"
              .formatted(replicas.getAsInt()));
    }
    return new FailureTolerance(
        Math.max(0, spare),
        "%d of %d voters available, %d needed".formatted(available, voters, majority)
            + (voters == 2 ? "; warning: two members stop when either fails, so add a third" : ""));
  }

  /** Limits this by the number of available voters that clients can reach. */
  FailureTolerance withContacts(int contacts) {
    return failures == 0 || contacts > failures
        ? this
        : new FailureTolerance(
            Math.max(0, contacts - 1), "available voters that clients can reach: " + contacts);
  }
}
