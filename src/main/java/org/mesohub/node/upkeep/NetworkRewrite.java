package org.mesohub.node.upkeep;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.Day;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.RenameNetwork;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NetworkRename;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Merge;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Copies runs and station pages under a network's new name, with all versions. The copies need no
 * lease, because the entry conflicts after any garbage collection. Blocks; one thread at a time.
 */
final class NetworkRewrite {
  private static final long GET_TIMEOUT_MS = 15_000;

  private final NetworkRename rename;
  private final QueryEngine engine;
  private final ChunkSource chunks;
  private final ChunkStore store;
  private final Supplier<RunUpload> uploads;
  private final Map<RunRef, ByteString> manifests = new HashMap<>();
  private final Map<ChunkId, ByteString> pages = new HashMap<>();

  NetworkRewrite(
      NetworkRename rename,
      QueryEngine engine,
      ChunkSource chunks,
      ChunkStore store,
      Supplier<RunUpload> uploads) {
    this.rename = rename;
    this.engine = engine;
    this.chunks = chunks;
    this.store = store;
    this.uploads = uploads;
  }

  /**
   * Copies what earlier calls have not, and returns the command for a pinned state.
   *
   * @param between runs after each batch of rows
   */
  RenameNetwork.Builder prepare(CatalogueState state, Runnable between) {
    var command =
        RenameNetwork.newBuilder()
            .setNetwork(rename.from())
            .setNewName(rename.to())
            .setFollowsOwner(rename.followsOwner());
    Map<RunRef, SortedSet<Day>> days = state.daysByRun();
    for (RunRef run : rename.runs(state)) {
      SortedSet<Day> listing = Objects.requireNonNull(days.get(run));
      command.addManifests(
          manifests.computeIfAbsent(
              run,
              absent ->
                  hasNetwork(run)
                      ? stored(upload -> copy(run, listing, upload, between))
                      : ByteString.EMPTY));
    }
    Set<ChunkId> ofEdits = state.edits().pages();
    Set<ChunkId> kept = rename.keptPages(state);
    for (ChunkId page : state.stationPages()) {
      command.addPages(
          kept.contains(page)
              ? ByteString.copyFrom(page.hash())
              : pages.computeIfAbsent(
                  page, absent -> stored(upload -> copy(page, ofEdits.contains(page), upload))));
    }
    return command.setRunsEpoch(state.runsEpoch());
  }

  private ByteString stored(Function<RunUpload, byte[]> copy) {
    RunUpload upload = uploads.get();
    try {
      long bytes = 2 * CompactionPlan.heapBytes(ChunkLimits.ROWS_MAX);
      return ByteString.copyFrom(
          HeapPool.PROCESS.run(HeapPlan.COMPACTION, bytes, () -> copy.apply(upload)));
    } finally {
      upload.release();
    }
  }

  private boolean hasNetwork(RunRef run) {
    if (run.body() instanceof RunRef.Body.Inline inline) {
      return chunks.inline(inline.id(), inline.chunk()).stations().stream()
          .anyMatch(key -> key.network().equals(rename.from()));
    }
    return chunks.manifest(((RunRef.Body.Stored) run.body()).manifest()).runs().stream()
        .flatMap(List::stream)
        .anyMatch(chunk -> chunk.networks().contains(rename.from()));
  }

  private byte[] copy(ChunkId page, boolean hasEdits, RunUpload upload) {
    byte[] old = Blocking.await(store.get(page), GET_TIMEOUT_MS, "the store");
    ChunkId copy = upload.addPage(rename.page(old, hasEdits));
    upload.settle();
    return copy.hash();
  }

  /** The network's rows and the others each stay sorted, so a merge restores the key order. */
  private byte[] copy(RunRef run, SortedSet<Day> days, RunUpload upload, Runnable between) {
    var range = new TimeRange(days.first().startMicros(), days.last().endMicros());
    try (VersionCursor own = engine.versions(List.of(run), range);
        VersionCursor others = engine.versions(List.of(run), range);
        var merged =
            new Merge(
                List.<VersionCursor>of(
                    () -> next(own, days, true), () -> next(others, days, false)))) {
      for (VersionBatch batch = merged.next(); batch != null; batch = merged.next()) {
        upload.add(batch);
        between.run();
      }
    }
    upload.endChunk();
    return upload.finish(0) instanceof RunRef.Body.Stored body
        ? body.manifest().hash()
        : new byte[0];
  }

  private @Nullable VersionBatch next(VersionCursor versions, Set<Day> days, boolean ofNetwork) {
    for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
      ObservationBatch all = batch.rows();
      int[] rows =
          IntStream.range(0, all.rows())
              .filter(row -> all.stationAt(row).network().equals(rename.from()) == ofNetwork)
              .filter(row -> days.contains(Day.of(all.timeMicros()[row])))
              .toArray();
      if (rows.length > 0) {
        VersionBatch part = Batches.gather(batch, rows, rows.length);
        ObservationBatch renamed =
            NetworkAliases.resolve(
                Batches.withOwnStations(part.rows()), Map.of(rename.from(), rename.to()));
        return new VersionBatch(renamed, part.origins(), part.origin());
      }
    }
    return null;
  }
}
