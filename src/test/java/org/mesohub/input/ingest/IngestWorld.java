package org.mesohub.input.ingest;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.CommitPreparer;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Withdrawals;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.StoreException;

/** The write path over maps: a store, a log of one, and a committer between them. */
public final class IngestWorld implements ChunkStore, ReplicatedLog, RejectStore, AutoCloseable {
  public static final long NOON = 1_521_201_600_000_000L;
  public static final long MINUTE = 60_000_000L;

  public final Map<ChunkId, byte[]> stored = new ConcurrentHashMap<>();
  public final List<Integer> entries = new CopyOnWriteArrayList<>();
  public final Set<ChunkId> forgotten = ConcurrentHashMap.newKeySet();
  public final Leases leases = new Leases();
  public final Pins pins = new Pins();
  public final CatalogueMachine machine = new CatalogueMachine();
  public final CatalogueLog catalogue = new CatalogueLog(this, machine);
  public final ChunkSource chunks;
  public final QueryEngine engine;
  public final CommitPreparer drafter;
  public final Committer committer;

  /** Fails whatever is stored next, until taken away. */
  volatile @Nullable RuntimeException failure;

  /** Is asked whenever chunks are stored, and tells when that is over. */
  public volatile Supplier<Future<Void>> storing = Future::succeededFuture;

  /** The same for deletions. */
  public volatile Supplier<Future<Void>> deleting = Future::succeededFuture;

  /** Why there is no room; empty while there is. */
  public volatile Optional<String> shortage = Optional.empty();

  /** What others do before this node is confirmed as leader, once; and whether it is. */
  private final AtomicReference<Runnable> meanwhile = new AtomicReference<>(() -> {});

  public IngestWorld() {
    chunks =
        new ChunkSource() {
          @Override
          public Manifest manifest(ChunkId id) {
            return Manifest.decode(stored.get(id));
          }

          @Override
          public void forget(List<ChunkId> ids) {
            forgotten.addAll(ids);
          }

          @Override
          public Chunk chunk(ChunkId id) {
            if (!stored.containsKey(id)) {
              throw new StoreException(StoreException.Reason.NOT_FOUND, "no chunk " + id, null);
            }
            return Chunk.open(stored.get(id));
          }
        };
    engine = new QueryEngine(chunks);
    drafter =
        new CommitPreparer(
            engine,
            this,
            leases,
            pins,
            machine::state,
            Runnable::run,
            this::coding,
            Map::of,
            () -> NOON);
    committer =
        new Committer(
            new PutGroupCommit(catalogue, drafter, pins, this, () -> shortage, () -> 0), 4_096);
  }

  private DecimalCoding coding() {
    return committer.decimalCoding();
  }

  public CatalogueState state() {
    return machine.state();
  }

  /** Has others commit, or take over, after this node has looked and before it is confirmed. */
  public void meanwhile(Runnable others) {
    meanwhile.set(others);
  }

  /** Puts rows and waits for the outcome. */
  public PutOutcome put(Row... rows) throws Exception {
    return committer
        .put(info(null, "s", "?"), new PutRows.Few(batch(rows), Withdrawals.NONE), null)
        .get(30, TimeUnit.SECONDS);
  }

  /** Commits rows as another leader does. */
  public void commitElsewhere(Row... rows) {
    PreparedCommit draft =
        drafter.prepareGroup(state(), List.of(batch(rows)), Origin.local("s", ""));
    var command =
        CommitRows.newBuilder()
            .setBody(RunBodies.toProto(Objects.requireNonNull(draft.body())))
            .setCondemnEpoch(state().condemnEpoch())
            .addAllDays(draft.days())
            .addAllNetworks(draft.networks());
    catalogue.propose(Entry.newBuilder().setCommitRows(command));
  }

  /** A row of network 1: a station, minutes after noon, a whole temperature. */
  public record Row(String station, int minute, int value) {}

  public static ObservationBatch batch(Row... rows) {
    var builder = new BatchBuilder(16);
    int column = builder.column(VariableDictionary.mesowest().get(4));
    for (Row row : rows) {
      builder.addRow(builder.station(new StationKey("1", row.station)), NOON + row.minute * MINUTE);
      builder.decimal(column, row.value, 0);
    }
    return builder.build();
  }

  public static PutInfo info(PutOptions.@Nullable Token token, String source, String content) {
    var options = PutOptions.builder("somebody").source(source).token(token).build();
    ChunkId hash = ChunkId.of(content.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    return new PutInfo(
        "P".repeat(26),
        options,
        hash,
        "test",
        0,
        List.of(),
        0,
        1,
        1,
        null,
        PutFindings.NONE,
        TableReading.getDefaultInstance());
  }

  @Override
  public Future<Void> put(List<Blob> chunks) {
    RuntimeException broken = failure;
    if (broken != null) {
      return Future.failedFuture(broken);
    }
    chunks.forEach(chunk -> stored.put(chunk.id(), chunk.bytes()));
    return storing.get();
  }

  @Override
  public Future<Void> replace(Blob chunk) {
    return put(List.of(chunk));
  }

  @Override
  public Future<byte[]> get(ChunkId id) {
    return Future.succeededFuture(stored.get(id));
  }

  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    Set<ChunkId> here = new HashSet<>(ids);
    here.retainAll(stored.keySet());
    return Future.succeededFuture(here);
  }

  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    return deleting.get().map(allowed -> stored.keySet().removeAll(ids)).mapEmpty();
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    return Future.succeededFuture(new ArrayList<>(stored.keySet()));
  }

  @Override
  public Future<Void> compact() {
    return Future.succeededFuture();
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture((long) stored.size());
  }

  @Override
  public Future<Void> probe() {
    return Future.succeededFuture();
  }

  @Override
  public synchronized Future<byte[]> submit(byte[] entry) {
    entries.add(entry.length);
    return Future.succeededFuture(machine.apply(entries.size(), NOON + entries.size(), entry));
  }

  @Override
  public Future<Void> barrier() {
    try {
      meanwhile.getAndSet(() -> {}).run();
      return Future.succeededFuture();
    } catch (LogException e) {
      return Future.failedFuture(e);
    }
  }

  @Override
  public LogStatus status() {
    return new LogStatus("n", "n", "LEADER", 1, entries.size(), entries.size(), List.of("n"));
  }

  @Override
  public Future<Void> add(List<Rejected> rejects) {
    return Future.succeededFuture();
  }

  @Override
  public Future<List<Rejected>> find(@Nullable String put, int limit) {
    return Future.succeededFuture(List.of());
  }

  @Override
  public void close() {
    committer.close();
  }
}
