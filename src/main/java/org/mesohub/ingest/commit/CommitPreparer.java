package org.mesohub.ingest.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.RunRef;
import org.mesohub.heap.HeapPlan;
import org.mesohub.ingest.IngestLimits;
import org.mesohub.ingest.Leases;
import org.mesohub.ingest.RunUpload;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.query.ComparedPut;
import org.mesohub.query.FoundRows;
import org.mesohub.query.HotKeys;
import org.mesohub.query.KeyFilter;
import org.mesohub.query.KnownKeys;
import org.mesohub.query.PutKeys;
import org.mesohub.query.QueryEngine;
import org.mesohub.query.StoredVersions;
import org.mesohub.retrieval.Pins;
import org.mesohub.segment.Chunk;
import org.mesohub.segment.ChunkSummary;
import org.mesohub.segment.Conflicts;
import org.mesohub.segment.EncodedChunk;
import org.mesohub.segment.FoldedCursor;
import org.mesohub.segment.Origin;
import org.mesohub.segment.PutDiff;
import org.mesohub.segment.Sorter;
import org.mesohub.segment.VersionBatch;
import org.mesohub.segment.VersionCursor;
import org.mesohub.segment.VersionDiff;
import org.mesohub.segment.Withdrawals;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a commit: diffs sorted rows against a snapshot and uploads the changed cells. The result
 * is validated at commit time. Blocks; for worker threads.
 */
public final class CommitPreparer {
  private static final Logger LOG = LoggerFactory.getLogger(CommitPreparer.class);

  /** Keys of stored rows that are known without a look at the store. */
  private static final long KNOWN_KEYS_MAX = 1 << 23;

  /** Rows read for them before a small put is compared; larger days are learned beside it. */
  private static final int LEARNED_ROWS_MAX = 1 << 16;

  /**
   * Up to so many keys are read merged at once: little is merged for them, and a key that was
   * corrected before would be read twice otherwise.
   */
  private static final int MERGED_KEYS_MAX = 128;

  /** Keys of a draft that others have stored since, and that are compared again: a small put. */
  private static final int RECOUNTED_KEYS_MAX = 2_048;

  private final QueryEngine engine;
  private final ChunkStore store;
  private final Leases leases;
  private final Pins pins;
  private final Supplier<CatalogueState> catalogue;
  private final Map<String, String> licences;
  private final Executor encoders;
  private final LongSupplier clockMicros;

  /** Of the days that small puts go to; for the committer's thread. */
  private final KnownKeys known;

  private final HotKeys hot;
  private final RecentStations recent = new RecentStations();

  private final KeyIndexLoader learner = new KeyIndexLoader(this::learn, System::nanoTime);

  /**
   * @param encoders threads that encode beside the one that drafts
   * @param licences network → licence of rows whose put names none
   */
  public CommitPreparer(
      QueryEngine engine,
      ChunkStore store,
      Leases leases,
      Pins pins,
      Supplier<CatalogueState> catalogue,
      Executor encoders,
      Map<String, String> licences,
      LongSupplier clockMicros) {
    this.engine = engine;
    this.store = store;
    this.leases = leases;
    this.pins = pins;
    this.catalogue = catalogue;
    this.encoders = encoders;
    this.licences = licences;
    this.clockMicros = clockMicros;
    this.known =
        new KnownKeys(
            engine,
            Math.min(KNOWN_KEYS_MAX, HeapPlan.KEY_INDEX.bytes() / Long.BYTES),
            LEARNED_ROWS_MAX,
            learner::want);
    this.hot =
        new HotKeys(
            engine, e -> LOG.warn("the cached key index is unreadable and is discarded", e));
  }

  /** Whether a large day is being learned. */
  boolean isLearning() {
    return learner.isBusy();
  }

