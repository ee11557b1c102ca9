package org.mesohub.node.delivery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.storage.segment.Tombstone;

/**
 * The times of one day at which the reviewed rows of stations may differ from those of an earlier
 * commit. It may name unchanged rows, but never misses a changed one. Pure; it is filled once, and
 * then only read.
 */
final class ChangedRows {
  /** More single rows of a station become one range, which bounds the memory. */
  private static final int RANGES_MAX = 64;

  /** The rows of a station that an edit has changed. */
  record Edited(StationKey station, TimeRange range) {}

  private final TimeRange day;
  private final Map<StationKey, List<TimeRange>> put = new HashMap<>();
  private final Map<StationKey, List<TimeRange>> edited = new HashMap<>();
  private final List<Tombstone> deletions = new ArrayList<>();
  private boolean whole;

  /**
   * @param deletions those that undo rows, and may bring earlier values back
   */
  ChangedRows(Day day, List<Edited> edits, List<Tombstone> deletions) {
    this.day = day.range();
    edits.stream()
        .filter(one -> touches(one.range))
        .forEach(
            one -> edited.computeIfAbsent(one.station, key -> new ArrayList<>()).add(one.range));
    deletions.stream().filter(one -> touches(one.range())).forEach(this.deletions::add);
  }

  private boolean touches(TimeRange range) {
    return !range.intersect(day).isEmpty();
  }

  /**
   * The rules and joins of stations that were made, withdrawn or put back in force after a commit.
   */
  static List<Edited> editedAfter(Ledger ledger, long commit) {
    var changed = new ArrayList<Edited>();
    var targets = new HashSet<StationKey>();
    for (Edit edit : ledger.all().reversed()) {
      String network = edit.station().network();
      if (edit.stamp().commit() <= commit
          && !targets.contains(new StationKey(network, edit.id()))
          && !targets.contains(new StationKey(network, edit.stamp().batch()))) {
        continue;
      }
      switch (edit.change()) {
        case Change.Withdraw withdraw -> targets.add(new StationKey(network, withdraw.target()));
        case Change.Rule rule ->
            changed.add(
                new Edited(
                    edit.station(), rule.isOfDays() ? widened(edit.period()) : edit.period()));
        case Change.Rename rename when rename.join() != null -> {
          changed.add(new Edited(edit.station(), TimeRange.ALL));
          changed.add(new Edited(new StationKey(network, rename.id()), TimeRange.ALL));
        }
        default -> {}
      }
    }
    return changed;
  }

  /**
   * All rows of the stations that some edits may have moved into a group, or given an identifier.
   */
  static List<Edited> admitted(List<Edit> edits, Groups groups, String scheme) {
    return edits.stream()
        .filter(edit ->
            edit.change() instanceof Change.Describe facts
                && (facts.identifiers().containsKey(scheme)
                    || facts.attributes().keySet().stream()
                        .map(Groups::fold)
                        .anyMatch(groups.wanted()::containsKey)))
        .map(edit -> new Edited(edit.station(), TimeRange.ALL))
        .toList();
  }

  /** A value may count for another day than that of its row. */
  private static TimeRange widened(TimeRange days) {
    return new TimeRange(days.fromMicros() - Day.MICROS, days.toMicros() + Day.MICROS);
  }

  /** Whether rows or values may be gone. */
  boolean hasUndoing() {
    return !deletions.isEmpty();
  }

  void addAll() {
    whole = true;
  }

  /** Adds the keys of versions, which are under their stored ids. */
  void add(ObservationBatch versions) {
    for (int from = 0, to; from < versions.rows(); from = to) {
      to = RunBounds.end(versions.station(), from, versions.rows());
      List<TimeRange> ranges =
          put.computeIfAbsent(versions.stationAt(from), key -> new ArrayList<>(1));
      long[] times = versions.timeMicros();
      if (ranges.size() + to - from <= RANGES_MAX) {
        Arrays.stream(times, from, to).forEach(time -> ranges.add(new TimeRange(time, time + 1)));
      } else {
        TimeRange all =
            ranges.stream().reduce(new TimeRange(times[from], times[to - 1] + 1), TimeRange::span);
        ranges.clear();
        ranges.add(all);
      }
    }
  }

  /**
   * The changed times of a station within a range.
   *
   * @param ids all that it has, or has had
   * @param holds whether its values hold, so that a row joins an earlier report and fills later
   *     ones
   */
  List<TimeRange> of(Collection<StationKey> ids, boolean holds, TimeRange within) {
    var ranges = new ArrayList<TimeRange>(whole ? List.of(day) : List.of());
    for (StationKey id : ids) {
      ranges.addAll(put.getOrDefault(id, List.of()));
      ranges.addAll(edited.getOrDefault(id, List.of()));
      deletions.stream().filter(one -> one.covers(id)).forEach(one -> ranges.add(one.range()));
    }
    if (holds) {
      ranges.replaceAll(
          range -> new TimeRange(range.fromMicros() - HeldValues.REPORT_MICROS, day.toMicros()));
    }
    ranges.replaceAll(range -> range.intersect(day).intersect(within));
    ranges.removeIf(TimeRange::isEmpty);
    return ranges;
  }
}
