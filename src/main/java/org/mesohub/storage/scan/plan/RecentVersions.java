package org.mesohub.storage.scan.plan;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Origin;
import org.mesohub.support.hash.Mix;

/**
 * Identifies the row versions that some stations have on the days to which feeds write, so that one
 * station's row leaves the cache keys of the others alone.
 *
 * <p>A version is known by its key and its origin, whose commit time differs between histories. The
 * hashes of versions are added up, so the sum survives a compaction. Stations share a sum where
 * their ids collide, which costs only a miss. Thread-safe.
 */
final class RecentVersions {
  /** The sums of a day take 16 KiB; of 400 stations, about one in six shares its sum. */
  private static final int BUCKETS = 2_048;

  /** Larger days take too long to decode after a compaction, and their puts have most stations. */
  private static final long DAY_ROWS_MAX = 500_000;

  /** Compaction keeps a day far below this, unless it is turned off. */
  private static final int DAY_RUNS_MAX = 256;

  /** The sums of the buckets that have rows. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Sums(int[] buckets, long[] values) {}

  private final ChunkSource chunks;

  /** Both by identity: states share the runs and days that have not changed. */
  private final Cache<RunRef, Map<Day, Sums>> ofRuns = Caffeine.newBuilder().weakKeys().build();

  private final Cache<DayEntry, Map<Day, long[]>> ofDays = Caffeine.newBuilder().weakKeys().build();

  RecentVersions(ChunkSource chunks) {
    this.chunks = chunks;
  }

  /** Yesterday. */
  static Day firstDay(CatalogueState at) {
    return new Day(Day.epochDayOf(at.timeMicros()) - 1);
  }

  private static boolean isSmall(DayEntry entry) {
    return entry.rows() <= DAY_ROWS_MAX && entry.runs().size() <= DAY_RUNS_MAX;
  }

  /** Whether {@link #sum} reads no chunk. */
  boolean isAtHand(Day day, DayEntry entry) {
    return !isSmall(entry) || ofDays.asMap().getOrDefault(entry, Map.of()).containsKey(day);
  }

  /** The sum of the versions of some station ids; empty if the day is too large or unreadable. */
  OptionalLong sum(Day day, DayEntry entry, Collection<String> ids) {
    if (!isSmall(entry)) {
      return OptionalLong.empty();
    }
    long[] sums;
    try {
      sums = memo(ofDays, entry).computeIfAbsent(day, absent -> sums(day, entry.runs()));
    } catch (RuntimeException unreadable) {
      return OptionalLong.empty(); // the read reports the failure, if it needs that chunk
    }
    return OptionalLong.of(
        ids.stream().mapToInt(RecentVersions::bucket).distinct().mapToLong(at -> sums[at]).sum());
  }

  private static <K, V> Map<Day, V> memo(Cache<K, Map<Day, V>> cache, K key) {
    return cache.asMap().computeIfAbsent(key, absent -> new ConcurrentHashMap<>());
  }

  private long[] sums(Day day, List<RunRef> runs) {
    var all = new long[BUCKETS];
    for (RunRef run : runs) {
      Sums own = memo(ofRuns, run).computeIfAbsent(day, absent -> read(day, run));
      for (int i = 0; i < own.buckets.length; i++) {
        all[own.buckets[i]] += own.values[i];
      }
    }
    return all;
  }

  private Sums read(Day day, RunRef run) {
    var sums = new long[BUCKETS];
    if (run.body() instanceof RunRef.Body.Inline inline) {
      add(Chunk.open(inline.chunk()), run, day, sums);
    } else if (run.body() instanceof RunRef.Body.Stored stored) {
      chunks.manifest(stored.manifest()).runs().stream()
          .flatMap(List::stream)
          .filter(one -> day.range().overlapsClosed(one.timeMinMicros(), one.timeMaxMicros()))
          .forEach(one -> add(chunks.chunk(one.id()), run, day, sums));
    }
    int[] used = IntStream.range(0, BUCKETS).filter(bucket -> sums[bucket] != 0).toArray();
    return new Sums(used, Arrays.stream(used).mapToLong(bucket -> sums[bucket]).toArray());
  }

  private static void add(Chunk chunk, RunRef run, Day day, long[] sums) {
    List<StationKey> stations = chunk.stations();
    int[] buckets = stations.stream().mapToInt(one -> bucket(one.station())).toArray();
    long[] ofStations =
        stations.stream()
            .mapToLong(one -> Mix.of(Mix.of(0, one.network()), one.station()))
            .toArray();
    long[] ofOrigins =
        chunk.origins(run.commit(), run.commitTimeMicros()).list().stream()
            .mapToLong(RecentVersions::hash)
            .toArray();
    TimeRange range = day.range();
    for (int index = 0; index < chunk.blocks(); index++) {
      Block block = chunk.block(index);
      if (!range.overlapsClosed(block.timeMinMicros(), block.timeMaxMicros())) {
        continue;
      }
      int[] station = block.station();
      int[] origin = block.origin();
      long[] time = block.timeMicros();
      for (int row = 0; row < time.length; row++) {
        if (range.contains(time[row])) {
          sums[buckets[station[row]]] +=
              Mix.of(Mix.of(ofStations[station[row]], time[row]), ofOrigins[origin[row]]);
        }
      }
    }
  }

  private static long hash(Origin origin) {
    long commits = Mix.of(Mix.of(0, origin.commit()), origin.originCommit());
    return Mix.of(Mix.of(commits, origin.originTimeMicros()), origin.cluster());
  }

  private static int bucket(String id) {
    return Math.floorMod(Mix.of(0, id), BUCKETS);
  }
}
