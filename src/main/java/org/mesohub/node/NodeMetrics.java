package org.mesohub.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import org.mesohub.api.admission.SendBudget;
import org.mesohub.cluster.bus.BusWatchdog;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.RatisLog;
import org.mesohub.cluster.replication.Repair;
import org.mesohub.cluster.replication.ReplicationCounters;
import org.mesohub.cluster.replication.Scrub;
import org.mesohub.cluster.replication.Surplus;
import org.mesohub.http.WebGuard;
import org.mesohub.node.backup.LocalBackups;
import org.mesohub.node.coordination.MemberClockSkew;
import org.mesohub.node.coordination.RepairScheduler;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.recovery.LogGuard;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.local.Preparer;
import org.mesohub.query.local.TileCache;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.scan.ReadProfile;

/** Registers the metrics of a node, its fellow members and its peers, except those of calls. */
final class NodeMetrics {
  private static final double MILLIS = 1e3;
  private static final double MICROS = 1e6;

  /** Prefixes of the metrics that are tagged with a peer cluster. */
  private static final String PEERS = "mesohub.peer.";

  private static final String PUSHES = "mesohub.push.";
  private static final String PULLS = "mesohub.pull.";
  private static final String OVERFLOWS = "mesohub.overflow.";

  /** Limit on the time series of lost chunks by day and network. */
  private static final int DAMAGE_SERIES_MAX = 1_000;

  private final MeterRegistry registry;
  private final Set<String> registeredPeers = new HashSet<>();

  NodeMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Registers the metrics that every node has, single or clustered. */
  void node(RatisLog log, DiskSpaceMonitor disk, Upkeep upkeep, Scrub scrub, LocalBackups backups) {
    log(log);
    disk(disk);
    upkeep(upkeep);
    scrub(scrub);
    backups(backups);
  }

  /** Registers the checkpoint's lag and the number of logs that recovery has set aside. */
  void recovery(LogGuard guard) {
    gauge("mesohub.checkpoint.lag.seconds", guard, LogGuard::checkpointLagSeconds);
    gauge("mesohub.set.aside.logs", guard, g -> g.setAside().size());
  }

  void edits(CatalogueLog catalogue) {
    gauge(
        "mesohub.station.edits",
        catalogue,
        c -> c.state().edits().batches().stream().mapToLong(EditBatch::size).sum());
    gauge("mesohub.station.edits.bytes", catalogue, c -> c.state().edits().bytes());
  }

  void tiles(TileCache tiles, Preparer preparer) {
    gauge("mesohub.tiles.bytes", tiles, TileCache::bytes);
    gauge("mesohub.tiles.pending", preparer, Preparer::pending);
    counter("mesohub.tiles.built", tiles, TileCache::built);
  }

  void reads(ReadProfile totals) {
    counter("mesohub.query.tile.days", totals, t -> t.get(ReadProfile.Count.TILE_DAYS));
    counter("mesohub.query.summary.days", totals, t -> t.get(ReadProfile.Count.SUMMARY_DAYS));
    counter("mesohub.query.chunk.days", totals, t -> t.get(ReadProfile.Count.CHUNK_DAYS));
  }

  private void log(RatisLog log) {
    gauge("mesohub.raft.term", log, l -> l.status().term());
    gauge("mesohub.raft.is.leader", log, l -> l.reign() > 0 ? 1 : 0);
    gauge("mesohub.raft.commit.index", log, l -> l.status().commitIndex());
    gauge("mesohub.raft.applied.index", log, l -> l.status().appliedIndex());
    gauge("mesohub.raft.voters", log, l -> l.status().voters().size());
    gauge("mesohub.raft.log.unhealthy", log, l -> l.trouble().isPresent() ? 1 : 0);
  }

  private void disk(DiskSpaceMonitor disk) {
    gauge("mesohub.data.used.bytes", disk, DiskSpaceMonitor::usedBytes);
    gauge("mesohub.data.disk.free.bytes", disk, DiskSpaceMonitor::diskFreeBytes);
    gauge("mesohub.data.full", disk, r -> r.now().full() ? 1 : 0);
  }

  private void upkeep(Upkeep upkeep) {
    counter("mesohub.maintenance.compacted.days", upkeep, u -> u.counters().compacted().sum());
    counter("mesohub.maintenance.collected.chunks", upkeep, u -> u.counters().collected().sum());
    counter("mesohub.maintenance.dropped.days", upkeep, u -> u.counters().dropped().sum());
    counter("mesohub.maintenance.failures", upkeep, u -> u.counters().failures().sum());
  }

