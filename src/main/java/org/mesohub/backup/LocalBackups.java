package org.mesohub.backup;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Backups;
import org.mesohub.api.Damage;
import org.mesohub.api.Repairs;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.ingest.Committer;
import org.mesohub.ingest.Leases;
import org.mesohub.ingest.Space;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.QueryEngine;
import org.mesohub.retrieval.ApiErrors;
import org.mesohub.retrieval.Pins;
import org.mesohub.store.ChunkStore;
import org.mesohub.upkeep.damage.DamageMonitor;
import org.mesohub.upkeep.damage.DropPlan;

/** Backs up and restores this node's cluster. */
public final class LocalBackups implements Backups {
  /** Copies made at once: each holds a whole catalogue as bytes, and the names of all chunks. */
  private static final int COPIES_MAX = 2;

  /** What copies and restores are made with. */
  public record Parts(
      Vertx vertx,
      CatalogueLog catalogue,
      ChunkSource chunks,
      ChunkStore store,
      Leases leases,
      Pins pins,
      Committer committer,
      Space space,
      IntSupplier featureLevel) {}

  private final Parts parts;
  private final QueryEngine queries;
  private final LocalRepairs repairs;
  private final DamageMonitor monitor;
  private final AtomicInteger copies = new AtomicInteger();
  private final LongAdder givenBytes = new LongAdder();
  private final AtomicBoolean restoring = new AtomicBoolean();

  public LocalBackups(Parts parts, LocalRepairs repairs, DamageMonitor monitor) {
    this(parts, new QueryEngine(parts.chunks), repairs, monitor);
  }

  /**
   * @param queries ranks the versions of a restored row by the configured owners
   */
  @Internal(shared = true)
  public LocalBackups(
      Parts parts, QueryEngine queries, LocalRepairs repairs, DamageMonitor monitor) {
    this.parts = parts;
    this.queries = queries;
    this.repairs = repairs;
    this.monitor = monitor;
  }

  /** Copies that are being made. */
  public int copies() {
    return copies.get();
  }

  /** Bytes of chunks that were read for copies so far. */
  public long givenBytes() {
    return givenBytes.sum();
  }

  public boolean isRestoring() {
    return restoring.get();
  }

  @Override
  public Repairs repairs() {
    return repairs;
  }

  @Override
  public Future<Copy> copy() {
    return copy(false);
  }

  @Override
  public Future<Copy> copySkippingDamage() {
    return copy(true);
  }

  private Future<Copy> copy(boolean skipDamage) {
    if (copies.incrementAndGet() > COPIES_MAX) {
      copies.decrementAndGet();
      return Future.failedFuture(
          ApiException.overloaded(
              COPIES_MAX + " backups are already in progress; try again when one has finished"));
    }
    Future<Copy> opened =
        parts.catalogue.linearizable().compose(ignored -> repairs.run(() -> pinned(skipDamage)));
    return ApiErrors.translated(opened.onFailure(failure -> copies.decrementAndGet()));
  }

  private Copy pinned(boolean skipDamage) {
    Damage damage = skipDamage ? monitor.checkReadingAll() : monitor.check();
    if (!skipDamage && !damage.isEmpty()) {
      throw new ApiException(
          Reason.CORRUPT,
          "%s cannot be read: %,d chunks are missing and %,d corrupt. %s%s"
              .formatted(
                  damage.affected(),
                  damage.missing(),
                  damage.corrupt(),
                  DamageMonitor.REMEDY,
                  BackupSnapshot.SKIP_HINT));
    }
    return parts
        .pins
        .pin(parts.catalogue::state)
        .handTo(
            pinned ->
                new BackupSnapshot(
                    pinned.state(),
                    damage.isEmpty()
                        ? null
                        : DropPlan.of(pinned.state(), parts.chunks, damage, damage.ids()),
                    parts.chunks,
                    parts.store,
                    givenBytes::add,
                    () -> {
                      pinned.pin().close();
                      copies.decrementAndGet();
                    }));
  }

  @Override
  public Restore restore() {
    return new LocalRestore(parts, queries, restoring);
  }
}
