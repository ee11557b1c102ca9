package org.mesohub.node.upkeep.damage;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Damage;
import org.mesohub.api.Repairs;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.proto.internal.v1.DayDrop;
import org.mesohub.proto.internal.v1.DropDamaged;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refills lost chunks, or commits a {@link DropPlan}. For the leader; every method blocks. */
public final class Repairer {
  private static final Logger LOG = LoggerFactory.getLogger(Repairer.class);

  private static final long STORE_TIMEOUT_MS = 60_000;

  /** Attempts beside the puts, and as many again while puts wait. */
  private static final int ATTEMPTS = 3;

  /** What repairs work with. */
  public record Parts(
      CatalogueLog catalogue,
      ChunkSource chunks,
      ChunkStore store,
      Leases leases,
      Pins pins,
      Committer committer) {}

  private final Parts parts;
  private final DamageMonitor monitor;

  public Repairer(Parts parts, DamageMonitor monitor) {
    this.parts = parts;
    this.monitor = monitor;
  }

  public DamageMonitor monitor() {
    return monitor;
  }

  /** See {@link Repairs#refill}. */
  public void refill(List<Blob> chunks) {
    for (Blob chunk : chunks) {
      if (!ChunkId.of(chunk.bytes()).equals(chunk.id())) {
        throw ApiException.invalid(
            "chunk " + chunk.id() + " does not match its hash; nothing was changed");
      }
    }
    List<Blob> lost = chunks.stream().filter(chunk -> monitor.isLost(chunk.id())).toList();
    Blocking.await(parts.store.put(lost), STORE_TIMEOUT_MS, "the store");
    LOG.info("{} lost chunks were restored", lost.size());
  }

  /** See {@link Repairs#drop}. */
  public Repairs.Dropped drop(Set<ChunkId> ids, boolean dryRun) {
    return drop((state, damage) -> DropPlan.of(state, parts.chunks, damage, ids), dryRun);
  }

  /** The plan for the known lost rows that a deletion covers; null when there are none. */
  public @Nullable DropPlan planDeletion(CatalogueState pinned, Selection deleted) {
    if (monitor.latest().days().keySet().stream()
        .allMatch(day -> day.range().intersect(deleted.range()).isEmpty())) {
      return null;
    }
    DropPlan plan = DropPlan.ofDeletion(pinned, parts.chunks, monitor.check(), deleted);
    return plan.entries().isEmpty() ? null : plan;
  }

  /** Gives up the lost rows that a committed deletion covers. */
  public void dropDeleted(Selection deleted) {
    if (!monitor.latest().isEmpty()) {
      drop((state, damage) -> DropPlan.ofDeletion(state, parts.chunks, damage, deleted), false);
    }
  }

  private Repairs.Dropped drop(
      BiFunction<CatalogueState, Damage, DropPlan> planner, boolean dryRun) {
    parts.catalogue.confirmed();
    List<Repairs.DayLoss> days = new ArrayList<>();
    for (int attempt = 0; attempt < 2 * ATTEMPTS; attempt++) {
      Damage damage = monitor.check();
      Repairs.Dropped dropped =
          attempt < ATTEMPTS
              ? attempt(planner, damage, dryRun, days)
              : exclusively(() -> attempt(planner, damage, dryRun, days));
      if (dropped != null) {
        monitor.check();
        return dropped;
      }
    }
    throw ApiException.overloaded(
        "other commits kept changing the damaged days; run 'mesohub repair --drop-damaged' again");
  }

  private Repairs.@Nullable Dropped exclusively(Callable<Repairs.@Nullable Dropped> work) {
    return Blocking.await(
        Future.fromCompletionStage(parts.committer.exclusively(work)),
        Long.MAX_VALUE,
        "the committer");
  }

  /**
   * @param days gathers the days that are dropped, over all attempts
   * @return null when another commit came between
   */
  private Repairs.@Nullable Dropped attempt(
      BiFunction<CatalogueState, Damage, DropPlan> planner,
      Damage damage,
      boolean dryRun,
      List<Repairs.DayLoss> days) {
    try (Pins.Pinned pinned = parts.pins.pin(parts.catalogue::rows)) {
      DropPlan plan = planner.apply(pinned.state(), damage);
      Repairs.Dropped all = plan.dropped();
      if (dryRun || plan.entries().isEmpty()) {
        return all;
      }
      var upload = new RunUpload(parts.store, parts.leases, parts.catalogue::state);
      return Leases.releaseAfter(() -> commit(plan, days, upload), upload::release)
          ? new Repairs.Dropped(
              List.copyOf(days),
              all.stationPages(),
              all.objectCount(),
              all.objects(),
              all.uploads())
          : null;
    }
  }

  private boolean commit(DropPlan plan, List<Repairs.DayLoss> days, RunUpload upload) {
    plan.made().values().forEach(upload::addPage);
    upload.settle();
    Iterator<Repairs.DayLoss> losses = plan.dropped().days().iterator();
    for (DropDamaged entry : plan.entries()) {
      if (!parts.catalogue.propose(Entry.newBuilder().setDropDamaged(entry)).hasDone()) {
        return false;
      }
      for (DayDrop day : entry.getDaysList()) {
        if (day.getChanged()) {
          Repairs.DayLoss loss = losses.next();
          days.add(loss);
          LOG.warn(
              "lost chunks of {} were dropped: {} rows are gone, {} are left",
              loss.day(),
              loss.rowsLost(),
              loss.rowsLeft());
        }
      }
      if (entry.getDaysCount() == 0) {
        LOG.warn(
            "lost chunks were dropped: {} station pages and {} objects are gone",
            entry.getStationPagesCount(),
            entry.hasObjects() ? plan.dropped().objectCount() : 0);
      }
    }
    return true;
  }
}
