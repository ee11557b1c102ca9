package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ComparedPut;
import org.mesohub.storage.scan.FoundRows;
import org.mesohub.storage.scan.HotKeys;
import org.mesohub.storage.scan.KeyFilter;
import org.mesohub.storage.scan.KnownKeys;
import org.mesohub.storage.scan.PutKeys;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Conflicts;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.PutDiff;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.SourceRepeats;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionDiff;
import org.mesohub.storage.segment.Withdrawals;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a commit: diffs sorted rows against a snapshot and uploads the changed cells. The result
 * is validated at commit time. Blocks; for worker threads.
 */
public final class CommitPreparer {
  private static final Logger LOG = LoggerFactory.getLogger(CommitPreparer.class);

  /**
   * Most keys in the in-memory index of stored keys: 64 MiB at 8 bytes each. The heap plan may
   * allow fewer.
   */
  private static final long INDEXED_KEYS_MAX = 1 << 23;

  /**
   * Most rows read to index a day while a small put waits; larger days are indexed in the
   * background.
   */
  private static final int FOREGROUND_INDEX_ROWS_MAX = 1 << 16;

  /**
   * Most keys whose versions are resolved in the first read. Merging so few is cheap, and avoids
   * reading a corrected key twice.
   */
  private static final int MERGED_KEYS_MAX = 128;

  /**
   * Most keys of a prepared commit that are diffed again after concurrent commits wrote them; the
   * size of a small put.
   */
  private static final int RECOUNTED_KEYS_MAX = 2_048;

  /** What decides the bytes of the chunks of a put, besides its rows. */
  private record Encoding(PutSource source, DecimalCoding decimals) {}

  private final QueryEngine engine;
  private final ChunkStore store;
  private final Leases leases;
  private final Pins pins;
  private final Supplier<CatalogueState> catalogue;
  private final Supplier<Map<String, String>> licences;
  private final Executor encoders;
  private final Supplier<DecimalCoding> coding;
  private final LongSupplier clockMicros;

  /** The stored keys of the days that receive small puts; queried on the committer's thread. */
  private final KnownKeys keyIndex;

  private final HotKeys hot;
  private volatile Supplier<Map<StationKey, Set<Column>>> held = Map::of;
  private final RecentStations recent = new RecentStations();

  private final KeyIndexLoader indexLoader = new KeyIndexLoader(this::loadIndex, System::nanoTime);

  /**
   * @param encoders threads that encode in parallel with the preparing thread
   * @param licences network → licence of rows whose put names none
   */
  public CommitPreparer(
      QueryEngine engine,
      ChunkStore store,
      Leases leases,
      Pins pins,
      Supplier<CatalogueState> catalogue,
      Executor encoders,
      Supplier<DecimalCoding> coding,
      Supplier<Map<String, String>> licences,
      LongSupplier clockMicros) {
    this.engine = engine;
    this.store = store;
    this.leases = leases;
    this.pins = pins;
    this.catalogue = catalogue;
    this.encoders = encoders;
    this.coding = coding;
    this.licences = licences;
    this.clockMicros = clockMicros;
    this.keyIndex =
        new KnownKeys(
            engine,
            Math.min(INDEXED_KEYS_MAX, HeapPlan.KEY_INDEX.bytes() / Long.BYTES),
            FOREGROUND_INDEX_ROWS_MAX,
            indexLoader::request);
    this.hot =
        new HotKeys(
            engine, e -> LOG.warn("the cached key index is unreadable and is discarded", e));
  }

  /** Sets the columns that are sent only when they change. Call it before any put. */
  public void findHeldIn(Supplier<Map<StationKey, Set<Column>>> columns) {
    held = columns;
  }

  ObjectIndex objectIndex() {
    return new ObjectIndex(engine.chunks()::page);
  }

  /** Whether a day's key index is being loaded in the background. */
  boolean isLoadingIndex() {
    return indexLoader.isBusy();
  }