  private void scrub(Scrub scrub) {
    counter("mesohub.scrub.rounds", scrub, s -> s.rounds().begun());
    gauge("mesohub.scrub.running", scrub, s -> s.rounds().running() ? 1 : 0);
    counter("mesohub.scrub.chunks", scrub, s -> s.total().chunks());
    counter("mesohub.scrub.bytes", scrub, s -> s.total().bytes());
    counter("mesohub.scrub.corrupt", scrub, s -> s.total().corrupt());
    counter("mesohub.scrub.healed", scrub, s -> s.total().healed());
  }

  /** Registers the counts of lost chunks, in total and by day and network. */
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
      for (var day : loss.days().entrySet()) {
        for (String network : day.getValue()) {
          Tags tags = Tags.of("day", day.getKey().toString(), "network", network);
          if (chunks.size() < DAMAGE_SERIES_MAX || chunks.containsKey(tags)) {
            chunks.merge(tags, 1L, Long::sum);
          }
        }
      }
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

  void results(ResultCache results) {
    counter("mesohub.cache.hits", results, r -> r.counts().hits());
    counter("mesohub.cache.misses", results, r -> r.counts().misses());
    counter("mesohub.cache.coalesced", results, r -> r.counts().shared());
    counter("mesohub.cache.sent.bytes", results, r -> r.counts().bytes());
    counter("mesohub.cache.saved.seconds", results, r -> r.counts().savedMillis() / MILLIS);
    counter("mesohub.cache.evictions", results, r -> r.counts().held().evictions());
    counter("mesohub.cache.failures", results, r -> r.counts().held().failures());
    gauge("mesohub.cache.held.bytes", results, r -> r.counts().held().bytes());
  }

  void web(WebGuard guard) {
    gauge("mesohub.http.held.bytes", guard, WebGuard::heldBytes);
    gauge("mesohub.http.listeners", guard, WebGuard::listening);
  }

  void sendBuffers(SendBudget budget) {
    gauge("mesohub.send.buffered.bytes", budget, SendBudget::usedBytes);
    gauge("mesohub.send.limit.bytes", budget, SendBudget::limitBytes);
    counter("mesohub.send.rejected", budget, SendBudget::rejections);
  }

  /** Registers whether the node is saturated: a gRPC or HTTP request is waiting for capacity. */
  void crowded(BooleanSupplier crowded) {
    gauge("mesohub.saturated", crowded, c -> c.getAsBoolean() ? 1 : 0);
  }

  void repair(Repair repair, Surplus surplus, RepairScheduler repairs) {
    gauge("mesohub.repair.under.replicated.chunks", repairs, r -> orNaN(r.lacking()));
    gauge("mesohub.repair.fully.replicated", repairs, r -> r.isWhole() ? 1 : 0);
    counter("mesohub.replication.excess.replicas.removed", surplus, Surplus::removed);
    counter("mesohub.repair.copies", repair, Repair::copies);
    gauge("mesohub.repair.round.checked", repair, r -> r.progress().checked());
    gauge(
        "mesohub.repair.round.missing.replicas",
        repair,
        r -> r.progress().missing() - r.progress().copied());
    gauge("mesohub.repair.round.lost", repair, r -> r.progress().lost());
    gauge("mesohub.repair.round.unreachable.replicas", repair, r -> r.progress().unheard());
  }

  private static double orNaN(long number) {
    return number == ClusterApi.UNKNOWN ? Double.NaN : number;
  }

  void replication(ReplicationCounters counters) {
    counter("mesohub.replication.fully.replicated.chunks", counters, c -> c.replicated().sum());
    counter(
        "mesohub.replication.under.replicated.chunks", counters, c -> c.underReplicated().sum());
    counter("mesohub.replication.read.repairs", counters, c -> c.readRepairs().sum());
    counter("mesohub.replication.remote.reads", counters, c -> c.remoteReads().sum());
  }

  /** Registers metrics by member, and updates their set whenever the membership changes. */
  void members(Membership membership, RatisLog log, ReplicationCounters counters) {
    MultiGauge leaving = MultiGauge.builder("mesohub.member.leaving").register(registry);
    membership.onChange(members ->
        leaving.register(rows(members.all(), id -> members.leaving().contains(id) ? 1 : 0), true));
    ofOthers("mesohub.raft.follower.lag", membership, id -> lag(log, id));
    ofOthers(
        "mesohub.replication.failures",
        membership,
        id -> {
          var failed = counters.failures().get(id);
          return failed == null ? 0 : failed.sum();
        });
  }

  void clocks(Membership membership, MemberClockSkew clocks) {
    ofOthers("mesohub.member.clock.ahead.seconds", membership, clocks::seconds);
  }

