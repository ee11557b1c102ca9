package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Tombstone;

/** The files of one build of a period, and the days for which they are still valid. Thread-safe. */
final class TileSet {
  static final String MANIFEST = ".days";

  final String name;
  private volatile PeriodManifest manifest;
  private volatile DayStamps seen;

  /** Per day, its version at {@link #followedCommit} if the files were valid for it; else 0. */
  private final long[] validVersions;

  private long followedCommit;
  private @Nullable DayStamps followed;

  TileSet(String name, PeriodManifest manifest, CatalogueState at) {
    this.name = name;
    this.manifest = manifest;
    this.seen = DayStamps.of(at, manifest.range(), null);
    this.validVersions = new long[manifest.stamps().length];
    follow(at);
  }

  PeriodManifest manifest() {
    return manifest;
  }

  TimeRange range() {
    return manifest.range();
  }

  String manifestFile() {
    return name + MANIFEST;
  }

  String keyFile() {
    return keyFile(name);
  }

  static String keyFile(String name) {
    return name + ".keys";
  }

  /**
   * The file of a column; empty if the period has no such column.
   *
   * @param column from {@link TilePeriod#nameOf}
   */
  String file(String column) {
    return manifest.isComplete() && !manifest.columns().contains(column) ? "" : name + "." + column;
  }

  private DayStamps stamps(CatalogueState at) {
    DayStamps now = DayStamps.of(at, range(), seen);
    seen = now;
    return now;
  }

  /** Decides whether the runs of a day from some commit on may have rows that a reader wants. */
  interface Reader {
    boolean mayNeed(Day day, long fromCommit);
  }

  /** The ranges of the days whose current rows the files hold, ascending. */
  List<TimeRange> validRanges(CatalogueState at) {
    return Arrays.equals(manifest.stamps(), stamps(at).stamps)
        ? List.of(range())
        : validRanges(at, at.commit(), any -> true, (day, fromCommit) -> true);
  }

  /**
   * The same for the rows as of a commit. Includes the days that differ only in rows which a reader
   * does not need.
   *
   * @param concerns whether a deletion may cover rows that the reader needs
   */
  List<TimeRange> validRanges(
      CatalogueState at, long commit, Predicate<Tombstone> concerns, Reader reader) {
    long[] held = manifest.stamps();
    DayStamps now = stamps(at);
    List<Tombstone> later =
        at.tombstones().stream().filter(one -> one.commit() > commit).filter(concerns).toList();
    long[] deletedLater = DayStamps.deletions(later, range());
    var ranges = new ArrayList<TimeRange>();
    for (int from = 0, next = 0; next <= held.length; next++) {
      if (next == held.length
          || deletedLater[next] != 0
          || !holds(now, next, held[next], commit, reader)) {
        if (next > from) {
          ranges.add(new TimeRange(day(from).startMicros(), day(next).startMicros()));
        }
        from = next + 1;
      }
    }
    return ranges;
  }

  private boolean holds(DayStamps now, int day, long stamp, long commit, Reader reader) {
    if (stamp != now.stamps[day]) {
      OptionalLong appended = now.appendedSince(day, stamp);
      if (appended.isEmpty() || reader.mayNeed(day(day), appended.getAsLong())) {
        return false;
      }
    }
    return !now.hasVersionsAfter(day, commit) || !reader.mayNeed(day(day), commit + 1);
  }

  /**
   * The stored ids of the rows that were put since the build; null unless small puts are the only
   * change.
   */
  @Nullable Set<StationKey> stationsOfLateRows(CatalogueState at) {
    long[] held = manifest.stamps();
    DayStamps now = stamps(at);
    var late = new HashSet<RunRef>();
    for (int day = 0; day < held.length; day++) {
      if (held[day] != now.stamps[day]) {
        List<RunRef> appended = now.appendedRuns(day, held[day]);
        if (appended.isEmpty()) {
          return null;
        }
        late.addAll(appended);
      }
    }
    var stations = new HashSet<StationKey>();
    for (RunRef run : late) {
      if (!(run.body() instanceof RunRef.Body.Inline inline)) {
        return null;
      }
      stations.addAll(Chunk.open(inline.chunk()).stations());
    }
    return stations;
  }

  private Day day(int position) {
    return new Day(range().firstDay().epochDay() + position);
  }

  /**
   * Adopts the stamps of days that were only compacted. That is known from their versions, which
   * can be compared only within one history: so the states must be the node's own, in order.
   *
   * @return whether the manifest has changed
   */
  synchronized boolean follow(CatalogueState at) {
    DayStamps now = stamps(at);
    if (now.equals(followed) && at.commit() == followedCommit) {
      return false;
    }
    followed = now;
    long[] held = manifest.stamps().clone();
    for (int i = 0; i < held.length; i++) {
      if (held[i] != now.stamps[i]
          && now.versions[i] != 0
          && now.versions[i] == validVersions[i]
          && !at.mayHaveDeleted(followedCommit, Stream.of(day(i)))) {
        held[i] = now.stamps[i];
      }
      validVersions[i] = held[i] == now.stamps[i] ? now.versions[i] : 0;
    }
    followedCommit = at.commit();
    if (Arrays.equals(held, manifest.stamps())) {
      return false;
    }
    manifest = manifest.withStamps(held);
    return true;
  }
}