  private void loadIndex(Day day) {
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      keyIndex.learn(pinned.state(), day);
    }
  }

  /**
   * Diffs rows like a small put but stores nothing; returns the number of new rows. Call it on the
   * committer's thread.
   */
  long compare(CatalogueState basis, ObservationBatch rows) {
    Origin origin = Origin.local("", "");
    ObservationBatch sorted = Sorter.sort(rows, origin).batch().rows();
    PreparedCommit prepared =
        new Preparation(basis, List.of(PutSource.of(origin)), true, Withdrawals.NONE, coding.get())
            .run(p -> p.addSmall(sorted, new int[rows.rows()]));
    return prepared.tallies().get(0).stored();
  }

  public PreparedCommit prepare(
      CatalogueState basis, PutRows rows, PutSource source, boolean dryRun) {
    DecimalCoding present = coding.get();
    // A lost chunk may be of a release that coded decimals as written, or stored no meanings.
    List<Encoding> repairs =
        dryRun || rows instanceof PutRows.Stamped
            ? List.of()
            : Stream.of(
                    new Encoding(source, present),
                    new Encoding(source, DecimalCoding.AS_WRITTEN),
                    new Encoding(source.withoutMeanings(), DecimalCoding.AS_WRITTEN))
                .distinct()
                .toList();
    List<PreparedCommit> restored = new ArrayList<>();
    try {
      while (true) {
        try {
          return prepareOnce(basis, rows, new Encoding(source, present), dryRun);
        } catch (StoreException e) {
          if (restored.size() == repairs.size() || !StoreException.isDamage(e)) {
            throw e;
          }
          restored.add(storeUncompared(basis, rows, repairs.get(restored.size())));
        }
      }
    } finally {
      restored.forEach(PreparedCommit::release);
    }
  }

  /**
   * Uploads the chunks that the rows would produce in an empty store. Chunks are content-addressed,
   * so this restores lost chunks that the same file once produced; any others become garbage.
   */
  private PreparedCommit storeUncompared(CatalogueState basis, PutRows rows, Encoding encoding) {
    PutRows fresh =
        rows instanceof PutRows.Sorted sorted
            ? new PutRows.Sorted(sorted.batch(), sorted.withdrawals())
            : rows;
    return prepareOnce(CatalogueState.empty(basis.clusterId()), fresh, encoding, false);
  }

  private PreparedCommit prepareOnce(
      CatalogueState basis, PutRows rows, Encoding encoding, boolean dryRun) {
    PutSource source = encoding.source;
    var preparation =
        new Preparation(basis, List.of(source), dryRun, rows.withdrawals(), encoding.decimals);
    if (rows instanceof PutRows.Stamped stamped) {
      return preparation.run(
          stamped.wereAside()
              ? p -> p.addAside(stamped.batch())
              : p -> p.addStamped(stamped.batch()));
    }
    if (rows instanceof PutRows.Sorted sorted) {
      return preparation.run(p -> p.addSorted(sorted.batch().rows(), sorted.found()));
    }
    return preparation.run(p -> p.add(rows, source));
  }

  /**
   * Updates the key caches once this node has applied a commit. Call it on the committer's thread.
   */
  void committed(PreparedCommit prepared, long commit) {
    List<StationKey> stations = prepared.stations();
    // Without rows, the number may be that of an earlier commit.
    if (stations != null && prepared.body() != null) {
      recent.add(commit, stations);
    }
    keyIndex.committed(prepared.basis(), catalogue.get(), commit, prepared.keys());
  }

  /**
   * Validates a prepared commit against a later state and rebases it. Returns null if it would now
   * write different cells, its chunks may be marked for GC, or validation would read more than
   * {@code rowsMax} rows.
   */
  public @Nullable PreparedCommit rebased(
      PreparedCommit prepared, CatalogueState current, long rowsMax) {
    CatalogueState basis = prepared.basis();
    var deltas = new ArrayList<DayDelta>(prepared.days().size());
    var changed = new ArrayList<Day>();
    for (DayDelta delta : prepared.days()) {
      var day = new Day(delta.getEpochDay());
      long version = current.dayVersion(day);
      if (version != delta.getBasis()) {
        changed.add(day);
      }
      deltas.add(delta.toBuilder().setBasis(version).build());
    }
    if (!leases.keptBetween(basis.condemnEpoch(), current.condemnEpoch())
        || current.edits().rebindsPutsAfter(basis.commit())
        || current.mayHaveDeleted(basis.commit(), changed.stream())) {
      return null;
    }
    List<StationKey> stations = prepared.stations();
    if (changed.isEmpty()
        || (stations != null && recent.areUntouched(stations, basis.commit(), current.commit()))) {
      return prepared.at(current, deltas);
    }
    ComparedPut compared = prepared.compared();
    int touchedMax = compared == null ? 0 : RECOUNTED_KEYS_MAX;
    Set<Long> touched =
        prepared.keys().touched(engine, current, changed, basis.commit(), rowsMax, touchedMax);
    if (touched == null) {
      return null;
    }
    if (compared == null || touched.isEmpty()) {
      return prepared.at(current, deltas);
    }
    ComparedPut.Recount recount = compared.recount(engine, current, touched);
    return recount == null ? null : prepared.at(current, deltas).recounted(recount);
  }

  /** Prepares several small puts of one origin as one commit; for the committer's thread. */
  public PreparedCommit prepareGroup(
      CatalogueState basis, List<ObservationBatch> puts, Origin origin) {
    return prepareGroup(
        basis,
        puts,
        Collections.nCopies(puts.size(), PutSource.of(origin)),
        Withdrawals.NONE,
        true);
  }

  /**
   * Prepares puts with equal withdrawals as one commit. Puts of different origins have no key in
   * common.
   *
   * @param small whether the puts are small and prepared on the committer's thread, which alone may
   *     use the key caches
   */
  public PreparedCommit prepareGroup(CatalogueState basis, List<PutJob> jobs, boolean small) {
    return prepareGroup(
        basis,
        jobs.stream().map(job -> job.rows().inMemory()).toList(),
        jobs.stream().map(PutJob::source).toList(),
        jobs.get(0).rows().withdrawals(),
        small);
  }

  PreparedCommit prepareGroup(
      CatalogueState basis,
      List<ObservationBatch> puts,
      List<PutSource> sources,
      Withdrawals withdrawals,
      boolean small) {
    Sorter.Sorted sorted = Sorter.sort(puts, sources.get(0).origin());
    int[] putOf = putOf(puts, sorted.inputRow());
    ObservationBatch rows = sorted.batch().rows();
    var preparation = new Preparation(basis, sources, false, withdrawals, coding.get());
    return preparation.run(small ? p -> p.addSmall(rows, putOf) : p -> p.addFiles(rows, putOf));
  }

  /** Returns the index of each sorted row's put. */
  private static int[] putOf(List<ObservationBatch> puts, int[] inputRow) {
    var ofInput = new int[inputRow.length];
    for (int put = 0, from = 0; put < puts.size(); from += puts.get(put++).rows()) {
      Arrays.fill(ofInput, from, from + puts.get(put).rows(), put);
    }
    var putOf = new int[inputRow.length];
    Arrays.setAll(putOf, row -> ofInput[inputRow[row]]);
    return putOf;
  }

  private static List<Column> columns(ObservationBatch rows) {
    return rows.columns().stream().map(ColumnVector::column).toList();
  }

  /** The state of one commit while it is being prepared. */
  private final class Preparation {
    private final CatalogueState basis;
    private final Withdrawals withdrawals;
    private final List<PutSource> sources;
    private final RowOrigins origins;
    private final RepeatedValues repeated;
    private final PutTally[] tallies;
    private final Conflicts[] conflicts;
    private final RepeatRecorder repeats;
    private final DayTally days = new DayTally();
    private final @Nullable RunUpload upload;
    private final long nowMicros = clockMicros.getAsLong();
    private final PutKeys keys = new PutKeys();
    private @Nullable ComparedPut compared;
    private CommitRecord shares = CommitRecord.getDefaultInstance();
    private @Nullable List<StationKey> stations;
    private final CorrectedSummaries summaries;
    private final FormerTimes formerTimes;
    private final AsideRows aside;
    private final DecimalCoding decimals;
    private boolean leavesOutRows;

    /** Whether an earlier pass over the same rows has found the {@link #summaries}. */
    private final boolean writesSummaries;

    Preparation(
        CatalogueState basis,
        List<PutSource> sources,
        boolean dryRun,
        Withdrawals withdrawals,
        DecimalCoding decimals) {
      this(
          basis,
          sources,
          dryRun,
          withdrawals,
          decimals,
          new CorrectedSummaries(new StoredVersions(engine, basis), sources.size() > 1));
    }

    private Preparation(
        CatalogueState basis,
        List<PutSource> sources,
        boolean dryRun,
        Withdrawals withdrawals,
        DecimalCoding decimals,
        CorrectedSummaries summaries) {
      int puts = sources.size();
      this.summaries = summaries;
      this.writesSummaries = !summaries.isEmpty();
      this.sources = sources;
      this.origins = new RowOrigins(sources);
      this.repeated = new RepeatedValues(new StoredVersions(engine, basis));
      this.withdrawals = withdrawals;
      this.basis = basis;
      this.tallies = new PutTally[puts];
      Arrays.fill(tallies, PutTally.NONE);
      this.conflicts = new Conflicts[puts];
      Arrays.fill(conflicts, Conflicts.NONE);
      this.repeats = new RepeatRecorder(puts, licences.get());
      this.upload = dryRun ? null : new RunUpload(store, leases, catalogue, encoders, decimals);
      this.decimals = decimals;
      this.formerTimes = new FormerTimes(new StoredVersions(engine, basis));
      this.aside = new AsideRows(basis, upload, nowMicros);
    }

    /** Runs one of the {@code add} methods and finishes; a failure releases the leases. */
    PreparedCommit run(Consumer<Preparation> addRows) {
      try {
        addRows.accept(this);
        if (writesSummaries || summaries.isEmpty() || upload == null) {
          return finish();
        }
        // A summary may sort before rows that are already encoded, so the run is made again.
        upload.release();
        return new Preparation(basis, sources, false, withdrawals, decimals, summaries)
            .run(addRows);
      } catch (RuntimeException | Error e) {
        if (upload != null) {
          upload.release();
        }
        throw e;
      }
    }

    void add(PutRows rows, PutSource source) {
      try (VersionCursor windows =
          rows.windows(source.origin(), chunk -> isReusable(chunk, source), this::adopt)) {
        for (VersionBatch w = windows.next(); w != null; w = windows.next()) {
          keys.add(w.rows());
          int[] putOf = new int[w.rows().rows()];
          VersionBatch incoming = origins.stamped(w.rows(), putOf);
          applyDiff(
              w.rows(),
              applyWithdrawals(incoming, putOf, diff(incoming, putOf, stored(w.rows()))),
              putOf);
        }
      }
    }

    /**
     * Whether a spilled chunk can be stored unread: its days are new, its origin is right, and no
     * adjustment, approval or shift calls for a look at its values.
     */
    private boolean isReusable(ChunkSummary chunk, PutSource source) {
      var times = new TimeRange(chunk.timeMinMicros(), chunk.timeMaxMicros() + 1);
      return source.byRow() == null
          && decimals == DecimalCoding.COMPACT // that of spilled chunks
          && basis.edits().approvals().all().allMatch(one -> one.reach().intersect(times).isEmpty())
          && basis.edits().shifts().all().noneMatch(one -> one.edit().overlaps(times))
          && basis
              .daysBetween(Day.of(chunk.timeMinMicros()), Day.of(chunk.timeMaxMicros()))
              .isEmpty()
          && basis
              .edits()
              .rules()
              .adjustments()
              .select(times, List.of(), Set.copyOf(chunk.networks()))
              .isEmpty()
          && (!source.origin().licence().isEmpty()
              || chunk.networks().stream().noneMatch(licences.get()::containsKey));
    }

    /** Stores a chunk of new rows as it is; only its keys are decoded. */
    private void adopt(EncodedChunk encoded) {
      Chunk chunk = Chunk.open(encoded.bytes());
      var created = new boolean[chunk.rows()];
      Arrays.fill(created, true);
      for (int index = 0; index < chunk.blocks(); index++) {
        Block block = chunk.block(index);
        var rows =
            new ObservationBatch(
                block.rows(), chunk.stations(), block.station(), block.timeMicros(), List.of());
        keys.add(rows);
        days.changed(rows, created);
        var putOf = new int[rows.rows()];
        repeats.addNew(rows, putOf);
        PutTally.warnOfOtherStations(basis.edits().ledger().renames(), rows, putOf, tallies);
        long future = countFuture(rows, putOf)[0];
        tallies[0] = tallies[0].plus(new PutCounts(rows.rows(), 0, 0), future);
      }
      if (upload != null) {
        upload.addEncoded(encoded);
      }
    }

    void addSorted(ObservationBatch rows, FoundRows found) {
      int[] putOf = new int[rows.rows()];
      VersionBatch incoming = origins.stamped(rows, putOf);
      trackStations(incoming.rows());
      keys.add(incoming.rows());
      days.incoming(incoming.rows());
      if (basis.mayHaveDeleted(found.commit(), days.days().stream())) {
        found.forget();
      }

      PutChanges plain = found.diff(engine, basis, incoming);
      VersionBatch revised = revised(incoming, plain);
      applyDiff(incoming.rows(), finalDiff(incoming, revised, putOf, plain), putOf);
      // Keep no read set for revised rows, whole reports or summaries: validation compares only the
      // put's own cells, and would miss others that a concurrent put changed.
      compared =
          revised == null
                  && withdrawals.reports() == null
                  && !repeated.isDisputed()
                  && !leavesOutRows
                  && !writesSummaries
              ? found.with(incoming)
              : null;
    }

    void addSmall(ObservationBatch rows, int[] putOf) {
      VersionBatch incoming = origins.stamped(rows, putOf);
      trackStations(incoming.rows());
      ObservationBatch candidates = keyIndex.maybeStored(basis, incoming.rows());
      PutChanges diff =
          applyWithdrawals(
              incoming, putOf, diff(incoming, putOf, hot.stored(basis, candidates, this::stored)));
      hot.count(diff);
      ObservationBatch changed = applyDiff(incoming.rows(), diff, putOf);
      if (changed != null) {
        keys.add(changed);
        shares = PutShares.of(incoming.rows(), putOf, List.of(tallies), changed, days.networks());
      }
    }

    void addFiles(ObservationBatch rows, int[] putOf) {
      VersionBatch all = origins.stamped(rows, putOf);
      trackStations(all.rows());
      keys.add(all.rows());
      PutChanges diff = applyWithdrawals(all, putOf, diff(all, putOf, stored(all.rows())));
      ObservationBatch changed = applyDiff(all.rows(), diff, putOf);
      if (changed != null) {
        shares = PutShares.of(all.rows(), putOf, List.of(tallies), changed, days.networks());
      }
    }

    void addAside(VersionBatch incoming) {
      int[] putOf = new int[incoming.rows().rows()];
      keys.add(incoming.rows());
      applyDiff(incoming.rows(), finalDiff(compared(incoming, putOf)), putOf);
    }

    void addStamped(VersionBatch incoming) {
      ObservationBatch rows = incoming.rows();
      days.incoming(rows);
      keys.add(rows);
      try (VersionDiff difference = engine.difference(basis, incoming)) {
        for (PutChanges part = difference.next(); part != null; part = difference.next()) {
          tallies[0] = tallies[0].plus(part.counts().get(0), 0);
          VersionBatch changed = part.changed();
          if (changed != null) {
            days.changed(changed.rows(), part.created());
            if (upload != null) {
              upload.add(changed);
            }
          }
        }
      }
    }

    /** Returns the final diff, recomputed with withdrawn cells as missing if there are any. */
    private PutChanges applyWithdrawals(VersionBatch incoming, int[] putOf, PutChanges plain) {
      return finalDiff(incoming, revised(incoming, plain), putOf, plain);
    }

    /**
     * Returns the final diff, allowing for revised rows, overridden cells, shifts, sources that
     * repeat themselves and final periods, and records the stored cells that it confirms.
     */
    private PutChanges finalDiff(
        VersionBatch incoming, @Nullable VersionBatch revised, int[] putOf, PutChanges plain) {
      ComparedRows all =
          revised == null
              ? new ComparedRows(incoming, putOf, overriding(incoming, putOf, plain))
              : compared(revised, putOf);
      return finalDiff(without(all, formerTimes.take(all, aside::add))).extendingAtMost(plain);
    }

    private PutChanges finalDiff(ComparedRows rightTimes) {
      ComparedRows news = withoutRepeats(rightTimes);
      ComparedRows left = without(news, aside.takeFinal(news));
      repeats.add(left.rows(), left.putOf(), left.diff());
      return left.diff();
    }

    private ComparedRows withoutRepeats(ComparedRows all) {
      VersionBatch changed = all.diff().changed();
      if (changed == null) {
        return all;
      }
      SourceRepeats found =
          repeated.find(
              all.rows(),
              all.putOf(),
              changed.rows(),
              row -> !all.diff().created()[row],
              put -> sources.get(put).undoes());
      found.counts().forEach((put, counts) -> tallies[put] = tallies[put].plus(counts));
      return found.omitsAny() ? compared(found.rows(), putsOf(all, found.keptRows())) : all;
    }

    private ComparedRows without(ComparedRows all, BitSet taken) {
      if (taken.isEmpty()) {
        return all;
      }
      leavesOutRows = true;
      int[] kept = IntStream.range(0, all.putOf().length).filter(row -> !taken.get(row)).toArray();
      return compared(Batches.gather(all.rows(), kept, kept.length), putsOf(all, kept));
    }

    private static int[] putsOf(ComparedRows all, int[] rows) {
      return Arrays.stream(rows).map(row -> all.putOf()[row]).toArray();
    }

    private ComparedRows compared(VersionBatch rows, int[] putOf) {
      return new ComparedRows(
          rows,
          putOf,
          putOf.length == 0
              ? new PutChanges(
                  null, new boolean[0], Collections.nCopies(tallies.length, new PutCounts(0, 0, 0)))
              : overriding(rows, putOf, diff(rows, putOf, stored(rows.rows()))));
    }

    private PutChanges overriding(VersionBatch rows, int[] putOf, PutChanges own) {
      return OverriddenCells.compare(
          new StoredVersions(engine, basis),
          rows,
          own,
          putOf,
          (warning, put) -> tallies[put] = tallies[put].warned(warning));
    }

    private @Nullable VersionBatch revised(VersionBatch incoming, PutChanges plain) {
      var versions = new StoredVersions(engine, basis);
      return withdrawals.revise(incoming, plain, versions::of, versions.rank());
    }

    private void trackStations(ObservationBatch all) {
      stations =
          all.stations().size() <= RecentStations.STATIONS_MAX ? List.copyOf(all.stations()) : null;
    }

    /**
     * Reads the stored cells of some keys. The versions of a few keys are merged at once; those of
     * many are returned chunk by chunk.
     */
    private FoldedCursor stored(ObservationBatch candidates) {
      return candidates.rows() <= MERGED_KEYS_MAX
          ? engine.stored(basis, new KeyFilter(candidates), columns(candidates))
          : engine.storedParts(basis, new KeyFilter(candidates), columns(candidates));
    }

    private PutChanges diff(VersionBatch incoming, int[] putOf, FoldedCursor parts) {
      try (parts) {
        days.incoming(incoming.rows());
        return PutDiff.diff(
            incoming,
            putOf,
            tallies.length,
            parts,
            keys -> engine.stored(basis, new KeyFilter(keys), columns(keys)));
      }
    }

    /**
     * Tallies a diff and uploads its changed rows. Returns those rows, or null if there are none.
     */
    private @Nullable ObservationBatch applyDiff(
        ObservationBatch rows, PutChanges diff, int[] putOf) {
      long[] future = countFuture(rows, putOf);
      for (int put = 0; put < tallies.length; put++) {
        tallies[put] = tallies[put].plus(diff.counts().get(put), future[put]);
      }
      if (diff.counts().stream().anyMatch(put -> put.unchanged() + put.corrected() > 0)) {
        PutDiff.conflicts(rows, putOf, conflicts);
      }
      AdjustedValueSearch.count(
          new StoredVersions(engine, basis), rows, diff, putOf, tallies, nowMicros);
      if (diff.counts().stream().anyMatch(put -> put.corrected() > 0)
          && sources.stream().anyMatch(PutSource::mayHaveHeld)) {
        HeldValueSearch.count(
            new StoredVersions(engine, basis), rows, diff, putOf, tallies, held.get());
      }
      MovedCoordinates.find(
          new StoredVersions(engine, basis),
          rows,
          diff,
          (text, row) -> tallies[putOf[row]] = tallies[putOf[row]].warned(text));
      PutChanges written = withSummaries(rows, diff, putOf);
      VersionBatch changed = written.changed();
      if (changed != null) {
        days.changed(changed.rows(), written.created());
        if (upload != null) {
          upload.add(RowOrigins.licensed(changed, licences.get()));
        }
      }
      return changed == null ? null : changed.rows();
    }

    /** Finds the summaries that a diff corrects or, in the second pass, adds them to it. */
    private PutChanges withSummaries(ObservationBatch rows, PutChanges diff, int[] putOf) {
      if (!writesSummaries) {
        summaries.find(rows, putOf, diff);
        return diff;
      }
      PutChanges all = summaries.addTo(diff, rows);
      VersionBatch changed = all.changed();
      if (changed != null) {
        keys.add(changed.rows());
      }
      return all;
    }

    /** Counts each put's rows that are dated in the future. */
    private long[] countFuture(ObservationBatch rows, int[] putOf) {
      long[] future = new long[tallies.length];
      for (int row = 0; row < rows.rows(); row++) {
        if (rows.timeMicros()[row] > nowMicros) {
          future[putOf[row]]++;
        }
      }
      return future;
    }

    private PreparedCommit finish() {
      RunRef.Body body = upload == null ? null : upload.finish(inlineBytesMax());
      if (upload != null && !aside.objects().isEmpty()) {
        upload.settle();
      }
      formerTimes.report(tallies);
      aside.report((notice, put) -> tallies[put] = tallies[put].with(notice));
      return new PreparedCommit(
          basis,
          body,
          days.deltas(basis),
          days.networks(),
          new ArrayList<>(List.of(tallies)),
          keys,
          stations,
          compared,
          upload,
          shares,
          repeats.finish(),
          List.of(conflicts),
          aside.objects());
    }

    /**
     * Returns the size limit for inlining this commit; 0 if the catalogue's inline budget is used
     * up.
     */
    private int inlineBytesMax() {
      return basis.inline().bytes() < IngestLimits.INLINE_TOTAL_BYTES_MAX
          ? IngestLimits.INLINE_BYTES_MAX
          : 0;
    }
  }
}
