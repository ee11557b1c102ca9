package org.mesohub.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.Damage;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Counts;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.backup.LocalBackups;
import org.mesohub.bus.BusWatchdog;
import org.mesohub.cache.ResultCache;
import org.mesohub.cluster.RatisLog;
import org.mesohub.coordination.MemberClockSkew;
import org.mesohub.coordination.RepairScheduler;
import org.mesohub.host.DiskSpaceMonitor;
import org.mesohub.http.WebGuard;
import org.mesohub.placement.Member;
import org.mesohub.placement.Membership;
import org.mesohub.recovery.LogGuard;
import org.mesohub.replication.Repair;
import org.mesohub.replication.ReplicationCounters;
import org.mesohub.replication.Scrub;
import org.mesohub.replication.Surplus;
import org.mesohub.retrieval.TileCache;
import org.mesohub.upkeep.Upkeep;
import org.mesohub.upkeep.damage.DamageMonitor;

/**
 * Registers a node's metrics about itself, other members and peers. Calls are measured elsewhere.
 */
final class NodeMetrics {
  private static final double MILLIS = 1e3;
  private static final double MICROS = 1e6;

  /** Where the names of all that is told of other clusters begin. */
  private static final String PEERS = "mesohub.peer.";

  private static final String PUSHES = "mesohub.push.";
  private static final String PULLS = "mesohub.pull.";
  private static final String OVERFLOWS = "mesohub.overflow.";

  /** Most time series of lost chunks by day and network. */
  private static final int DAMAGE_SERIES_MAX = 1_000;

  private final MeterRegistry registry;

  NodeMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Every node's own. */
  void node(RatisLog log, DiskSpaceMonitor room, Upkeep upkeep, Scrub scrub, LocalBackups backups) {
    log(log);
    room(room);
    upkeep(upkeep);
    scrub(scrub);
    backups(backups);
  }

  /** What protects the node against the loss of its log. */
  void recovery(LogGuard guard) {
    gauge("mesohub.checkpoint.lag.seconds", guard, LogGuard::checkpointLagSeconds);
    gauge("mesohub.set.aside.logs", guard, g -> g.setAside().size());
  }

  void tiles(TileCache tiles) {
    gauge("mesohub.tiles.bytes", tiles, TileCache::bytes);
    gauge("mesohub.tiles.pending", tiles, TileCache::pending);
    counter("mesohub.tiles.built", tiles, TileCache::built);
  }

  private void log(RatisLog log) {
    gauge("mesohub.raft.term", log, l -> l.status().term());
    gauge("mesohub.raft.leads", log, l -> l.reign() > 0 ? 1 : 0);
    gauge("mesohub.raft.commit.index", log, l -> l.status().commitIndex());
    gauge("mesohub.raft.applied.index", log, l -> l.status().appliedIndex());
    gauge("mesohub.raft.voters", log, l -> l.status().voters().size());
    gauge("mesohub.raft.trouble", log, l -> l.trouble().isPresent() ? 1 : 0);
  }

  private void room(DiskSpaceMonitor room) {
    gauge("mesohub.data.used.bytes", room, DiskSpaceMonitor::usedBytes);
    gauge("mesohub.data.disk.free.bytes", room, DiskSpaceMonitor::diskFreeBytes);
    gauge("mesohub.data.full", room, r -> r.now().full() ? 1 : 0);
  }

  private void upkeep(Upkeep upkeep) {
    counter("mesohub.upkeep.compacted.days", upkeep, u -> u.counters().compacted().sum());
    counter("mesohub.upkeep.collected.chunks", upkeep, u -> u.counters().collected().sum());
    counter("mesohub.upkeep.dropped.days", upkeep, u -> u.counters().dropped().sum());
    counter("mesohub.upkeep.failures", upkeep, u -> u.counters().failures().sum());
  }

  private void scrub(Scrub scrub) {
    counter("mesohub.scrub.rounds", scrub, s -> s.rounds().begun());
    gauge("mesohub.scrub.running", scrub, s -> s.rounds().running() ? 1 : 0);
    counter("mesohub.scrub.chunks", scrub, s -> s.total().chunks());
    counter("mesohub.scrub.bytes", scrub, s -> s.total().bytes());
    counter("mesohub.scrub.corrupt", scrub, s -> s.total().corrupt());
    counter("mesohub.scrub.healed", scrub, s -> s.total().healed());
  }

  /** Lost chunks in all, and by day and network. */
  void damage(DamageMonitor monitor) {
    gauge("mesohub.damage.checked", monitor, m -> m.latest().checked() ? 1 : 0);
    gauge("mesohub.damage.missing.chunks", monitor, m -> m.latest().missing());
    gauge("mesohub.damage.corrupt.chunks", monitor, m -> m.latest().corrupt());
    gauge("mesohub.damage.unreachable.chunks", monitor, m -> m.latest().unreachable());
    gauge("mesohub.damage.days", monitor, m -> m.latest().days().size());
    MultiGauge byDay = MultiGauge.builder("mesohub.damage.day.chunks").register(registry);
    monitor.onResult(damage -> byDay.register(rows(damage), true));
  }

