package org.mesohub.node.backup;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Backups;
import org.mesohub.api.Damage;
import org.mesohub.api.Repairs;
import org.mesohub.api.settings.PausedAccess;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.Space;
import org.mesohub.node.upkeep.damage.DamageMonitor;
import org.mesohub.node.upkeep.damage.DropPlan;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backs up and restores this node's cluster. */
public final class LocalBackups implements Backups {
  /** Copies made at once: each holds a whole catalogue as bytes, and the names of all chunks. */
  private static final int COPIES_MAX = 2;

  private static final Logger LOG = LoggerFactory.getLogger(LocalBackups.class);

  /** The register with the end of the last backup: microseconds, as decimal text. */
  private static final String LAST = "backup/last";

  private static final long RECORD_TIMEOUT_MS = 2_000;

  /** What copies and restores are made with. */
  public record Parts(
      Vertx vertx,
      CatalogueLog catalogue,
      ChunkSource chunks,
      ChunkStore store,
      Leases leases,
      Pins pins,
      Committer committer,
      Space space) {}

  private final Parts parts;
  private final QueryEngine queries;
  private final LocalRepairs repairs;
  private final DamageMonitor monitor;
  private final AtomicInteger copies = new AtomicInteger();
  private final LongAdder givenBytes = new LongAdder();
  private final AtomicBoolean restoring = new AtomicBoolean();
  private volatile ServiceAccess service = ServiceAccess.NONE;

  /**
   * @param queries ranks the versions of a restored row by the configured owners
   */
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
    return copy(false, false);
  }

  @Override
  public Future<Copy> copySkippingDamage() {
    return copy(true, false);
  }

  @Override
  public Future<Copy> copy(boolean skipDamage, boolean withSecrets) {
    if (copies.incrementAndGet() > COPIES_MAX) {
      copies.decrementAndGet();
      return Future.failedFuture(
          ApiException.overloaded(
              COPIES_MAX + " backups are already in progress; try again when one has finished"));
    }
    Future<Copy> opened =
        parts
            .catalogue
            .linearizable()
            .compose(ignored -> repairs.run(() -> pinned(skipDamage, withSecrets)));
    return ApiErrors.translated(opened.onFailure(failure -> copies.decrementAndGet()));
  }

  private Copy pinned(boolean skipDamage, boolean withSecrets) {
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
        .handTo(pinned ->
            new BackupSnapshot(
                pinned.state(),
                damage.isEmpty()
                    ? null
                    : DropPlan.of(pinned.state(), parts.chunks, damage, damage.ids()),
                parts.chunks,
                parts.store,
                BackedUpSettings.of(pinned.state().registers(), service, withSecrets),
                rejects(skipDamage),
                new BackupSnapshot.Observer(
                    givenBytes::add,
                    this::recordBackup,
                    () -> {
                      pinned.pin().close();
                      copies.decrementAndGet();
                    })));
  }

  private RejectPages rejects(boolean skipDamage) {
    var pages = new RejectPages();
    RejectStore store = service.rejects();
    try {
      if (store != null) {
        pages.read(store);
      }
    } catch (StoreException e) {
      if (!skipDamage) {
        throw new ApiException(
            StoreException.isDamage(e) ? Reason.CORRUPT : Reason.UNAVAILABLE,
            "the rejected rows cannot be read: " + e.getMessage() + BackupSnapshot.SKIP_HINT,
            e);
      }
      LOG.warn("the backup omits rejected rows that cannot be read: {}", e.toString());
    }
    return pages;
  }

  /** A backup must also succeed on a cluster that can commit nothing more. */
  private Future<Void> recordBackup() {
    var now = ByteString.copyFromUtf8(Long.toString(service.nowMicros()));
    var entry =
        Entry.newBuilder().setSetRegister(parts.catalogue.state().registers().change(LAST, now));
    return parts
        .catalogue
        .submit(entry)
        .timeout(RECORD_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .onFailure(e -> LOG.warn("the time of a backup was not recorded: {}", e.toString()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  @Override
  public long lastBackupMicros() {
    Registers.Value last = parts.catalogue.state().registers().get(LAST);
    return last == null ? 0 : Long.parseLong(last.bytes().toStringUtf8());
  }

  @Override
  public boolean hasPausedAccess() {
    return !PausedAccess.describe(parts.catalogue.state().registers()).isEmpty();
  }

  /** Call it before the ports open. */
  public void serve(ServiceAccess access) {
    service = access;
  }

  @Override
  public Restore restore() {
    return new LocalRestore(parts, queries, restoring, service);
  }
}
