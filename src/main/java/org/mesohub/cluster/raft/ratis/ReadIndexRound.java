package org.mesohub.cluster.raft.ratis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms leadership for linearizable reads (ReadIndex) without a log entry; concurrent reads
 * share one quorum round. A majority that is still in this leader's term has elected no successor,
 * so this node has applied everything that was acknowledged until then. Unlike Ratis' read index it
 * queries the voters every time, and a read that arrives during a round waits for the next one.
 *
 * <p>Threading: any; completes on the threads that deliver the replies.
 */
final class ReadIndexRound {

  static final class Unconfirmed extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unconfirmed(String message) {
      super(message, null, false, false);
    }
  }

  private final String selfId;
  private final LongSupplier leaderTerm;
  private final Supplier<List<Set<String>>> voterSets;
  private final Function<String, CompletableFuture<Long>> requestTerm;

  // Guarded by this.
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private boolean inFlight;

  /**
   * @param leaderTerm the term in which this node is a ready leader; otherwise 0
   * @param voterSets the voters; two sets in a joint configuration, each of which needs a majority
   * @param requestTerm requests a voter's term
   */
  ReadIndexRound(
      String selfId,
      LongSupplier leaderTerm,
      Supplier<List<Set<String>>> voterSets,
      Function<String, CompletableFuture<Long>> requestTerm) {
    this.selfId = selfId;
    this.leaderTerm = leaderTerm;
    this.voterSets = voterSets;
    this.requestTerm = requestTerm;
  }

  /**
   * Completes when leadership is confirmed for an instant after this call; fails with {@link
   * Unconfirmed}.
   */
  CompletableFuture<Void> confirm() {
    var waiter = new CompletableFuture<Void>();
    synchronized (this) {
      waiting.add(waiter);
    }
    startRound();
    return waiter;
  }

  private void startRound() {
    List<CompletableFuture<Void>> round;
    synchronized (this) {
      if (inFlight || waiting.isEmpty()) {
        return;
      }
      inFlight = true;
      round = waiting;
      waiting = new ArrayList<>();
    }
    CompletableFuture<Void> outcome;
    try {
      outcome = pollVoters();
    } catch (RuntimeException e) {
      outcome = CompletableFuture.failedFuture(e);
    }
    outcome.whenComplete((confirmed, failure) -> finishRound(round, failure));
  }

  private void finishRound(List<CompletableFuture<Void>> round, @Nullable Throwable failure) {
    synchronized (this) {
      inFlight = false;
    }
    startRound();
    for (CompletableFuture<Void> waiter : round) {
      if (failure == null) {
        waiter.complete(null);
      } else {
        waiter.completeExceptionally(failure);
      }
    }
  }

  private CompletableFuture<Void> pollVoters() {
    long ownTerm = leaderTerm.getAsLong();
    var outcome = new CompletableFuture<Void>();
    if (ownTerm == 0) {
      outcome.completeExceptionally(new Unconfirmed("this node is not the leader"));
      return outcome;
    }
    var tally = new Tally(voterSets.get(), outcome);
    tally.add(selfId, true);
    for (String voter : tally.pending()) {
      requestTerm
          .apply(voter)
          .whenComplete(
              (voterTerm, failure) -> tally.add(voter, failure == null && voterTerm == ownTerm));
    }
    return outcome;
  }

  /** The replies of one round. */
  private static final class Tally {
    private final List<Set<String>> voterSets;
    private final CompletableFuture<Void> outcome;
    private final Set<String> pending = new HashSet<>();
    private final Set<String> agreeing = new HashSet<>();

    Tally(List<Set<String>> voterSets, CompletableFuture<Void> outcome) {
      this.voterSets = voterSets;
      this.outcome = outcome;
      voterSets.forEach(pending::addAll);
    }

    synchronized List<String> pending() {
      return List.copyOf(pending);
    }

    void add(String voter, boolean sameTerm) {
      boolean hasQuorum;
      boolean quorumPossible;
      synchronized (this) {
        pending.remove(voter);
        if (sameTerm) {
          agreeing.add(voter);
        }
        hasQuorum = voterSets.stream().allMatch(voters -> isMajority(voters, agreeing, Set.of()));
        quorumPossible =
            voterSets.stream().allMatch(voters -> isMajority(voters, agreeing, pending));
      }
      if (hasQuorum) {
        outcome.complete(null);
      } else if (!quorumPossible) {
        outcome.completeExceptionally(new Unconfirmed("no quorum of voters confirmed this term"));
      }
    }

    private static boolean isMajority(
        Set<String> voters, Set<String> agreed, Set<String> undecided) {
      return 2 * voters.stream().filter(v -> agreed.contains(v) || undecided.contains(v)).count()
          > voters.size();
    }
  }
}