  private static List<MultiGauge.Row<?>> rows(Damage damage) {
    Map<Tags, Long> chunks = new LinkedHashMap<>();
    for (Damage.Loss loss : damage.losses()) {
      loss.days()
          .forEach(
              (day, networks) ->
                  networks.forEach(
                      network -> {
                        Tags tags = Tags.of("day", day.toString(), "network", network);
                        if (chunks.size() < DAMAGE_SERIES_MAX || chunks.containsKey(tags)) {
                          chunks.merge(tags, 1L, Long::sum);
                        }
                      }));
    }
    return chunks.entrySet().stream()
        .<MultiGauge.Row<?>>map(e -> MultiGauge.Row.of(e.getKey(), e.getValue()))
        .toList();
  }

  private void backups(LocalBackups backups) {
    gauge("mesohub.backup.running", backups, LocalBackups::copies);
    counter("mesohub.backup.bytes", backups, LocalBackups::givenBytes);
    gauge("mesohub.restore.running", backups, b -> b.isRestoring() ? 1 : 0);
  }

  /** Answers that are shared and kept. */
  void results(ResultCache results) {
    counter("mesohub.cache.hits", results, r -> r.counts().hits());
    counter("mesohub.cache.misses", results, r -> r.counts().misses());
    counter("mesohub.cache.shared", results, r -> r.counts().shared());
    counter("mesohub.cache.sent.bytes", results, r -> r.counts().bytes());
    counter("mesohub.cache.saved.seconds", results, r -> r.counts().savedMillis() / MILLIS);
    counter("mesohub.cache.evictions", results, r -> r.counts().held().evictions());
    counter("mesohub.cache.failures", results, r -> r.counts().held().failures());
    gauge("mesohub.cache.held.bytes", results, r -> r.counts().held().bytes());
  }

  /** What clients take over plain HTTP. */
  void web(WebGuard guard) {
    gauge("mesohub.http.held.bytes", guard, WebGuard::heldBytes);
    gauge("mesohub.http.listeners", guard, WebGuard::listening);
  }

  /** Whether somebody waits for others to end, over gRPC or plain HTTP. */
  void crowded(BooleanSupplier crowded) {
    gauge("mesohub.crowded", crowded, now -> now.getAsBoolean() ? 1 : 0);
  }

  void repair(Repair repair, Surplus surplus, RepairScheduler rounds) {
    gauge("mesohub.repair.chunks.short", rounds, r -> known(r.lacking()));
    gauge("mesohub.repair.whole", rounds, r -> r.isWhole() ? 1 : 0);
    counter("mesohub.replication.surplus.removed", surplus, Surplus::removed);
    counter("mesohub.repair.copies", repair, Repair::copies);
    gauge("mesohub.repair.round.checked", repair, r -> r.progress().checked());
    gauge(
        "mesohub.repair.round.lacking",
        repair,
        r -> r.progress().missing() - r.progress().copied());
    gauge("mesohub.repair.round.lost", repair, r -> r.progress().lost());
    gauge("mesohub.repair.round.unheard", repair, r -> r.progress().unheard());
  }

  private static double known(long number) {
    return number == ClusterApi.UNKNOWN ? Double.NaN : number;
  }

  void replication(ReplicationCounters counters) {
    counter("mesohub.replication.chunks.whole", counters, c -> c.replicated().sum());
    counter("mesohub.replication.chunks.short", counters, c -> c.underReplicated().sum());
    counter("mesohub.replication.read.repairs", counters, c -> c.readRepairs().sum());
    counter("mesohub.replication.remote.reads", counters, c -> c.remoteReads().sum());
  }

  /** The other members, who may change. */
  void members(Membership membership, RatisLog log, ReplicationCounters counters) {
    MultiGauge lag = MultiGauge.builder("mesohub.raft.follower.lag").register(registry);
    MultiGauge failures = MultiGauge.builder("mesohub.replication.failures").register(registry);
    MultiGauge leaving = MultiGauge.builder("mesohub.member.leaving").register(registry);
    membership.onChange(
        now -> {
          lag.register(rows(now.others(), id -> lag(log, id)), true);
          failures.register(
              rows(
                  now.others(),
                  id -> {
                    var failed = counters.failures().get(id);
                    return failed == null ? 0 : failed.sum();
                  }),
              true);
          leaving.register(rows(now.all(), id -> now.leaving().contains(id) ? 1 : 0), true);
        });
  }

  void clocks(Membership membership, MemberClockSkew clocks) {
    MultiGauge ahead = MultiGauge.builder("mesohub.member.clock.ahead.seconds").register(registry);
    membership.onChange(now -> ahead.register(rows(now.others(), clocks::seconds), true));
  }

