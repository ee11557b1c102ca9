package org.mesohub.cluster.replication;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.mesohub.storage.placement.Member;

/**
 * Polls the store statistics of all members once a second. An unresponsive member retains its last
 * statistics, so that a brief outage does not move its chunks. Thread-safe.
 */
public final class MemberStats implements Holders, AutoCloseable {
  private static final long PERIOD_MS = 1_000;

  /** A member counts as unresponsive after this long without a response. */
  private static final long SILENCE_MS_MAX = 3_000;

  /** The statistics assumed for a member that has not responded yet. */
  private static final ReplicaStat UNKNOWN = new ReplicaStat(-1, -1, 0, true, "");

  /**
   * The last known state of a member's store.
   *
   * @param answers whether the member has responded recently
   */
  record Health(ReplicaStat stat, boolean answers) {}

  private record Sample(ReplicaStat stat, long nanos) {}

  private final Vertx vertx;
  private final LocalChunks local;
  private final ChunkPeers peers;
  private final Supplier<? extends Collection<Member>> holders;
  private final Map<String, Sample> answers = new ConcurrentHashMap<>();
  private final Set<String> unresponsive = ConcurrentHashMap.newKeySet();
  private final LongAdder changes = new LongAdder();
  private final long timer;

  /**
   * @param holders supplies the members that should hold replicas
   */
  public MemberStats(
      Vertx vertx,
      Supplier<? extends Collection<Member>> holders,
      LocalChunks local,
      ChunkPeers peers) {
    this.vertx = vertx;
    this.holders = holders;
    this.local = local;
    this.peers = peers;
    this.timer = vertx.setPeriodic(0, PERIOD_MS, v -> pollAll());
  }

  private void pollAll() {
    poll(local);
    peers.all().forEach(this::poll);
  }

  private void poll(Replica replica) {
    String id = replica.member().id();
    replica
        .stat()
        .onSuccess(stat -> answers.put(id, new Sample(stat, System.nanoTime())))
        .onComplete(sample -> {
          if (sample.succeeded() ? unresponsive.remove(id) : unresponsive.add(id)) {
            changes.increment();
          }
        });
  }

  /** The number of transitions of members between responsive and unresponsive, however brief. */
  public long changes() {
    return changes.sum();
  }

  private Health healthOf(Member member) {
    Sample sample = answers.get(member.id());
    return sample == null
        ? new Health(UNKNOWN, false)
        : new Health(
            sample.stat,
            !unresponsive.contains(member.id())
                && System.nanoTime() - sample.nanos < SILENCE_MS_MAX * 1_000_000);
  }

  /** Once any member is full, unresponsive members also count as having no free space. */
  @Override
  public Optional<String> shortage(int quorum) {
    Map<String, Health> health = new LinkedHashMap<>();
    holders.get().forEach(member -> health.put(member.id(), healthOf(member)));
    return shortage(health, quorum);
  }

  static Optional<String> shortage(Map<String, Health> members, int quorum) {
    List<String> reasons = new ArrayList<>();
    boolean full = false;
    for (Map.Entry<String, Health> member : members.entrySet()) {
      Health health = member.getValue();
      if (!health.stat.takesChunks()) {
        full = true;
        reasons.add(member.getKey() + ": " + health.stat.problem());
      } else if (!health.answers) {
        reasons.add(member.getKey() + " does not respond");
      }
    }
    int available = members.size() - reasons.size();
    return full && available < quorum
        ? Optional.of(
            "%d of %d members have free space, a chunk needs %d (%s)"
                .formatted(available, members.size(), quorum, String.join("; ", reasons)))
        : Optional.empty();
  }

  @Override
  public Collection<Member> all() {
    return holders.get();
  }

  @Override
  public Collection<Member> taking() {
    return holders.get().stream().filter(member -> healthOf(member).stat.takesChunks()).toList();
  }

  @Override
  public boolean answers(Member member) {
    return healthOf(member).answers;
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
  }
}
