package org.mesohub.cluster.raft.election;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.PeerCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process has exited, instead of after Ratis' election
 * timeout. A node that detects the exit polls the other voters; if a majority agrees and none still
 * reaches the leader, the one with the most up-to-date log becomes a candidate. This replaces
 * Ratis' pre-vote: no node that can reach the leader is disrupted. A round that elects no leader is
 * repeated, as nodes detect the exit at different times and a busy one replies late. The election
 * timeout remains the fallback.
 *
 * <p>Threading: any.
 */
public final class FastFailover implements Closeable {
  /** This node's Raft state and its means to start an election. */
  interface LocalVoter {
    long term();

    /** Returns the id of the leader that this node follows; empty if it follows none. */
    String leader();

    CandidateRank rank();

    /** Starts an election to replace a leader that has exited; may block. */
    void startElection(String leader);
  }

  private static final Logger LOG = LoggerFactory.getLogger(FastFailover.class);

  /** Time after which a round stops waiting for replies, if it has a quorum by then. */
  static final long STRAGGLER_WAIT_MS = 100;

  /** Pause between two rounds, milliseconds. */
  static final long PAUSE_MS = 25;

  /** Most rounds per detected exit; together they last about one election timeout. */
  static final int ROUNDS_MAX = 40;

  private static final byte NO = 0;
  private static final byte GONE = 1;

  private final String selfId;
  private final PeerCalls calls;
  private final Supplier<List<Set<String>>> voterSets;
  private final LocalVoter voter;
  private final Executor electionExecutor;
  private final Executor retryExecutor;
  private volatile boolean closed;

  /** The latest term in which this node is polling; prevents concurrent series of rounds. */
  private final AtomicLong pollingTerm = new AtomicLong(-1);

  /** The last term in which another voter's poll prompted this node to poll. */
  private final AtomicLong promptedTerm = new AtomicLong(-1);

  /**
   * @param voterSets the voters; two sets in a joint configuration, each of which needs a majority
   * @param electionExecutor runs the blocking start of an election
   * @param retryExecutor runs a task {@link #PAUSE_MS} later
   */
  FastFailover(
      String selfId,
      PeerCalls calls,
      Supplier<List<Set<String>>> voterSets,
      LocalVoter voter,
      Executor electionExecutor,
      Executor retryExecutor) {
    this.selfId = selfId;
    this.calls = calls;
    this.voterSets = voterSets;
    this.voter = voter;
    this.electionExecutor = electionExecutor;
    this.retryExecutor = retryExecutor;
    calls.answerSuspicions(this::handlePoll);
    calls.onGone(this::onPeerExit);
  }

  /** Starts polling if the node that exited is the current leader. */
  void onPeerExit(String peer) {
    long term = voter.term();
    if (voter.leader().equals(peer) && pollingTerm.getAndAccumulate(term, Math::max) < term) {
      runRound(peer, term, 1);
    }
  }

  private void runRound(String leader, long term, int number) {
    CompletableFuture.completedFuture(leader)
        .thenCompose(exited -> poll(exited, term))
        .whenComplete((ignored, failure) -> {
          if (failure != null && number == 1 && !closed) {
            LOG.warn("cannot query the other members about node {}", leader, failure);
          }
          if (number < ROUNDS_MAX && follows(leader, term)) {
            retryExecutor.execute(() -> runRound(leader, term, number + 1));
          } else { // a false alarm must not hide a true one of the same term
            pollingTerm.compareAndSet(term, term - 1);
          }
        });
  }

  private boolean follows(String leader, long term) {
    return !closed && voter.term() == term && voter.leader().equals(leader);
  }

  private CompletableFuture<Void> poll(String leader, long term) {
    List<Set<String>> voters = voterSets.get();
    Set<String> others = new HashSet<>();
    voters.forEach(others::addAll);
    others.remove(leader);
    if (!others.remove(selfId) || !follows(leader, term)) {
      return CompletableFuture.completedFuture(null);
    }
    byte[] request = encodeRequest(leader, term);
    var tally = new Tally(voters);
    CompletableFuture<?>[] replies =
        others.stream()
            .map(id -> calls.suspect(id, request).handle((reply, failure) -> tally.add(id, reply)))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture<Void> all = CompletableFuture.allOf(replies);
    return all.copy()
        .completeOnTimeout(null, STRAGGLER_WAIT_MS, TimeUnit.MILLISECONDS)
        .thenCompose(
            waited -> tally.hasQuorum(selfId) ? CompletableFuture.completedFuture(null) : all)
        .thenRunAsync(
            () -> {
              if (tally.wouldElect(voter.rank()) && follows(leader, term)) {
                voter.startElection(leader);
              }
            },
            electionExecutor);
  }

  private CompletableFuture<byte[]> handlePoll(byte[] request) {
    ByteBuffer in = ByteBuffer.wrap(request);
    long term = in.getLong();
    String leader = StandardCharsets.UTF_8.decode(in).toString();
    String followed = voter.leader();
    if (voter.term() != term || !(followed.isEmpty() || followed.equals(leader))) {
      return CompletableFuture.completedFuture(new byte[] {NO});
    }
    return calls
        .isGone(leader)
        .thenApply(gone -> {
          if (!gone) {
            return new byte[] {NO};
          }
          if (promptedTerm.getAndSet(term) != term) {
            onPeerExit(leader);
          }
          ByteBuffer reply = ByteBuffer.allocate(1 + CandidateRank.BYTES).put(GONE);
          voter.rank().write(reply);
          return reply.array();
        });
  }

  private static byte[] encodeRequest(String leader, long term) {
    byte[] id = leader.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Long.BYTES + id.length).putLong(term).put(id).array();
  }

  /** The replies to one poll. */
  static final class Tally {
    private final List<Set<String>> voterSets;

    // Guarded by this.
    private final Map<String, CandidateRank> agreeing = new HashMap<>();
    private boolean denied;

    Tally(List<Set<String>> voterSets) {
      this.voterSets = voterSets;
    }

    /**
     * Records a voter's reply.
     *
     * @param reply null if the request failed
     */
    synchronized @Nullable Void add(String id, byte @Nullable [] reply) {
      if (reply == null) {
        return null;
      }
      if (reply.length == 1 + CandidateRank.BYTES && reply[0] == GONE) {
        agreeing.put(id, CandidateRank.read(ByteBuffer.wrap(reply).position(1), id));
      } else {
        denied = true;
      }
      return null;
    }

    /**
     * Whether a quorum confirms the exit, no voter denies it and this node outranks all that
     * replied.
     */
    synchronized boolean wouldElect(CandidateRank ownRank) {
      return !denied
          && agreeing.values().stream().allMatch(other -> other.compareTo(ownRank) < 0)
          && hasQuorum(ownRank.id());
    }

    /** Whether this node and the voters that confirm the exit are a majority of every voter set. */
    synchronized boolean hasQuorum(String self) {
      return voterSets.stream().allMatch(voters -> isMajority(voters, self));
    }

    private boolean isMajority(Set<String> voters, String self) {
      long agree =
          voters.stream().filter(id -> id.equals(self) || agreeing.containsKey(id)).count();
      return 2 * agree > voters.size();
    }
  }

  @Override
  public void close() {
    closed = true;
    calls.onGone(null);
    calls.answerSuspicions(null);
  }
}
