package org.mesohub.storage.scan.engine;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.KeyFilter;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.decode.MergeGroupCursor;
import org.mesohub.storage.scan.decode.RetainedVersionCursor;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanPipeline;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.decode.StoredKeyScan;
import org.mesohub.storage.scan.decode.StoredRowScan;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.SortedKeys;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionDiff;

/** Reads keys, rows and versions as they are stored, for puts, compaction and replication. */
public record StoredReads(Scans scans) {
  /** The keys of stored rows alone. */
  public StoredKeyScan keys() {
    return new StoredKeyScan(scans.caches().planner(), scans.chunks());
  }

  /** Folded rows of some keys, without projection or conversion of units. */
  public FoldedCursor stored(
      CatalogueState at,
      KeyFilter filter,
      List<Column> columns,
      BiFunction<QueryPlan, ScanContext, List<ScanTask>> works) {
    SortedKeys keys = SortedKeys.of(filter.sorted());
    KeyScope scope = KeyScope.of(keys);
    QueryPlan plan = scans.plan(at, scope);
    List<Column> known = plan.counterparts(columns);
    ScanContext scan = scans.folded(at, scope, plan, RowPredicate.TRUE, known, at.commit());
    var pipeline =
        new ScanPipeline<>(
            works.apply(plan, scan),
            scans.chunks(),
            hits -> StoredRowScan.batches(hits, keys, known),
            // For a few keys, waking workers costs more than the scan.
            keys.areFew() ? null : scans.workers(),
            scans.lookAhead());
    return new FoldedCursor() {
      @Override
      public @Nullable FoldedBatch next() {
        return pipeline.next();
      }

      @Override
      public void close() {
        pipeline.close();
      }
    };
  }

  public VersionCursor versions(List<RunRef> runs, TimeRange range) {
    return cursor(scans.caches().planner().plan(runs, range), KeyScope.of(range));
  }

  /** The versions of some keys that came after a commit and exist; perhaps earlier ones, too. */
  public VersionCursor versions(CatalogueState at, SortedSet<RowKey> keys, long after) {
    KeyScope scope = KeyScope.of(SortedKeys.of(keys));
    QueryPlan plan = scans.caches().planner().plan(at, scope, after);
    return existing(at, cursor(plan, scope));
  }

  public VersionCursor keptVersions(CatalogueState at, SortedMap<Day, List<RunRef>> runs) {
    var range = new TimeRange(runs.firstKey().startMicros(), runs.lastKey().endMicros());
    VersionCursor all = cursor(scans.caches().planner().plan(runs), KeyScope.of(range));
    if (at.floor() == 0) {
      return all;
    }
    List<Tombstone> settled =
        at.tombstones().stream()
            .filter(t -> t.commit() <= at.floor() && !t.range().intersect(range).isEmpty())
            .toList();
    return new RetainedVersionCursor(
        all,
        new Fold(Long.MAX_VALUE, settled, scans.rank()),
        new HistoryTrim(at.floor(), scans.rank()));
  }

  public VersionDiff difference(CatalogueState at, VersionBatch incoming) {
    KeyScope scope = KeyScope.of(SortedKeys.of(incoming.rows()));
    QueryPlan plan = scans.plan(at, scope);
    List<Column> columns = incoming.rows().columns().stream().map(ColumnVector::column).toList();
    VersionCursor stored = cursor(new QueryPlan(plan.units(), plan.counterparts(columns)), scope);
    List<Tombstone> ofPeers = at.tombstones().stream().filter(t -> !t.cluster().isEmpty()).toList();
    VersionBatch live = new Fold(Long.MAX_VALUE, ofPeers, scans.rank()).filter(incoming);
    return new VersionDiff(live, existing(at, stored), scans.rank());
  }

  /** Every version of a selection of keys, deleted ones too. */
  public VersionCursor allVersions(CatalogueState at, KeyScope scope) {
    return cursor(scans.plan(at, scope), scope);
  }

  /** Whether a chunk with such keys and commits after one lists some origin; decodes no rows. */
  public boolean listsOrigin(
      CatalogueState at, Selection keys, long after, Predicate<Origin> wanted) {
    for (ChunkSlice slice : scans.caches().planner().plan(at, KeyScope.of(keys), after).slices()) {
      RunRef run = slice.part().ref();
      Chunk chunk = slice.part().open(scans.chunks());
      if (chunk.origins(run.commit(), run.commitTimeMicros()).list().stream().anyMatch(wanted)) {
        return true;
      }
    }
    return false;
  }

  public VersionCursor existing(CatalogueState at, VersionCursor versions) {
    return new RetainedVersionCursor(
        versions,
        new Fold(Long.MAX_VALUE, at.tombstones(), scans.rank()),
        new HistoryTrim(0, scans.rank()));
  }

  private VersionCursor cursor(QueryPlan plan, KeyScope scope) {
    return MergeGroupCursor.of(
        plan, slice -> new OpenSlice(slice, scans.chunks(), scope, /* keeps= */ false));
  }
}
