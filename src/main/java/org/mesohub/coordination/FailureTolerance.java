package org.mesohub.coordination;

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
          "confirmed replicas of some chunks: %d; wait for their repair, or raise cluster.replication"
              .formatted(replicas.getAsInt()));
    }
    return new FailureTolerance(
        Math.max(0, spare),
        "%d of %d voters available, %d needed".formatted(available, voters, majority)
            + (voters == 2 ? "; warning: two members stop when either fails, so add a third" : ""));
  }
}
