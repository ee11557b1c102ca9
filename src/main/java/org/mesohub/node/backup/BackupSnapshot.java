package org.mesohub.node.backup;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Backups;
import org.mesohub.api.Repairs;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.node.upkeep.Inventory;
import org.mesohub.node.upkeep.damage.DropPlan;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Restores;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;
import org.pcollections.TreePMap;

/**
 * A pinned snapshot being backed up: the serialized catalogue and the chunks that it references.
 */
final class BackupSnapshot implements Backups.Copy {
  /** Ends the message of a backup that fails for a lost chunk. */
  static final String SKIP_HINT = ". 'mesohub backup --skip-damaged' copies the rest";

  private final Backups.Header header;
  private final @Nullable DropPlan plan;
  private final RejectPages rejects;
  private final byte[] catalogue;
  private final Map<ChunkId, Integer> chunks;
  private final ChunkStore store;
  private final Observer observer;
  private final List<String> omittedSecrets;
  private final AtomicBoolean open = new AtomicBoolean(true);

  /**
   * Registers that describe rows: whether there are more elsewhere, and who may see them. Of all
   * others, a backup has only {@link BackedUpSettings} and {@link RejectPages}.
   */
  static final List<String> OF_ROWS =
      List.of(
          NotedDays.COPIES,
          NotedDays.OVERFLOW,
          Sharing.CLOSED,
          Sharing.GIVEN,
          GuardedCopies.PREFIX,
          SharedRows.SENT_TO,
          SharedRows.PULLED_BY,
          SharedRows.EDITS_PULLED_BY);

  /**
   * @param given receives the length of each chunk that is read
   * @param completed records a complete backup
   * @param closed runs once, when the copy is closed
   */
  record Observer(IntConsumer given, Supplier<Future<Void>> completed, Runnable closed) {}

  /**
   * Reads every manifest; blocks.
   *
   * @param plan drops the content of lost chunks from the copy; null when nothing is lost
   * @param observer receives the progress and the end
   */
  BackupSnapshot(
      CatalogueState source,
      @Nullable DropPlan plan,
      ChunkSource manifests,
      ChunkStore store,
      BackedUpSettings.Saved settings,
      RejectPages rejects,
      Observer observer) {
    CatalogueState state = plan == null ? source : plan.state();
    this.catalogue =
        Snapshots.encode(state.withRegisters(registers(state.registers(), settings, rejects)));
    if (catalogue.length > Restores.BYTES_MAX) {
      throw ApiException.invalid(
          "the catalogue takes "
              + catalogue.length
              + " bytes, more than the "
              + Restores.BYTES_MAX
              + " that can be restored; most of it is put tokens, try again a day later");
    }
    Inventory inventory = Inventory.of(state, plan == null ? manifests : plan.chunks());
    Map<ChunkId, Integer> chunks = new HashMap<>(inventory.chunkBytes());
    inventory.manifests().forEach(id -> chunks.put(id, 0));
    rejects.chunks().forEach((id, bytes) -> chunks.put(id, bytes.length));
    this.header =
        new Backups.Header(
            Backups.FORMAT,
            state.clusterId(),
            source.commit(),
            state.timeMicros(),
            catalogue.length,
            chunks.size(),
            chunks.values().stream().mapToLong(Integer::longValue).sum(),
            ChunkId.of(catalogue));
    this.plan = plan;
    this.rejects = rejects;
    this.chunks = Map.copyOf(chunks);
    this.store = store;
    this.observer = observer;
    this.omittedSecrets = settings.omitted();
  }

  /** A restore gives every register a new version, so those of a backup carry no meaning. */
  private static Registers registers(
      Registers all, BackedUpSettings.Saved settings, RejectPages rejects) {
    var kept = new TreeMap<String, Registers.Value>();
    all.only(OF_ROWS)
        .byName()
        .forEach((name, value) -> kept.put(name, new Registers.Value(1, value.bytes())));
    settings.registers().forEach((name, bytes) -> kept.put(name, new Registers.Value(1, bytes)));
    rejects.registers().forEach((name, bytes) -> kept.put(name, new Registers.Value(1, bytes)));
    return new Registers(1, TreePMap.from(kept));
  }

  @Override
  public List<String> omittedSecrets() {
    return omittedSecrets;
  }

  @Override
  public Future<Void> completed() {
    return observer.completed.get();
  }

  @Override
  public Backups.Header header() {
    return header;
  }

  @Override
  public Repairs.@Nullable Dropped leftOut() {
    return plan == null ? null : plan.dropped();
  }

  @Override
  public byte[] catalogue() {
    return catalogue;
  }

  @Override
  public Map<ChunkId, Integer> chunks() {
    return chunks;
  }

  @Override
  public Future<byte[]> chunk(ChunkId id) {
    return chunks.containsKey(id)
        ? ApiErrors.translated(read(id)).map(this::counted)
        : Future.failedFuture(ApiException.invalid("chunk " + id + " is not part of this backup"));
  }

  private Future<byte[]> read(ChunkId id) {
    byte[] made = rejects.chunks().getOrDefault(id, plan == null ? null : plan.made().get(id));
    return made != null
        ? Future.succeededFuture(made)
        : store
            .get(id)
            .recover(e ->
                Future.failedFuture(
                    StoreException.isDamage(e)
                        ? new ApiException(Reason.CORRUPT, e.getMessage() + SKIP_HINT, e)
                        : e));
  }

  private byte[] counted(byte[] chunk) {
    observer.given.accept(chunk.length);
    return chunk;
  }

  @Override
  public void close() {
    if (open.compareAndSet(true, false)) {
      observer.closed.run();
    }
  }
}