  void bus(Membership membership, BusWatchdog bus) {
    MultiGauge up = MultiGauge.builder("mesohub.bus.up").register(registry);
    MultiGauge round = MultiGauge.builder("mesohub.bus.round.trip.seconds").register(registry);
    MultiGauge silent = MultiGauge.builder("mesohub.bus.silent.seconds").register(registry);
    MultiGauge late = MultiGauge.builder("mesohub.bus.late.frames").register(registry);
    membership.onChange(
        now -> {
          List<Member> others = now.others();
          up.register(rows(others, id -> bus.peer(id).up() ? 1 : 0), true);
          round.register(rows(others, id -> known(bus.peer(id).roundTripMicros(), MICROS)), true);
          silent.register(rows(others, id -> known(bus.peer(id).silentMillis(), MILLIS)), true);
          late.register(rows(others, id -> bus.peer(id).lateFrames()), true);
        });
  }

  /** Other clusters, as they are now; those that were told before and are gone are told no more. */
  void peers(FederationApi federation) {
    List<String> now = federation.peers().stream().map(PeerState::cluster).toList();
    registry.getMeters().stream()
        .map(Meter::getId)
        .filter(id -> Stream.of(PEERS, PUSHES, PULLS, OVERFLOWS).anyMatch(id.getName()::startsWith))
        .filter(id -> !now.contains(id.getTag("peer")))
        .toList()
        .forEach(registry::remove);
    for (String cluster : now) {
      Tags peer = Tags.of("peer", cluster);
      Gauge.builder(
              PEERS + "current",
              federation,
              f -> value(f, cluster, state -> state.current() ? 1 : 0))
          .tags(peer)
          .strongReference(true)
          .register(registry);
      count("asked", peer, federation, cluster, Counts::asked);
      count("avoided", peer, federation, cluster, Counts::avoided);
      count("in.vain", peer, federation, cluster, Counts::inVain);
      count("failed", peer, federation, cluster, Counts::failed);
      count("rows", peer, federation, cluster, Counts::rows);
      count("repeated", peer, federation, cluster, Counts::repeated);
      count("hedged", peer, federation, cluster, Counts::hedged);
      passed(PUSHES, peer, federation, cluster, PeerState::push);
      passed(PULLS, peer, federation, cluster, PeerState::pull);
      told(OVERFLOWS + "puts", peer, federation, cluster, PeerState::overflow, Overflowing::puts);
      told(OVERFLOWS + "rows", peer, federation, cluster, PeerState::overflow, Overflowing::rows);
      told(
          OVERFLOWS + "days",
          peer,
          federation,
          cluster,
          PeerState::overflow,
          overflow -> overflow.where().days().size());
    }
  }

  private void passed(
      String name,
      Tags peer,
      FederationApi of,
      String cluster,
      Function<PeerState, @Nullable Passed> way) {
    told(name + "behind", peer, of, cluster, way, Passed::behind);
    told(name + "waiting", peer, of, cluster, way, p -> p.trouble().isEmpty() ? 0 : 1);
    told(name + "rows", peer, of, cluster, way, Passed::rows);
  }

  /** A part of what is told of a peer, which may be absent. */
  private <T> void told(
      String name,
      Tags peer,
      FederationApi of,
      String cluster,
      Function<PeerState, @Nullable T> part,
      ToDoubleFunction<T> value) {
    Gauge.builder(
            name,
            of,
            f ->
                value(
                    f,
                    cluster,
                    state -> {
                      T told = part.apply(state);
                      return told == null ? Double.NaN : value.applyAsDouble(told);
                    }))
        .tags(peer)
        .strongReference(true)
        .register(registry);
  }

  private void count(
      String name, Tags peer, FederationApi of, String cluster, ToDoubleFunction<Counts> counted) {
    FunctionCounter.builder(
            PEERS + name,
            of,
            f -> value(f, cluster, state -> counted.applyAsDouble(state.counts())))
        .tags(peer)
        .register(registry);
  }

  private static double value(
      FederationApi federation, String cluster, ToDoubleFunction<PeerState> value) {
    return federation.peers().stream()
        .filter(peer -> peer.cluster().equals(cluster))
        .mapToDouble(value)
        .findFirst()
        .orElse(0);
  }

  /** Known at the leader only. */
  private static double lag(RatisLog log, String id) {
    var follower = log.progress().followers().get(id);
    return follower == null ? Double.NaN : follower.lag();
  }

  private static double known(long value, double unit) {
    return value < 0 ? Double.NaN : value / unit;
  }

  private static List<MultiGauge.Row<?>> rows(
      List<Member> members, ToDoubleFunction<String> value) {
    return members.stream()
        .<MultiGauge.Row<?>>map(
            member -> MultiGauge.Row.of(Tags.of("member", member.id()), member.id(), value))
        .toList();
  }

  private <T> void gauge(String name, T of, ToDoubleFunction<T> value) {
    Gauge.builder(name, of, value).strongReference(true).register(registry);
  }

  private <T> void counter(String name, T of, ToDoubleFunction<T> value) {
    FunctionCounter.builder(name, of, value).register(registry);
  }
}
