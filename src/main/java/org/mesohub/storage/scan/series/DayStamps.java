package org.mesohub.storage.scan.series;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.support.hash.Mix;

/**
 * Identifies the rows of each day of a range in one state, by a hash of the day's runs and
 * tombstones. Unlike a commit number, it differs between histories. Immutable.
 */
final class DayStamps {
  /** Per day; 0 if it has no entry. */
  final long[] stamps;

  /** Per day, as {@link CatalogueState#dayVersion}. */
  final long[] versions;

  private final WeakReference<Object> days;
  private final List<Tombstone> tombstones;
  private final long[] deletions;
  private final List<@Nullable List<RunRef>> runs;

  /**
   * @param before of the same range in another state, to save hashing the days that both share
   */
  static DayStamps of(CatalogueState at, TimeRange range, @Nullable DayStamps before) {
    if (before == null || !isSame(before.tombstones, at.tombstones())) {
      return new DayStamps(at, range, null);
    }
    return before.days.refersTo(at.days()) ? before : new DayStamps(at, range, before);
  }

  private DayStamps(CatalogueState at, TimeRange range, @Nullable DayStamps before) {
    int first = range.firstDay().epochDay();
    days = new WeakReference<>(at.days());
    tombstones = at.tombstones();
    deletions = before == null ? deletions(tombstones, range) : before.deletions;
    stamps = new long[deletions.length];
    versions = new long[deletions.length];
    runs = new ArrayList<>(Collections.nCopies(deletions.length, null));
    for (Map.Entry<Day, DayEntry> day :
        at.days().subMap(range.firstDay(), true, range.lastDay(), true).entrySet()) {
      int i = day.getKey().epochDay() - first;
      DayEntry entry = day.getValue();
      runs.set(i, entry.runs());
      versions[i] = entry.version();
      stamps[i] =
          before != null && isSame(before.runs.get(i), entry.runs())
              ? before.stamps[i]
              : hash(deletions[i], entry.runs());
    }
  }

  @SuppressWarnings("ReferenceEquality") // states share what has not changed
  private static boolean isSame(@Nullable Object one, Object other) {
    return one == other;
  }

  /** Per day of a range, a hash of the tombstones that cover it; 0 for none. */
  static long[] deletions(List<Tombstone> tombstones, TimeRange range) {
    var hashes = new long[TilePeriod.days(range)];
    for (Tombstone tombstone : tombstones) {
      TimeRange covered = tombstone.range().intersect(range);
      if (!covered.isEmpty()) {
        long hash = hash(tombstone);
        int first = covered.firstDay().epochDay() - range.firstDay().epochDay();
        for (int i = first + TilePeriod.days(covered) - 1; i >= first; i--) {
          hashes[i] = Mix.of(hashes[i], hash);
        }
      }
    }
    return hashes;
  }

  private static long hash(Tombstone one) {
    String hash =
        TilePeriod.hash(
            one.commit(),
            one.range().fromMicros(),
            one.range().toMicros(),
            new TreeSet<>(one.networks()),
            one.stations(),
            String.valueOf(one.author()));
    return HexFormat.fromHexDigitsToLong(hash, 0, 2 * Long.BYTES);
  }

  private static long hash(long seed, List<RunRef> runs) {
    long hash = seed;
    for (RunRef run : runs) {
      hash = hash(hash, run);
    }
    return hash;
  }

  private static long hash(long seed, RunRef run) {
    ChunkId content =
        run.body() instanceof RunRef.Body.Stored stored
            ? stored.manifest()
            : ((RunRef.Body.Inline) run.body()).id();
    long hash = Mix.of(seed, ByteBuffer.wrap(content.hash()).getLong());
    return Mix.of(Mix.of(hash, run.commit()), run.commitTimeMicros());
  }

  /**
   * The oldest commit of the runs that were appended to a day since it had a stamp; empty if it has
   * changed in another way.
   */
  OptionalLong appendedSince(int day, long stamp) {
    return appendedRuns(day, stamp).stream().mapToLong(RunRef::commit).min();
  }

  /** The runs that were appended to a day since it had a stamp; none after any other change. */
  List<RunRef> appendedRuns(int day, long stamp) {
    List<RunRef> all = Objects.requireNonNullElse(runs.get(day), List.of());
    long hash = deletions[day];
    int known = 0;
    while (stamp != 0 && hash != stamp && known < all.size()) {
      hash = hash(hash, all.get(known++));
    }
    return all.subList(known, all.size());
  }

  /** Whether a day may have versions of later commits. A compacted run has its newest input's. */
  boolean hasVersionsAfter(int day, long commit) {
    List<RunRef> all = runs.get(day);
    return all != null
        && versions[day] > commit
        && all.stream().anyMatch(run -> run.commit() > commit);
  }
}
