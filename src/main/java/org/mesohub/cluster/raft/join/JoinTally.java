package org.mesohub.cluster.raft.join;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.proto.internal.v1.GreetingAnswer.Verdict;
import org.mesohub.storage.placement.Member;

/**
 * The tally of the replies to one {@code JoinRound}. Pure.
 *
 * @param node id of the requester
 * @param responses by id of the responder
 */
record JoinTally(String node, Map<String, GreetingAnswer> responses) {
  JoinTally {
    responses = Map.copyOf(responses);
  }

  /** Returns how many other nodes must agree, among {@code n} voters including the requester. */
  static int confirmationsNeeded(int n) {
    int quorum = n / 2 + 1;
    return n - quorum + 1;
  }

  boolean any(Verdict verdict) {
    return responses.values().stream().anyMatch(response -> response.getVerdict() == verdict);
  }

  /** Whether a responder with a current voter set reports another incarnation of this node. */
  boolean hasIncarnationMismatch() {
    return responses.values().stream()
        .anyMatch(a -> a.getCurrent() && a.getVerdict() == Verdict.FORGOTTEN);
  }

  /**
   * Whether a new cluster may start: there are at least two other configured voters, and all accept
   * this node. A single other node could belong to a cluster that has lost this one.
   */
  boolean canBootstrap(RaftConfig config) {
    Set<String> others = config.voters().stream().map(Voter::id).collect(Collectors.toSet());
    others.remove(node);
    return others.size() >= 2 && count(others, Verdict.WELCOME) == others.size();
  }

  /**
   * Whether enough current voters confirm that this node is not a voter, so that every majority
   * that still includes it contains one of them.
   */
  boolean isConfirmedNonVoter() {
    for (GreetingAnswer response : responses.values()) {
      var voters = new HashSet<>(response.getVotersList());
      if (response.getCurrent()
          && isAdmitted(response.getStanding())
          && !voters.isEmpty()
          && !voters.contains(node)
          && count(voters, Verdict.GONE) >= confirmationsNeeded(voters.size() + 1)) {
        return true;
      }
    }
    return false;
  }

  /** Whether all other members have responded and none knows a leader. */
  boolean isLeaderless(Collection<Member> others) {
    return others.stream().allMatch(other -> responses.containsKey(other.id()))
        && responses.values().stream().noneMatch(GreetingAnswer::getCurrent);
  }

  private static boolean isAdmitted(Standing standing) {
    return standing == Standing.MEMBER || standing == Standing.ADDED;
  }

  /**
   * Returns the applied history of each responding leader by id; a deposed leader may respond as
   * well as its successor.
   */
  Map<String, LogHistory> leaderHistories() {
    Map<String, LogHistory> histories = new TreeMap<>();
    responses.forEach((id, response) -> {
      if (response.hasLeaderHistory()) {
        histories.put(id, LogHistory.fromProto(response.getLeaderHistory()));
      }
    });
    return histories;
  }

  /** Returns the latest generation of this node that any responder has seen; 0 if none has. */
  long seenGeneration() {
    return responses.values().stream().mapToLong(GreetingAnswer::getMetLife).max().orElse(0);
  }

  private long count(Set<String> nodes, Verdict verdict) {
    return responses.entrySet().stream()
        .filter(entry -> nodes.contains(entry.getKey()))
        .filter(entry -> entry.getValue().getVerdict() == verdict)
        .count();
  }

  @Override
  public String toString() {
    return responses.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry ->
            entry.getKey()
                + ": "
                + entry.getValue().getVerdict()
                + " of "
                + entry.getValue().getVotersList())
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