  private void learn(Day day) {
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      known.learn(pinned.state(), day);
    }
  }

  /**
   * Compares rows as a small put of them would be, and stores nothing; gives how many are not
   * stored. For the committer's thread.
   */
  long compare(CatalogueState basis, ObservationBatch rows) {
    VersionBatch sorted = Sorter.sort(rows, Origin.local("", "")).batch();
    PreparedCommit draft =
        new Run(basis, 1, true, Withdrawals.NONE).draftSmall(sorted, new int[rows.rows()]);
    return draft.tallies().get(0).stored();
  }

  /** Drafts one put. */
  public PreparedCommit draft(CatalogueState basis, PutRows rows, Origin origin, boolean dryRun) {
    try {
      return compared(basis, rows, origin, dryRun);
    } catch (StoreException e) {
      if (dryRun || rows instanceof PutRows.Stamped || !StoreException.isDamage(e)) {
        throw e;
      }
      PreparedCommit again = storeUncompared(basis, rows, origin);
      try {
        return compared(basis, rows, origin, false);
      } finally {
        again.release();
      }
    }
  }

  /**
   * Stores the chunks that some rows make in an empty store. Chunks are named by their content, so
   * this brings back lost ones that the same file once made; any others are garbage.
   */
  private PreparedCommit storeUncompared(CatalogueState basis, PutRows rows, Origin origin) {
    PutRows fresh =
        rows instanceof PutRows.Sorted sorted
            ? new PutRows.Sorted(sorted.batch(), sorted.withdrawals())
            : rows;
    return compared(CatalogueState.empty(basis.clusterId()), fresh, origin, false);
  }

  private PreparedCommit compared(
      CatalogueState basis, PutRows rows, Origin origin, boolean dryRun) {
    if (rows instanceof PutRows.Stamped stamped) {
      return new Run(basis, 1, dryRun, rows.withdrawals()).draftStamped(stamped.batch());
    }
    if (rows instanceof PutRows.Sorted sorted) {
      return new Run(basis, 1, dryRun, rows.withdrawals())
          .draftSorted(sorted.batch(), sorted.found());
    }
    return new Run(basis, 1, dryRun, rows.withdrawals()).draft(rows, origin);
  }

  /** Tells of a draft that its commit is part of this node's state; for the committer's thread. */
  void committed(PreparedCommit draft, long commit) {
    List<StationKey> stations = draft.stations();
    // Without a body the number is that of an earlier commit.
    if (stations != null && draft.body() != null) {
      recent.add(commit, stations);
    }
    known.committed(draft.basis(), catalogue.get(), commit, draft.keys());
  }

  /**
   * The draft for a later state, if the same cells are to be written by it; null when that is not
   * so, or when more rows than allowed would have to be read to know.
   */
  public @Nullable PreparedCommit rebased(PreparedCommit draft, CatalogueState now, long rowsMax) {
    CatalogueState basis = draft.basis();
    var deltas = new ArrayList<DayDelta>(draft.days().size());
    var changed = new ArrayList<Day>();
    for (DayDelta delta : draft.days()) {
      var day = new Day(delta.getEpochDay());
      long version = now.dayVersion(day);
      if (version != delta.getBasis()) {
        changed.add(day);
      }
      deltas.add(delta.toBuilder().setBasis(version).build());
    }
    if (!leases.keptBetween(basis.condemnEpoch(), now.condemnEpoch())
        || now.mayHaveDeleted(basis.commit(), changed.stream())) {
      return null;
    }
    List<StationKey> stations = draft.stations();
    if (changed.isEmpty()
        || (stations != null && recent.areUntouched(stations, basis.commit(), now.commit()))) {
      return draft.at(now, deltas);
    }
    ComparedPut compared = draft.compared();
    int touchedMax = compared == null ? 0 : RECOUNTED_KEYS_MAX;
    Set<Long> touched =
        draft.keys().touched(engine, now, changed, basis.commit(), rowsMax, touchedMax);
    if (touched == null) {
      return null;
    }
    if (compared == null || touched.isEmpty()) {
      return draft.at(now, deltas);
    }
    ComparedPut.Recount recount = compared.recount(engine, now, touched);
    return recount == null ? null : draft.at(now, deltas).recounted(recount);
  }

  /** Drafts several small puts of one origin as one commit; for the committer's thread. */
  public PreparedCommit draftGroup(
      CatalogueState basis, List<ObservationBatch> puts, Origin origin) {
    return draftGroup(
        basis, puts, Collections.nCopies(puts.size(), origin), Withdrawals.NONE, true);
  }

  /**
   * Drafts puts with equal withdrawals as one commit. Those of different origins have no key in
   * common.
   *
   * @param small whether they are few rows on the committer's thread, which has the key caches
   */
  public PreparedCommit draftGroup(CatalogueState basis, List<PutJob> jobs, boolean small) {
    return draftGroup(
        basis,
        jobs.stream().map(job -> PutGroup.batch(job.rows())).toList(),
        jobs.stream().map(PutJob::origin).toList(),
        jobs.get(0).rows().withdrawals(),
        small);
  }

  PreparedCommit draftGroup(
      CatalogueState basis,
      List<ObservationBatch> puts,
      List<Origin> origins,
      Withdrawals withdrawals,
      boolean small) {
    Sorter.Sorted sorted = Sorter.sort(Sorter.concat(puts), origins.get(0));
    int[] putOf = putOf(puts, sorted.inputRow());
    VersionBatch rows = withOrigins(sorted.batch().rows(), row -> origins.get(putOf[row]));
    var run = new Run(basis, puts.size(), false, withdrawals);
    return small ? run.draftSmall(rows, putOf) : run.draftFiles(rows, putOf);
  }

  /** By sorted row, its put. */
  private static int[] putOf(List<ObservationBatch> puts, int[] inputRow) {
    var ofInput = new int[inputRow.length];
    for (int put = 0, from = 0; put < puts.size(); from += puts.get(put++).rows()) {
      Arrays.fill(ofInput, from, from + puts.get(put).rows(), put);
    }
    var putOf = new int[inputRow.length];
    Arrays.setAll(putOf, row -> ofInput[inputRow[row]]);
    return putOf;
  }

  /** Rows with a table of their distinct origins. */
  @SuppressWarnings("ReferenceEquality") // spares consecutive rows the lookup
  private static VersionBatch withOrigins(ObservationBatch rows, IntFunction<Origin> ofRow) {
    Map<Origin, Integer> table = new LinkedHashMap<>();
    var index = new int[rows.rows()];
    Origin previous = null;
    for (int row = 0; row < index.length; row++) {
      Origin origin = ofRow.apply(row);
      index[row] =
          origin == previous ? index[row - 1] : table.computeIfAbsent(origin, o -> table.size());
      previous = origin;
    }
    return new VersionBatch(rows, List.copyOf(table.keySet()), index);
  }

  /** Gives the rows of puts that name no licence the licence of their network. */
  private VersionBatch licensed(VersionBatch rows) {
    if (licences.isEmpty() || rows.origins().stream().noneMatch(o -> o.licence().isEmpty())) {
      return rows;
    }
    int[] station = rows.rows().station();
    var ofStation = new Origin[rows.rows().stations().size()];
    return withOrigins(
        rows.rows(),
        row -> {
          Origin put = rows.origins().get(rows.origin()[row]);
          if (!put.licence().isEmpty()) {
            return put;
          }
          Origin known = ofStation[station[row]];
          if (known == null || !known.source().equals(put.source())) {
            String network = rows.rows().stationAt(row).network();
            known = Origin.local(put.source(), licences.getOrDefault(network, ""));
            ofStation[station[row]] = known;
          }
          return known;
        });
  }

  private static List<Column> columns(ObservationBatch rows) {
    return rows.columns().stream().map(ColumnVector::column).toList();
  }

  /** One draft in the making. */
  private final class Run {
    private final CatalogueState basis;
    private final Withdrawals withdrawals;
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

    Run(CatalogueState basis, int puts, boolean dryRun, Withdrawals withdrawals) {
      this.withdrawals = withdrawals;
      this.basis = basis;
      this.tallies = new PutTally[puts];
      Arrays.fill(tallies, PutTally.NONE);
      this.conflicts = new Conflicts[puts];
      Arrays.fill(conflicts, Conflicts.NONE);
      this.repeats = new RepeatRecorder(puts, licences);
      this.upload = dryRun ? null : new RunUpload(store, leases, catalogue, encoders);
    }

    PreparedCommit draft(PutRows rows, Origin origin) {
      try (VersionCursor windows =
          rows.windows(origin, chunk -> isFinal(chunk, origin), this::adopt)) {
        for (VersionBatch w = windows.next(); w != null; w = windows.next()) {
          keys.add(w.rows());
          int[] putOf = new int[w.rows().rows()];
          take(w.rows(), withdrawing(w, putOf, diff(w, putOf, stored(w.rows()))), putOf);
        }
        return finish();
      } catch (RuntimeException | Error e) {
        giveUp();
        throw e;
      }
    }

    /** Whether a spilled chunk is what would be stored: its days are new, its licence is right. */
    private boolean isFinal(ChunkSummary chunk, Origin origin) {
      return basis
              .daysBetween(Day.of(chunk.timeMinMicros()), Day.of(chunk.timeMaxMicros()))
              .isEmpty()
          && (!origin.licence().isEmpty()
              || chunk.networks().stream().noneMatch(licences::containsKey));
    }

    /** Stores a chunk of new rows as it is; only its keys are decoded. */
    private void adopt(EncodedChunk encoded) {
      Chunk chunk = Chunk.open(encoded.bytes());
      var created = new boolean[chunk.rows()];
      Arrays.fill(created, true);
      for (int index = 0; index < chunk.blocks(); index++) {
        Chunk.Block block = chunk.block(index);
        var rows =
            new ObservationBatch(
                block.rows(), chunk.stations(), block.station(), block.timeMicros(), List.of());
        keys.add(rows);
        days.changed(rows, created);
        var putOf = new int[rows.rows()];
        repeats.addNew(rows, putOf);
        long future = countFuture(rows, putOf)[0];
        tallies[0] = tallies[0].plus(new PutDiff.Counts(rows.rows(), 0, 0), future);
      }
      if (upload != null) {
        upload.addEncoded(encoded);
      }
    }

    PreparedCommit draftSorted(VersionBatch incoming, FoundRows found) {
      try {
        noteStations(incoming.rows());
        keys.add(incoming.rows());
        days.incoming(incoming.rows());
        if (basis.mayHaveDeleted(found.commit(), days.days().stream())) {
          found.forget();
        }
        int[] putOf = new int[incoming.rows().rows()];
        PutDiff.Result plain = found.diff(engine, basis, incoming);
        VersionBatch revised = revised(incoming, plain);
        take(incoming.rows(), recorded(incoming, revised, putOf, plain), putOf);
        // A recount compares cell by cell, and would miss what a concurrent report brought.
        compared = revised == null && withdrawals.reports() == null ? found.with(incoming) : null;
        return finish();
      } catch (RuntimeException | Error e) {
        giveUp();
        throw e;
      }
    }

    PreparedCommit draftSmall(VersionBatch only, int[] putOf) {
      try {
        noteStations(only.rows());
        ObservationBatch asked = known.maybeStored(basis, only.rows());
        PutDiff.Result diff =
            withdrawing(only, putOf, diff(only, putOf, hot.stored(basis, asked, this::stored)));
        hot.count(diff);
        ObservationBatch changed = take(only.rows(), diff, putOf);
        if (changed != null) {
          keys.add(changed);
          shares = PutShares.of(only.rows(), putOf, List.of(tallies), changed, days.networks());
        }
        return finish();
      } catch (RuntimeException | Error e) {
        giveUp();
        throw e;
      }
    }

    PreparedCommit draftFiles(VersionBatch all, int[] putOf) {
      try {
        noteStations(all.rows());
        keys.add(all.rows());
        PutDiff.Result diff = withdrawing(all, putOf, diff(all, putOf, stored(all.rows())));
        ObservationBatch changed = take(all.rows(), diff, putOf);
        if (changed != null) {
          shares = PutShares.of(all.rows(), putOf, List.of(tallies), changed, days.networks());
        }
        return finish();
      } catch (RuntimeException | Error e) {
        giveUp();
        throw e;
      }
    }

    PreparedCommit draftStamped(VersionBatch incoming) {
      ObservationBatch rows = incoming.rows();
      days.incoming(rows);
      keys.add(rows);
      try (VersionDiff difference = engine.difference(basis, incoming)) {
        for (PutDiff.Result part = difference.next(); part != null; part = difference.next()) {
          tallies[0] = tallies[0].plus(part.counts().get(0), 0);
          VersionBatch changed = part.changed();
          if (changed != null) {
            days.changed(changed.rows(), part.created());
            if (upload != null) {
              upload.add(changed);
            }
          }
        }
        return finish();
      } catch (RuntimeException | Error e) {
        giveUp();
        throw e;
      }
    }

    /** A comparison, repeated with the withdrawals as missing cells if there are any. */
    private PutDiff.Result withdrawing(VersionBatch incoming, int[] putOf, PutDiff.Result plain) {
      return recorded(incoming, revised(incoming, plain), putOf, plain);
    }

    /** The final comparison, whose repeated cells are recorded. */
    private PutDiff.Result recorded(
        VersionBatch incoming, @Nullable VersionBatch revised, int[] putOf, PutDiff.Result plain) {
      PutDiff.Result diff = revised == null ? plain : diff(revised, putOf, stored(revised.rows()));
      diff =
          OverriddenCells.compare(
              new StoredVersions(engine, basis),
              revised == null ? incoming : revised,
              diff,
              putOf,
              (warning, put) -> tallies[put] = tallies[put].warned(warning));
      repeats.add(revised == null ? incoming : revised, putOf, diff);
      return diff;
    }

    private @Nullable VersionBatch revised(VersionBatch incoming, PutDiff.Result plain) {
      var versions = new StoredVersions(engine, basis);
      return withdrawals.revise(incoming, plain, versions::of, versions.rank());
    }

    private void noteStations(ObservationBatch all) {
      stations =
          all.stations().size() <= RecentStations.STATIONS_MAX ? List.copyOf(all.stations()) : null;
    }

    private void giveUp() {
      if (upload != null) {
        upload.release();
      }
    }

    /** What is stored of some rows, whole or in parts. */
    private FoldedCursor stored(ObservationBatch asked) {
      return asked.rows() <= MERGED_KEYS_MAX
          ? engine.stored(basis, new KeyFilter(asked), columns(asked))
          : engine.storedParts(basis, new KeyFilter(asked), columns(asked));
    }

    private PutDiff.Result diff(VersionBatch incoming, int[] putOf, FoldedCursor parts) {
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

    /** Counts the outcome of a comparison and writes what changes; gives that, null for nothing. */
    private @Nullable ObservationBatch take(
        ObservationBatch rows, PutDiff.Result diff, int[] putOf) {
      long[] future = countFuture(rows, putOf);
      for (int put = 0; put < tallies.length; put++) {
        tallies[put] = tallies[put].plus(diff.counts().get(put), future[put]);
      }
      if (diff.counts().stream().anyMatch(put -> put.unchanged() + put.corrected() > 0)) {
        Conflicts.collect(rows, putOf, conflicts);
      }
      AdjustedValueSearch.count(
          new StoredVersions(engine, basis), rows, diff, putOf, tallies, nowMicros);
      MovedCoordinates.find(
          new StoredVersions(engine, basis),
          rows,
          diff,
          (text, row) -> tallies[putOf[row]] = tallies[putOf[row]].warned(text));
      VersionBatch changed = diff.changed();
      if (changed != null) {
        days.changed(changed.rows(), diff.created());
        if (upload != null) {
          upload.add(licensed(changed));
        }
      }
      return changed == null ? null : changed.rows();
    }

    /** By put, the rows dated after now. */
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
          List.of(conflicts));
    }

    /**
     * Small commits travel inline unless the catalogue already carries much, or the rows touch many
     * days.
     */
    private int inlineBytesMax() {
      return basis.inline().bytes() < IngestLimits.INLINE_TOTAL_BYTES_MAX
          ? IngestLimits.INLINE_BYTES_MAX
          : 0;
    }
  }
}
