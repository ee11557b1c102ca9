package org.mesohub.input.ingest.shift;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.mesohub.api.ApiException;
import org.mesohub.input.ingest.FinalPeriods;
import org.mesohub.input.ingest.commit.DayTally;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Shift;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionRank;

/**
 * Reads the rows of a shift, and gives them their new times. All versions move, with their sources
 * and meanings, so that a file which is sent again still undoes no correction. They rank as new
 * ones, because a copy may keep what was stored at those times before. Blocks.
 */
final class RowMove {
  private final StoredVersions stored;
  private final CatalogueState state;
  private final Shift shift;
  private final StationKey station;
  private final long nowMicros;

  /** By day, the stored keys that it loses. */
  private final Map<Day, Long> removed = new HashMap<>();

  private final SortedSet<StationKey> ids = new TreeSet<>();

  final DayTally written = new DayTally();

  /** The former times. */
  final LongSummaryStatistics times = new LongSummaryStatistics();

  RowMove(StoredVersions stored, Shift shift, long nowMicros) {
    this.stored = stored;
    this.state = stored.at();
    this.shift = shift;
    this.station = shift.edit().station();
    this.nowMicros = nowMicros;
  }

  /** Passes on the moved versions in key order. Throws INVALID if one cannot move. */
  void read(Consumer<VersionBatch> sink) {
    TimeRange period = shift.period();
    var targets = new TreeSet<Day>();
    for (Map.Entry<Day, DayEntry> day : state.daysBetween(period.firstDay(), period.lastDay())) {
      if (day.getValue().present().contains(station.network())) {
        TimeRange moved = shift.moved(period.intersect(day.getKey().range()));
        targets.add(Day.of(moved.fromMicros()));
        targets.add(Day.of(moved.toMicros() - 1));
      }
    }
    for (Day target : targets) {
      var former =
          new TimeRange(target.startMicros() - shift.micros(), target.endMicros() - shift.micros());
      List<VersionBatch> batches = versions(former.intersect(period));
      if (!batches.isEmpty()) {
        sink.accept(move(batches, target));
      }
    }
  }

  private List<VersionBatch> versions(TimeRange range) {
    var batches = new ArrayList<VersionBatch>();
    try (VersionCursor versions = stored.of(station, range)) {
      for (VersionBatch batch; (batch = versions.next()) != null; ) {
        if (batch.rows().rows() > 0) {
          batches.add(batch);
        }
      }
    }
    return batches;
  }

  private VersionBatch move(List<VersionBatch> batches, Day target) {
    var origins = new ArrayList<Origin>();
    var later = new ArrayList<ObservationBatch>();
    for (VersionBatch batch : batches) {
      ObservationBatch rows = batch.rows();
      FinalPeriods.requireOpen(state, rows);
      for (int row = 0; row < rows.rows(); row++) {
        requireMovable(batch, row);
        origins.add(batch.originAt(row));
      }
      later.add(Batches.withTimes(rows, row -> rows.timeMicros()[row] + shift.micros()));
    }
    Sorter.Sorted sorted = Sorter.sort(later, origins.getFirst());
    ObservationBatch rows = sorted.batch().rows();
    FinalPeriods.requireOpen(state, rows);

    var byTime = new HashMap<Long, List<Integer>>();
    var created = new boolean[rows.rows()];
    for (int row = 0; row < created.length; row++) {
      long time = rows.timeMicros()[row];
      byTime.computeIfAbsent(time, absent -> new ArrayList<>(1)).add(row);
      created[row] = row == 0 || !RowKey.of(rows, row).equals(RowKey.of(rows, row - 1));
      if (created[row]) {
        removed.merge(Day.of(time - shift.micros()), 1L, Long::sum);
        ids.add(rows.stationAt(row));
      }
    }
    requireFree(byTime.keySet(), target);
    byTime.keySet().forEach(time -> times.accept(time - shift.micros()));
    written.changed(rows, created);
    return ranked(rows, byTime.values(), row -> origins.get(sorted.inputRow()[row]));
  }

  /** Gives the versions of each time new origins, in their former order. */
  private VersionBatch ranked(
      ObservationBatch rows, Collection<List<Integer>> byTime, IntFunction<Origin> former) {
    VersionRank rank = stored.rank();
    Set<String> owners = rank.owners(station.network());
    var origins = new Origin[rows.rows()];
    for (List<Integer> versions : byTime) {
      versions.sort((a, b) -> rank.compare(former.apply(a), former.apply(b), owners));
      for (int i = 0; i < versions.size(); i++) {
        origins[versions.get(i)] = former.apply(versions.get(i)).rewritten(nowMicros + i);
      }
    }
    return VersionBatch.of(rows, row -> origins[row]);
  }

  private void requireMovable(VersionBatch batch, int row) {
    long time = batch.rows().timeMicros()[row];
    String cluster = batch.originAt(row).cluster();
    if (!cluster.isEmpty()) {
      throw refusal(ChangeCode.ROW_IS_COPY.of(new Argument.Time(time), cluster));
    }
    if (Assignment.tableDate(Assignment.tableDates(batch.rows()), row) != null) {
      throw refusal(ChangeCode.ROW_IS_DAILY.of(new Argument.Time(time)));
    }
    long moved = time + shift.micros();
    if (moved < TimeRange.TIME_MIN_MICROS || (moved > nowMicros && moved > time)) {
      throw refusal(
          ChangeCode.ROW_WOULD_LEAVE_RANGE.of(new Argument.Time(time), new Argument.Time(moved)));
    }
  }

  private void requireFree(Set<Long> movedTimes, Day target) {
    for (VersionBatch batch : versions(target.range())) {
      for (int row = 0; row < batch.rows().rows(); row++) {
        long time = batch.rows().timeMicros()[row];
        if (movedTimes.contains(time) && !shift.period().contains(time)) {
          throw refusal(
              ChangeCode.ROW_WOULD_OVERWRITE.of(
                  new Argument.Time(time - shift.micros()), new Argument.Time(time)));
        }
      }
    }
  }

  private ApiException refusal(Notice cause) {
    return ApiException.invalid(ChangeCode.AT_STATION.of(station, cause));
  }

  /** Hides the rows at their former times. Call it after {@link #read} has found some. */
  DeleteRows deletion() {
    var range = new TimeRange(times.getMin(), times.getMax() + 1);
    List<StationSelector> stations =
        ids.stream().map(id -> new StationSelector(id.network(), id.station())).toList();
    var author = new Tombstone.Author("", 0, state.timeMicros());
    var command =
        DeleteRows.newBuilder()
            .setTombstone(
                Tombstones.toProto(
                    new Tombstone(0, range, Set.of(station.network()), stations, author)));
    for (Map.Entry<Day, DayEntry> day : state.daysBetween(range.firstDay(), range.lastDay())) {
      long rows = removed.getOrDefault(day.getKey(), 0L);
      command
          .addDaysBuilder()
          .setEpochDay(day.getKey().epochDay())
          .setRows(-rows)
          .setChanged(rows > 0)
          .setBasis(day.getValue().version());
    }
    return command.build();
  }
}
