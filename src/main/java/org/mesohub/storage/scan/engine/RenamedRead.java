package org.mesohub.storage.scan.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.decode.Cursor;
import org.mesohub.storage.scan.decode.Interleave;
import org.mesohub.storage.scan.decode.MergeGroupCursor;
import org.mesohub.storage.scan.decode.MergeScan;
import org.mesohub.storage.scan.decode.RetainedVersionCursor;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.plan.DayWindows;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.plan.SortedKeys;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.IdProvenance;
import org.mesohub.storage.scan.result.PartialSums;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Reads renamed stations under their current ids. The versions of each of the {@link
 * RenamedIds#chains} pass the deletions under their stored ids, and are then relabelled, merged,
 * folded and tested. All other stations take the ordinary scan.
 *
 * <p>Of two versions with the same key and commit, the one under the current id wins.
 *
 * @param scan of all selected stations
 */
record RenamedRead(Scans scans, CatalogueState at, RenamedIds ids, ScanContext scan) {
  /** The ordinary scan of tiles. */
  interface Tiles {
    List<ScanTask> tasks(RenamedIds.Part part, TimeRange range, ScanHint hint);
  }

  /**
   * All selected rows in one merge, which is slower than {@link #rows}.
   *
   * @param stored is applied to versions under their stored ids
   */
  ScanTask merged(UnaryOperator<VersionBatch> stored) {
    var scopes = new ArrayList<>(chains(TimeRange.ALL));
    ids.others().forEach(part -> scopes.add(part.scope()));
    return task(scopes, stored);
  }

  private List<KeyScope> chains(TimeRange range) {
    return ids.chains().stream()
        .map(chain -> ids.chain(chain).scope().within(range))
        .filter(scope -> !scope.range().isEmpty())
        .toList();
  }

  private ScanTask renamed(TimeRange range) {
    return task(chains(range), UnaryOperator.identity());
  }

  private ScanTask task(List<KeyScope> scopes, UnaryOperator<VersionBatch> stored) {
    return new ScanTask(
        () -> new MergeScan(scan.ofExisting(scans.rank()), merge(scopes, stored)),
        false,
        List.of());
  }

  private VersionCursor merge(List<KeyScope> scopes, UnaryOperator<VersionBatch> stored) {
    Rules removing = Review.of(at, ids.query()).removing();
    VersionCursor merged =
        MergeGroupCursor.merge(scopes.stream().map(one -> versions(one, stored)).toList());
    return () -> {
      VersionBatch next = merged.next();
      return next == null ? null : IdProvenance.ofCells(next, removing);
    };
  }

  private VersionCursor versions(KeyScope scope, UnaryOperator<VersionBatch> stored) {
    VersionCursor existing = existing(scope);
    boolean traces = !scan.history() && ids.needsProvenance();
    return () -> {
      VersionBatch next = existing.next();
      VersionBatch batch = next == null ? null : stored.apply(next);
      if (batch == null) {
        return null;
      }
      ObservationBatch rows = traces ? ids.withProvenance(batch.rows()) : batch.rows();
      return new VersionBatch(ids.relabelled(rows), batch.origins(), batch.origin());
    };
  }

  private VersionCursor existing(KeyScope scope) {
    var plan = new QueryPlan(scans.plan(at, scope).units(), scan.columns());
    return new RetainedVersionCursor(
        MergeGroupCursor.of(plan, scan.withScope(scope)::open),
        scan.fold(),
        scan.history() ? scan.trim() : new HistoryTrim(0, scans.rank()));
  }

  /**
   * All selected rows from chunks. Windows of days double in length, so that the first rows do not
   * wait for a search for renamed stations that have only later ones.
   */
  Cursor<AnswerBatch> rows(Query query, Projection projection) {
    PartialSums sums = PartialSums.of(query, projection);
    var windows = new ArrayList<Supplier<Cursor<AnswerBatch>>>();
    TimeRange range = scan.scope().range();
    Day first = range.isEmpty() ? null : at.days().ceilingKey(range.firstDay());
    for (int days = 1; first != null && first.startMicros() < range.toMicros(); days *= 2) {
      var end = new Day(first.epochDay() + days);
      var window = new TimeRange(first.startMicros(), end.startMicros());
      windows.add(() -> {
        var others = new ArrayList<ScanTask>();
        for (RenamedIds.Part part : ids.others()) {
          KeyScope scope = part.scope().within(window);
          others.addAll(Scans.tasks(query, scans.plan(at, scope), scan.withScope(scope)));
        }
        Cursor<AnswerBatch> renamed = scans.answer(List.of(renamed(window)), projection);
        return combine(others, renamed, projection, sums, true);
      });
      first = at.days().ceilingKey(end);
    }
    return Cursor.concat(windows);
  }

  /**
   * All selected rows from tiles. On days that cannot have a key under two ids, the rows of each
   * chain are final, and only need relabelling.
   *
   * @param keys scans keys alone
   */
  Cursor<AnswerBatch> series(Query query, Projection projection, Tiles tiles, Tiles keys) {
    boolean ordered = query.hint().isOrdered();
    var others = new ArrayList<ScanTask>();
    for (RenamedIds.Part part : ordered ? ids.others() : ids.unrelated()) {
      others.addAll(tiles.tasks(part, TimeRange.ALL, query.hint()));
    }
    Supplier<Cursor<AnswerBatch>> renamed =
        () -> {
          TimeRange shared = sharedDays(keys);
          var before = new TimeRange(TimeRange.TIME_MIN_MICROS, shared.fromMicros());
          var after = new TimeRange(shared.toMicros(), TimeRange.TIME_END_MICROS);
          return Cursor.concat(
              List.of(
                  () -> relabelled(tiles, before, projection),
                  () -> scans.answer(List.of(renamed(shared)), projection),
                  () -> relabelled(tiles, after, projection)));
        };
    var cursors = new ArrayList<>(List.of(Cursor.concat(List.of(renamed))));
    // A hint keeps the rows of one station id in key order, whatever their networks.
    for (RenamedIds.Part part : ordered ? List.<RenamedIds.Part>of() : ids.namesakes()) {
      cursors.add(scans.answer(tiles.tasks(part, TimeRange.ALL, ScanHint.NONE), projection));
    }
    return combine(
        others, new Interleave(cursors), projection, PartialSums.of(query, projection), ordered);
  }

  private Cursor<AnswerBatch> combine(
      List<ScanTask> others,
      Cursor<AnswerBatch> renamed,
      Projection projection,
      @Nullable PartialSums sums,
      boolean ordered) {
    Cursor<AnswerBatch> first = scans.output(others, projection, sums);
    return sums == null && ordered
        ? new Interleave(List.of(first, renamed))
        : Cursor.concat(
            List.of(() -> first, () -> sums == null ? renamed : renamed.map(sums::sum)));
  }

  private Cursor<AnswerBatch> relabelled(Tiles tiles, TimeRange range, Projection projection) {
    var chains = new ArrayList<Cursor<AnswerBatch>>();
    for (List<StoredId> chain : ids.chains()) {
      if (!range.intersect(ids.chain(chain).scope().range()).isEmpty()) {
        chains.add(
            scans
                .answer(tiles.tasks(ids.chain(chain), range, ScanHint.NONE), projection)
                .map(this::relabelled));
      }
    }
    return new Interleave(chains);
  }

  private AnswerBatch relabelled(AnswerBatch batch) {
    return batch.withRows(ids.relabelled(batch.rows()));
  }

  /**
   * Whole days that include all times at which the periods of two ids of a station overlap. They
   * also include the rows under released ids, to which a scan would apply the edits of the new
   * station.
   */
  private TimeRange sharedDays(Tiles keys) {
    var periods = new HashMap<StationKey, TimeRange>();
    HitCursor cursor = ScanTask.chain(keys.tasks(ids.all(), TimeRange.ALL, ScanHint.BY_STATION));
    for (Hits hits; (hits = cursor.next()) != null; ) {
      addPeriods(hits, periods);
    }
    var shared = new TimeRange(0, 0);
    for (StationKey station : ids.stations()) {
      var own = new ArrayList<TimeRange>();
      for (StoredId id : ids.storedIds(station)) {
        TimeRange rows = periods.getOrDefault(id.id(), new TimeRange(0, 0)).intersect(id.period());
        own.add(rows);
        shared = id.isReleased() ? shared.span(rows) : shared;
      }
      for (int i = 0; i < own.size(); i++) {
        for (TimeRange other : own.subList(0, i)) {
          shared = shared.span(own.get(i).intersect(other));
        }
      }
    }
    return shared.isEmpty()
        ? new TimeRange(TimeRange.TIME_END_MICROS, TimeRange.TIME_END_MICROS)
        : new TimeRange(shared.firstDay().startMicros(), shared.lastDay().endMicros());
  }

  /** Extends the period of each station to its rows. */
  private static void addPeriods(Hits hits, Map<StationKey, TimeRange> periods) {
    int[] picks = hits.picks();
    int[] station = picks == null ? hits.station() : SelectionVector.gather(hits.station(), picks);
    long[] time =
        picks == null ? hits.timeMicros() : SelectionVector.gather(hits.timeMicros(), picks);
    for (int from = 0, to = 1; to <= hits.count(); to++) {
      if (to == hits.count() || station[to] != station[from]) {
        var period = new TimeRange(time[from], time[to - 1] + 1);
        periods.merge(hits.stations().get(station[from]), period, TimeRange::span);
        from = to;
      }
    }
  }

  /** The number of matching rows of the renamed stations. */
  long count() {
    long count = 0;
    HitCursor cursor = renamed(TimeRange.ALL).cursor().get();
    for (Hits hits; (hits = cursor.next()) != null; ) {
      count += hits.count();
    }
    return count;
  }

  /** The time of each renamed station's latest matching row, searched from the newest days on. */
  Map<StationKey, Long> latestTimes() {
    var periods = new HashMap<StationKey, TimeRange>();
    var windows = new DayWindows(at, scan.scope());
    RenamedIds left = ids;
    for (DayWindows.Window window; !left.isEmpty() && (window = windows.next()) != null; ) {
      HitCursor cursor =
          new RenamedRead(scans, at, left, scan).renamed(window.scope().range()).cursor().get();
      for (Hits hits; (hits = cursor.next()) != null; ) {
        addPeriods(hits, periods);
      }
      left = left.only(station -> !periods.containsKey(station));
    }
    var times = new HashMap<StationKey, Long>();
    periods.forEach((station, period) -> times.put(station, period.toMicros() - 1));
    return times;
  }

  /** The row of each renamed station at a time of its own. */
  ScanTask rowsAt(Map<StationKey, Long> times) {
    var scopes = new ArrayList<KeyScope>();
    for (List<StoredId> chain : ids.chains()) {
      var keys = new TreeMap<StationKey, Long>();
      for (StoredId stored : chain) {
        Long time = times.get(ids.station(stored));
        if (time != null && stored.period().contains(time)) {
          keys.put(stored.id(), time);
        }
      }
      if (!keys.isEmpty()) {
        scopes.add(KeyScope.of(SortedKeys.of(keys)));
      }
    }
    return task(scopes, UnaryOperator.identity());
  }
}
