package org.mesohub.node.backup;

import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Backups;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RestoreMerge;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.node.upkeep.Inventory;
import org.mesohub.node.upkeep.References;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Probe;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.RestoreOverlay;
import org.mesohub.storage.catalog.Restores;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.support.concurrent.Optimistic;

/**
 * A restore in progress. It protects its chunks from garbage collection until it ends. Its log
 * entries are validated against the collector's marks as of a state in which all chunks were
 * stored, so that even if that protection is lost, no catalogue references a deleted chunk.
 */
final class LocalRestore implements Backups.Restore {
  private static final long PUT_TIMEOUT_MS = 60_000;

  /** Ids looked for in the store at once. */
  private static final int PAGE = 4_096;

  private final LocalBackups.Parts parts;
  private final QueryEngine queries;
  private final ServiceAccess service;

  /** Whether any restore runs. */
  private final AtomicBoolean restoring;

  private final Set<ChunkId> held = new HashSet<>();
  private ByteArrayOutputStream received = new ByteArrayOutputStream();
  private Backups.@Nullable Header header;

  /** The catalogue, once it is whole. */
  private @Nullable CatalogueState copied;

  private boolean mergeAllowed;
  private boolean withAccess = true;

  /** Those of the first attempt to commit; a later one finds them stored. */
  private volatile @Nullable RestoredSettings restoredSettings;

  private boolean entered;
  private boolean finishing;
  private boolean closed;

  LocalRestore(
      LocalBackups.Parts parts,
      QueryEngine queries,
      AtomicBoolean restoring,
      ServiceAccess service) {
    this.service = service;
    this.parts = parts;
    this.queries = queries;
    this.restoring = restoring;
  }

  @Override
  public void allowMerge() {
    mergeAllowed = true;
  }

  @Override
  public void leaveAccessOut() {
    withAccess = false;
  }

  @Override
  public List<String> settings() {
    RestoredSettings restored = restoredSettings;
    return restored == null ? List.of() : restored.report(parts.catalogue().state().registers());
  }

  @Override
  public Future<Void> header(Backups.Header copy) {
    if (copy.format() != Backups.FORMAT) {
      return invalid(
          "backup of format "
              + copy.format()
              + ": this release supports format "
              + Backups.FORMAT
              + "; use the release that wrote it, or a newer one");
    }
    if (copy.catalogueBytes() < 1 || copy.catalogueBytes() > Restores.BYTES_MAX) {
      return invalid(
          "a catalogue of "
              + copy.catalogueBytes()
              + " bytes cannot be restored: expected 1 to "
              + Restores.BYTES_MAX);
    }
    if (!enter()) {
      return Future.failedFuture(
          ApiException.overloaded("another restore is in progress; nothing was changed"));
    }
    header = copy;
    return ApiErrors.translated(parts.catalogue().linearizable().mapEmpty());
  }

  @Override
  public Future<Void> catalogue(byte[] piece) {
    Backups.Header copy = header;
    if (copy == null) {
      return invalid("the header must precede the catalogue");
    }
    if (received.size() + piece.length > copy.catalogueBytes()) {
      return invalid("the catalogue is longer than the header declares");
    }
    received.writeBytes(piece);
    return received.size() < copy.catalogueBytes()
        ? Future.succeededFuture()
        : blocking(() -> read(copy));
  }

  private void read(Backups.Header copy) {
    byte[] bytes = received.toByteArray();
    received = new ByteArrayOutputStream(0);
    if (!ChunkId.of(bytes).equals(copy.catalogueId())) {
      throw ApiException.invalid("the catalogue does not match the hash in the header");
    }
    CatalogueState backup;
    try {
      backup = Snapshots.decode(bytes);
    } catch (RuntimeException e) {
      throw new ApiException(
          Reason.INVALID, "the catalogue of the backup cannot be read: " + e.getMessage(), e);
    }
    requireRestorable(parts.catalogue().state(), backup);
    copied = backup;
  }

  private void requireRestorable(CatalogueState here, CatalogueState backup) {
    String refusal = RestoreOverlay.refusal(here, backup, mergeAllowed);
    if (refusal != null) {
      throw ApiException.invalid(refusal);
    }
    BackedUpSettings.requireSameNames(here, backup);
    // A snapshot does not say which versions its chunks have.
    int level = Math.max(Snapshots.levelOf(backup), Snapshots.WITH_COMPACT_DECIMALS);
    if (!parts.committer().mayWrite(level)) {
      throw ApiException.unavailable(
          "not every member is known to read this backup; nothing was changed: start and upgrade all members");
    }
  }

