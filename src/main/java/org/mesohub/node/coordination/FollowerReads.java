package org.mesohub.node.coordination;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.replication.Repair;
import org.mesohub.grpc.NodePeers;
import org.mesohub.grpc.PeerNode;
import org.mesohub.grpc.SharedReads;
import org.mesohub.proto.internal.v1.NodeInfoResponse;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.placement.Member;

/**
 * Linearizable reads on followers (Ongaro 2014, §6.4): a follower requests the leader's confirmed
 * commit index, and reads once it has applied that. Thread-safe.
 */
public final class FollowerReads implements SharedReads {
  /** Longest wait of a follower for its log, and its pause after a barrier has failed. */
  private static final long WAIT_MS = 1_000;

  private static final Duration LAG_MAX = Duration.ofSeconds(5);

  /** The leader's key in {@link #running}. */
  private static final String SELF = "";

  private final RatisLog log;
  private final CatalogueLog catalogue;
  private final LeaderTracker leadership;
  private final NodePeers nodes;
  private final ClusterMonitor monitor;
  private final Repair repair;
  private final int cores = Runtime.getRuntime().availableProcessors();
  private volatile BooleanSupplier allowed = () -> false;
  private volatile long pausedUntilNanos = System.nanoTime();

  private final Map<String, Integer> running = new ConcurrentHashMap<>();

  // Guarded by this.
  private @Nullable CompletableFuture<Void> nextRound;
  private boolean inFlight;

  public FollowerReads(
      RatisLog log,
      CatalogueLog catalogue,
      LeaderTracker leadership,
      NodePeers nodes,
      ClusterMonitor monitor,
      Repair repair) {
    this.log = log;
    this.catalogue = catalogue;
    this.leadership = leadership;
    this.nodes = nodes;
    this.monitor = monitor;
    this.repair = repair;
  }

  /** Lets followers read while a condition holds on both them and the leader. */
  public void start(BooleanSupplier condition) {
    log.allowFollowerReads();
    allowed = condition;
    leadership.sharedReads = this;
    monitor.followerReads = this;
  }

  /** Whether this node is a follower that can be expected to pass a barrier. */
  public boolean isServing() {
    return mayRead() && !leadership.isSelf() && leadership.within(LAG_MAX);
  }

  private boolean mayRead() {
    return allowed.getAsBoolean() && System.nanoTime() - pausedUntilNanos >= 0;
  }

  Future<Long> readIndex() {
    return allowed.getAsBoolean()
        ? ApiErrors.translated(catalogue.linearizable()).map(state -> log.status().commitIndex())
        : Future.failedFuture(unconfirmed());
  }

  @Override
  public Future<?> barrier() {
    if (leadership.sharedReads == null || log.reign() > 0) {
      return catalogue.linearizable();
    }
    CompletableFuture<Void> round;
    // The request in flight may have been answered before this read began.
    synchronized (this) {
      round = nextRound == null ? new CompletableFuture<>() : nextRound;
      nextRound = round;
    }
    startRound();
    Context caller = Vertx.currentContext();
    return caller == null
        ? Future.fromCompletionStage(round)
        : Future.fromCompletionStage(round, caller);
  }

  private void startRound() {
    CompletableFuture<Void> round;
    synchronized (this) {
      if (inFlight || nextRound == null) {
        return;
      }
      inFlight = true;
      round = nextRound;
      nextRound = null;
    }
    PeerNode leader = mayRead() ? nodes.all().get(leadership.leaderId()) : null;
    Future<Long> index = leader == null ? Future.failedFuture(unconfirmed()) : leader.readIndex();
    index
        .compose(at -> log.applied(at).timeout(WAIT_MS, TimeUnit.MILLISECONDS))
        .onComplete(applied -> {
          if (applied.failed() && leader != null) {
            pausedUntilNanos = System.nanoTime() + WAIT_MS * 1_000_000;
          }
          // A log without an entry of the leader's term may have diverged, whatever its index.
          if (applied.succeeded() && leadership.keepsUp() && !log.stopped().isDone()) {
            round.complete(null);
          } else {
            round.completeExceptionally(unconfirmed());
          }
          synchronized (this) {
            inFlight = false;
          }
          startRound();
        });
  }

  private static ApiException unconfirmed() {
    return ApiException.unavailable(
        "no leader has confirmed that this follower is up to date; try again, or use another node");
  }

  /** The leader while it has a free core, otherwise the member with the fewest assigned reads. */
  @Override
  public @Nullable Member assign(Consumer<Runnable> onEnd) {
    Member chosen = null;
    int least = count(SELF, 0);
    if (least >= cores && allowed.getAsBoolean()) {
      Set<String> lackChunks = repair.incomplete();
      for (Member member : leadership.members()) {
        int reads = count(member.id(), 0);
        if (reads < least
            && !lackChunks.contains(member.id())
            && monitor.current(member.id()).filter(NodeInfoResponse::getServesReads).isPresent()) {
          chosen = member;
          least = reads;
        }
      }
    }
    String id = chosen == null ? SELF : chosen.id();
    count(id, 1);
    onEnd.accept(() -> count(id, -1));
    return chosen;
  }

  private int count(String member, int change) {
    return running.merge(member, change, Integer::sum);
  }
}
