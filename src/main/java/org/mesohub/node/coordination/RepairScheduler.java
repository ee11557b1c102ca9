package org.mesohub.node.coordination;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ClusterApi;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.replication.MemberStats;
import org.mesohub.cluster.replication.Repair;
import org.mesohub.cluster.replication.ReplicationCounters;
import org.mesohub.cluster.replication.ReplicationLimits;
import org.mesohub.input.ingest.Leases;
import org.mesohub.node.upkeep.Inventory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the leader's rounds of replica repair and reports how many replicas are missing. The
 * next round is deferred if the last found every chunk fully replicated and nothing has changed
 * since.
 */
public final class RepairScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepairScheduler.class);

  /** Pause before a round, unless a member has joined or returned. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long POLL_MS = 250;

  /** While nothing changes, the pause is so many times as long as the round was. */
  private static final int REST = 20;

  /** Longest pause, nanoseconds: members may lose chunks without a sign of it. */
  private static final long REST_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  private final Repair repair;
  private final Membership membership;
  private final RatisLog log;
  private final MemberStats stats;
  private final ReplicationCounters counters;
  private final ScheduledExecutorService thread = Threads.lowPriorityScheduler("mesohub-repair");

  /** What the last round depended on, when it left no copy to be made. */
  private volatile @Nullable Basis whole;

  private volatile @Nullable Round last;

  /** A finished round: see {@link Repair#replicaSets}. */
  private record Round(Basis basis, Set<Set<String>> replicaSets) {}

  private long restUntilNanos;
  private long lookedNanos = System.nanoTime();
  private List<Member> responsive = List.of();

  /** What a round depends on beside the chunks that clients put to all their members. */
  private record Basis(long reign, long epoch, long silences, List<Member> taking, long putShort) {}

  public RepairScheduler(
      Repair repair,
      Membership membership,
      RatisLog log,
      MemberStats stats,
      ReplicationCounters counters) {
    this.repair = repair;
    this.membership = membership;
    this.log = log;
    this.stats = stats;
    this.counters = counters;
  }

  public void start(Supplier<CatalogueState> state, ChunkSource chunks, Leases leases) {
    thread.scheduleWithFixedDelay(
        () -> poll(() -> look(state, chunks, leases)), POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
  }

  private void poll(Runnable look) {
    try {
      List<Member> before = responsive;
      responsive = stats.taking().stream().filter(stats::answers).toList();
      if (!before.containsAll(responsive) || System.nanoTime() - lookedNanos >= PAUSE_NANOS) {
        look.run();
        lookedNanos = System.nanoTime();
      }
    } catch (Throwable e) { // a task that throws is never run again
      lookedNanos = System.nanoTime();
      if (!Thread.currentThread().isInterrupted()) {
        LOG.warn("repair failed and will be retried: {}", e.toString());
      }
    }
  }

  private void look(Supplier<CatalogueState> state, ChunkSource chunks, Leases leases) {
    if (log.reign() == 0) {
      whole = null;
      return;
    }
    Basis now = basis();
    if (now.equals(whole) && System.nanoTime() - restUntilNanos < 0) {
      return;
    }
    long begun = System.nanoTime();
    Repair.Progress round = repair.run(leases::held, () -> named(state.get(), chunks));
    long ended = System.nanoTime();
    restUntilNanos = ended + Math.min(REST_NANOS_MAX, REST * (ended - begun));
    whole = round.isWhole() ? now : null;
    last = new Round(now, repair.replicaSets());
  }

  private static Set<ChunkId> named(CatalogueState state, ChunkSource chunks) {
    Inventory inventory = Inventory.readable(state, chunks);
    var ids = new HashSet<>(inventory.chunkBytes().keySet());
    ids.addAll(inventory.manifests());
    return ids;
  }

  private Basis basis() {
    return new Basis(
        log.reign(),
        membership.epoch(),
        stats.changes(),
        List.copyOf(stats.taking()),
        counters.underReplicated().sum());
  }

  /** Chunks with fewer copies than are wanted; {@link ClusterApi#UNKNOWN} where this is not led. */
  public long lacking() {
    Round round = last;
    return round == null || round.basis.reign != log.reign()
        ? ClusterApi.UNKNOWN
        : repair.lacking();
  }

  /**
   * A lower bound of the replicas that every chunk has on some members. Empty unless this node
   * leads and has finished a round since a member last came or went, which may have lost its
   * chunks.
   */
  public OptionalInt replicasMin(Set<String> available, ReplicationLimits limits) {
    Round round = last;
    Basis now = basis();
    if (round == null || round.basis.reign != now.reign || round.basis.silences != now.silences) {
      return OptionalInt.empty();
    }
    // A later put is acknowledged at its quorum, which may be on any of the holders.
    long down =
        Stream.concat(round.basis.taking.stream(), now.taking.stream())
            .distinct()
            .filter(member -> !available.contains(member.id()))
            .count();
    long least = Math.min(limits.quorum(round.basis.taking), limits.quorum(now.taking)) - down;
    for (Set<String> ids : round.replicaSets) {
      least = Math.min(least, ids.stream().filter(available::contains).count());
    }
    return OptionalInt.of((int) Math.max(0, least));
  }

  /** Whether, at a leader, the last round left nothing to do and nothing has changed since. */
  public boolean isWhole() {
    return log.reign() > 0 && basis().equals(whole);
  }

  /** Why members that leave must stay for their chunks; empty when others have them all. */
  public Optional<String> lackingToLeave() {
    Basis basis = whole;
    if (basis != null && basis.epoch == membership.epoch()) {
      return Optional.empty();
    }
    Repair.Progress round = repair.progress();
    return Optional.of(
        "its chunks are being copied to other members: %,d checked, %,d copies made, %,d remaining%s%s"
            .formatted(
                round.checked(),
                round.copied(),
                round.missing() - round.copied(),
                round.unheard() == 0
                    ? ""
                    : ", %,d on members that do not respond".formatted(round.unheard()),
                round.lost() == 0
                    ? ""
                    : ", %,d with no available replica (--force abandons them)"
                        .formatted(round.lost())));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