  private RestoredSettings settings(CatalogueState here, CatalogueState backup) {
    return new RestoredSettings(here.registers(), service, backup.registers(), withAccess);
  }

  @Override
  public Future<Void> chunks(List<Blob> chunks) {
    return copied == null
        ? invalid("the complete catalogue must precede the chunks")
        : blocking(() -> store(chunks));
  }

  private void store(List<Blob> chunks) {
    Optional<String> shortage = parts.space().shortage();
    if (shortage.isPresent()) {
      throw ApiException.overloaded(shortage.get());
    }
    for (Blob chunk : chunks) {
      if (!ChunkId.of(chunk.bytes()).equals(chunk.id())) {
        throw ApiException.invalid(
            "chunk " + chunk.id() + " does not match its hash; nothing was changed");
      }
      hold(chunk.id());
      RunUpload.awaitRemoval(parts.catalogue()::state, chunk.id());
    }
    Blocking.await(parts.store().put(chunks), PUT_TIMEOUT_MS, "the store");
  }

  @Override
  public Future<Backups.Restored> finish() {
    CatalogueState state = copied;
    if (state == null) {
      return invalid("the restore ended before its catalogue was complete");
    }
    synchronized (this) {
      if (closed) {
        return invalid("the restore was aborted");
      }
      finishing = true;
    }
    return ApiErrors.translated(
            parts
                .vertx()
                .executeBlocking(() -> named(state), false)
                .compose(inventory -> replace(state, inventory, 1))
                .compose(restored -> awaitTokens().map(restored)))
        .onComplete(ended -> ended(ended.cause()));
  }

  /** Never fails, because the restore is committed. */
  private Future<Void> awaitTokens() {
    RestoredSettings restored = restoredSettings;
    return restored != null && restored.hasTokens()
        ? blocking(service::awaitTokens).otherwiseEmpty()
        : Future.succeededFuture();
  }

  /** What the copied catalogue names, all of which has come. */
  private Inventory named(CatalogueState state) {
    needs(state.stationPages());
    for (RunRef run : References.storedRuns(state).keySet()) {
      needs(List.of(((RunRef.Body.Stored) run.body()).manifest()));
    }
    Inventory inventory = Inventory.of(state, new RestoreChunkSource(parts.chunks(), this::needs));
    needs(inventory.chunkBytes().keySet());
    RejectPages.restore(state, this::needs, parts.store(), service.rejects());
    return inventory;
  }

  private synchronized void needs(Collection<ChunkId> ids) {
    for (ChunkId id : ids) {
      if (!held.contains(id)) {
        throw ApiException.invalid(
            "chunk " + id + " of the catalogue was not sent; nothing was changed");
      }
    }
  }

  private Future<Backups.Restored> replace(CatalogueState state, Inventory inventory, int attempt) {
    return parts
        .vertx()
        .executeBlocking(() -> epochWithAll(inventory), false)
        .compose(epoch ->
            Future.fromCompletionStage(
                parts.committer().exclusively(() -> propose(state, epoch)),
                parts.vertx().getOrCreateContext()))
        .compose(outcome -> {
          Applied applied = outcome.applied;
          if (applied.hasDone()) {
            return Future.succeededFuture(restored(outcome.state, inventory));
          }
          if (applied.hasConflict() && attempt < Optimistic.ATTEMPTS_MAX) {
            return replace(state, inventory, attempt + 1);
          }
          return Future.failedFuture(
              applied.hasConflict()
                  ? ApiException.unavailable(
                      applied.getConflict().getWhat() + "; nothing was changed, try again")
                  : ApiException.invalid(applied.getRefused().getMessage()));
        });
  }

