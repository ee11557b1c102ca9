package org.mesohub.cluster.raft.join;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.GreetingAnswer;

/**
 * Detects permanent loss of quorum for a node that has lost its log: so many others have lost
 * theirs that it can never rejoin. Pure; for one thread at a time.
 */
final class QuorumLoss {
  /** Exceeds the time in which members that lost only their vote recover by themselves. */
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Members whose last response showed no log; they may have given up and exited since. */
  private final Set<String> withoutLog = new HashSet<>();

  private boolean lost;
  private long sinceNanos;

  /**
   * Records the responses of one round.
   *
   * @param members all members, this node included
   * @return whether there has been no possible quorum for {@link #TIMEOUT_NANOS}
   */
  boolean isPermanent(JoinTally responses, int members, long nowNanos) {
    responses
        .responses()
        .forEach((id, response) -> {
          Standing standing = response.getStanding();
          if (standing == Standing.NEW || standing == Standing.JOINING) {
            withoutLog.add(id);
          } else {
            withoutLog.remove(id);
          }
        });
    boolean noQuorum =
        responses.responses().values().stream().noneMatch(GreetingAnswer::getCurrent)
            && 2 * (members - 1 - withoutLog.size()) <= members;
    if (noQuorum && !lost) {
      sinceNanos = nowNanos;
    }
    lost = noQuorum;
    return lost && nowNanos - sinceNanos >= TIMEOUT_NANOS;
  }
}