  void bus(Membership membership, BusWatchdog bus) {
    ofOthers("mesohub.bus.up", membership, id -> bus.peer(id).up() ? 1 : 0);
    ofOthers(
        "mesohub.bus.round.trip.seconds",
        membership,
        id -> orNaN(bus.peer(id).roundTripMicros(), MICROS));
    ofOthers(
        "mesohub.bus.silent.seconds", membership, id -> orNaN(bus.peer(id).silentMillis(), MILLIS));
    ofOthers("mesohub.bus.late.frames", membership, id -> bus.peer(id).lateFrames());
  }

  /** Registers a gauge with one series for each other member, which follows the membership. */
  private void ofOthers(String name, Membership membership, ToDoubleFunction<String> value) {
    MultiGauge gauge = MultiGauge.builder(name).register(registry);
    membership.onChange(members -> gauge.register(rows(members.others(), value), true));
  }

  /** Registers the metrics of the current peers, and removes those of former ones. */
  synchronized void peers(FederationApi federation) {
    List<String> clusters = federation.peers().stream().map(PeerState::cluster).toList();
    registry.getMeters().stream()
        .map(Meter::getId)
        .filter(id -> Stream.of(PEERS, PUSHES, PULLS, OVERFLOWS).anyMatch(id.getName()::startsWith))
        .filter(id -> !clusters.contains(id.getTag("peer")))
        .toList()
        .forEach(registry::remove);
    registeredPeers.retainAll(clusters);
    for (String cluster : clusters) {
      if (registeredPeers.add(cluster)) {
        new PeerMeters(registry, federation, cluster).register();
      }
    }
  }

  private record PeerMeters(MeterRegistry registry, FederationApi federation, String cluster) {
    void register() {
      gauge(PEERS + "digest.fresh", state -> state, state -> state.isInOrder() ? 1 : 0);
      counter("queries", Counts::asked);
      counter("skipped", Counts::avoided);
      counter("false.positives", Counts::inVain);
      counter("failed", Counts::failed);
      counter("rows", Counts::rows);
      counter("retries", Counts::repeated);
      counter("hedged", Counts::hedged);
      syncGauges(PUSHES, PeerState::push);
      syncGauges(PULLS, PeerState::pull);
      gauge(OVERFLOWS + "puts", PeerState::overflow, Overflowing::puts);
      gauge(OVERFLOWS + "rows", PeerState::overflow, Overflowing::rows);
      gauge(OVERFLOWS + "days", PeerState::overflow, overflow -> overflow.where().days().size());
    }

    private void syncGauges(String name, Function<PeerState, @Nullable Passed> direction) {
      gauge(name + "lag.commits", direction, Passed::behind);
      gauge(name + "stalled", direction, p -> p.trouble().isEmpty() ? 0 : 1);
      gauge(name + "rows", direction, Passed::rows);
    }

    /** Registers a gauge of an optional part of the peer's state; NaN while the part is absent. */
    private <T> void gauge(
        String name, Function<PeerState, @Nullable T> part, ToDoubleFunction<T> value) {
      ToDoubleFunction<PeerState> ofPart =
          state -> {
            T present = part.apply(state);
            return present == null ? Double.NaN : value.applyAsDouble(present);
          };
      Gauge.builder(name, () -> value(ofPart)).tag("peer", cluster).register(registry);
    }

    private void counter(String name, ToDoubleFunction<Counts> field) {
      FunctionCounter.builder(
              PEERS + name, federation, f -> value(state -> field.applyAsDouble(state.counts())))
          .tag("peer", cluster)
          .register(registry);
    }

    private double value(ToDoubleFunction<PeerState> value) {
      return federation.peers().stream()
          .filter(peer -> peer.cluster().equals(cluster))
          .mapToDouble(value)
          .findFirst()
          .orElse(0);
    }
  }

  /** A follower's replication lag; NaN except on the leader. */
  private static double lag(RatisLog log, String id) {
    var follower = log.progress().followers().get(id);
    return follower == null ? Double.NaN : follower.lag();
  }

  private static double orNaN(long value, double unit) {
    return value < 0 ? Double.NaN : value / unit;
  }

  private static List<MultiGauge.Row<?>> rows(
      List<Member> members, ToDoubleFunction<String> value) {
    return members.stream()
        .<MultiGauge.Row<?>>map(
            member -> MultiGauge.Row.of(Tags.of("member", member.id()), member.id(), value))
        .toList();
  }

  private <T> void gauge(String name, T source, ToDoubleFunction<T> value) {
    Gauge.builder(name, source, value).strongReference(true).register(registry);
  }

  private <T> void counter(String name, T source, ToDoubleFunction<T> value) {
    FunctionCounter.builder(name, source, value).register(registry);
  }
}