  /** Number of condemnations as of a state in which everything was stored and stayed so. */
  private long epochWithAll(Inventory inventory) {
    CatalogueState now = parts.catalogue().state();
    Set<ChunkId> all = new HashSet<>(inventory.chunkBytes().keySet());
    all.addAll(inventory.manifests());
    boolean whole = Collections.disjoint(now.condemned(), all);
    List<ChunkId> ids = List.copyOf(all);
    for (int from = 0; whole && from < ids.size(); from += PAGE) {
      List<ChunkId> page = ids.subList(from, Math.min(ids.size(), from + PAGE));
      whole =
          Blocking.await(parts.store().present(page), PUT_TIMEOUT_MS, "the store").size()
              == page.size();
    }
    if (!whole) {
      throw ApiException.unavailable(
          "chunks of the restore were removed concurrently; nothing was changed, try again");
    }
    return now.condemnEpoch();
  }

  /** The log's response to the proposal of a state. */
  private record Outcome(Applied applied, CatalogueState state) {}

  /** Runs between two commits, so that the proposed state includes every acknowledged put. */
  private Outcome propose(CatalogueState backup, long epoch) {
    // The catalogue gets the current time, by which the restore is numbered.
    parts.catalogue().propose(Entry.newBuilder().setProbe(Probe.getDefaultInstance()));
    try (Pins.Pinned pinned = parts.pins().pin(parts.catalogue()::state)) {
      CatalogueState here = pinned.state();
      requireRestorable(here, backup);
      RestoredSettings settings = settings(here, backup);
      if (restoredSettings == null) {
        restoredSettings = settings;
      }
      // The tokens precede the rows, which are therefore never open.
      List<Entry.Builder> entries = settings.entries();
      entries.addAll(notes(backup));
      var merge =
          new RestoreMerge(queries, parts.store(), parts.leases(), parts.catalogue()::state);
      return Leases.releaseAfter(
          () -> {
            CatalogueState merged = merge.merge(here, backup);
            byte[] encoded = Snapshots.encode(merged);
            if (here.commit() > 0) {
              entries.add(RestoreOverlay.permit(here, encoded));
            }
            return new Outcome(propose(entries, encoded, epoch), merged);
          },
          merge::release);
    }
  }

  private Applied propose(List<Entry.Builder> entries, byte[] bytes, long epoch) {
    Applied applied = Applied.getDefaultInstance();
    entries.addAll(Restores.entries(bytes, epoch));
    for (Entry.Builder entry : entries) {
      applied = parts.catalogue().propose(entry);
      if (!applied.hasDone()) {
        break;
      }
    }
    return applied;
  }

  /** What is to be known of the rows before they are here. */
  private List<Entry.Builder> notes(CatalogueState state) {
    Registers here = parts.catalogue().state().registers();
    List<Entry.Builder> notes = new ArrayList<>();
    state
        .registers()
        .only(BackupSnapshot.OF_ROWS)
        .byName()
        .forEach((name, value) -> {
          Registers.Value before = here.get(name);
          if (before == null || !before.bytes().equals(value.bytes())) {
            long basis = before == null ? 0 : before.version();
            notes.add(Registers.entry(name, basis, value.bytes()));
          }
        });
    return notes;
  }

  private static Backups.Restored restored(CatalogueState state, Inventory inventory) {
    return new Backups.Restored(
        state.commit(),
        state.days().size(),
        state.rows(),
        inventory.chunkBytes().size() + inventory.manifests().size(),
        inventory.chunkBytes().values().stream().mapToLong(Integer::longValue).sum());
  }

  private synchronized boolean enter() {
    boolean free = !closed && !entered && restoring.compareAndSet(false, true);
    entered |= free;
    return free;
  }

  private synchronized void hold(ChunkId id) {
    if (closed) {
      throw ApiException.unavailable("the restore was aborted");
    }
    if (held.add(id)) {
      parts.leases().hold(id);
    }
  }

  @Override
  public synchronized void cancel() {
    if (!finishing) {
      close();
    }
  }

  private synchronized void ended(@Nullable Throwable failure) {
    if (failure instanceof ApiException told && told.reason() == Reason.INDETERMINATE) {
      // What may still be restored keeps its chunks until the node restarts and knows.
      held.clear();
    }
    close();
  }

  private synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    parts.leases().release(held);
    held.clear();
    if (entered) {
      restoring.set(false);
    }
  }

  private Future<Void> blocking(Runnable work) {
    return ApiErrors.translated(
        parts.vertx().executeBlocking(Executors.callable(work, null), false));
  }

  private static <T> Future<T> invalid(String message) {
    return Future.failedFuture(ApiException.invalid(message));
  }
}
