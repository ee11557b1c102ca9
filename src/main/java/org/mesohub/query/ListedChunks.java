package org.mesohub.query;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.Day;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.Tombstone;

/**
 * Lists the chunks of a catalogue in the order in which their stations are summed. Reads each
 * manifest once. Thread-safe.
 */
final class ListedChunks {
  /** Estimates the rows of an inline chunk without opening it. */
  private static final int ROW_BYTES = 8;

  private static final int PREFETCHED = 64;

  /** What a manifest says of a chunk; days since 1970. */
  record Extent(ChunkId id, int rows, int firstDay, int lastDay) {}

  /**
   * All that determines which rows of a chunk count.
   *
   * @param days those that list its run, counted from the extent's first
   * @param deletions those that overlap its days
   */
  record Content(
      Extent extent, long commit, long commitTimeMicros, BitSet days, List<Tombstone> deletions) {}

  /**
   * @param rank its first day, or the highest rank of an earlier chunk with one of its days
   */
  record Entry(RunRef run, Content content, int rank) {
    ChunkId id() {
      return content.extent.id;
    }

    Set<Day> days() {
      return content.days.stream()
          .mapToObj(day -> new Day(content.extent.firstDay + day))
          .collect(Collectors.toSet());
    }
  }

  private final ChunkSource chunks;

  /** By manifest, for the catalogue listed last. Never changed once it is published. */
  private volatile Map<ChunkId, List<Extent>> known = Map.of();

  ListedChunks(ChunkSource chunks) {
    this.chunks = chunks;
  }

  /**
   * At least the chunks with the networks of a scope. They are in time order, but those that share
   * a day are in commit order, as later rows correct earlier ones.
   *
   * @param unreadable takes the failure to read a manifest, and its days
   */
  List<Entry> of(
      CatalogueState state, KeyScope scope, BiConsumer<RuntimeException, Set<Day>> unreadable) {
    var listing = new LinkedHashMap<RunRef, NavigableSet<Day>>();
    var wanted = new HashSet<RunRef>();
    state
        .days()
        .forEach(
            (day, entry) -> {
              entry
                  .runs()
                  .forEach(run -> listing.computeIfAbsent(run, any -> new TreeSet<>()).add(day));
              if (scope.mayMatchNetworks(entry.networks())) {
                wanted.addAll(entry.runs());
              }
            });
    Map<ChunkId, List<Extent>> manifests = manifests(listing, wanted, unreadable);
    var runs = new ArrayList<>(listing.entrySet());
    runs.sort(Comparator.comparingLong(run -> run.getKey().commit()));
    List<Tombstone> tombstones = List.copyOf(state.tombstones());
    var ranks = new HashMap<Day, Integer>();
    var entries = new ArrayList<Entry>();
    for (Map.Entry<RunRef, NavigableSet<Day>> run : runs) {
      for (Extent extent : extents(run.getKey(), run.getValue(), manifests)) {
        NavigableSet<Day> days =
            run.getValue().subSet(new Day(extent.firstDay), true, new Day(extent.lastDay), true);
        if (!days.isEmpty()) {
          entries.add(
              new Entry(
                  run.getKey(),
                  content(run.getKey(), extent, days, tombstones),
                  rank(days, ranks)));
        }
      }
    }
    entries.sort(Comparator.comparingInt(Entry::rank));
    return entries;
  }

  private static int rank(NavigableSet<Day> days, Map<Day, Integer> ranks) {
    int rank = days.first().epochDay();
    for (Day day : days) {
      rank = Math.max(rank, ranks.getOrDefault(day, rank));
    }
    for (Day day : days) {
      ranks.put(day, rank);
    }
    return rank;
  }

  private static Content content(
      RunRef run, Extent extent, NavigableSet<Day> days, List<Tombstone> tombstones) {
    var offsets = new BitSet();
    days.forEach(day -> offsets.set(day.epochDay() - extent.firstDay));
    long from = days.first().startMicros();
    long last = days.last().endMicros() - 1;
    List<Tombstone> deletions =
        tombstones.isEmpty()
            ? tombstones
            : tombstones.stream().filter(t -> t.range().overlapsClosed(from, last)).toList();
    return new Content(extent, run.commit(), run.commitTimeMicros(), offsets, deletions);
  }

  private static List<Extent> extents(
      RunRef run, NavigableSet<Day> days, Map<ChunkId, List<Extent>> manifests) {
    return run.body() instanceof RunRef.Body.Inline inline
        ? List.of(
            new Extent(
                inline.id(),
                1 + inline.chunk().length / ROW_BYTES,
                days.first().epochDay(),
                days.last().epochDay()))
        : manifests.getOrDefault(((RunRef.Body.Stored) run.body()).manifest(), List.of());
  }

  /** The manifests of the wanted runs, and those of the others that need no read. */
  private Map<ChunkId, List<Extent>> manifests(
      Map<RunRef, NavigableSet<Day>> listing,
      Set<RunRef> wanted,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    Map<ChunkId, List<Extent>> before = known;
    var found = new HashMap<ChunkId, List<Extent>>();
    var missing = new ArrayList<ChunkId>();
    var missingDays = new ArrayList<Set<Day>>();
    listing.forEach(
        (run, days) -> {
          if (run.body() instanceof RunRef.Body.Stored stored) {
            List<Extent> extents = before.get(stored.manifest());
            if (extents != null) {
              found.put(stored.manifest(), extents);
            } else if (wanted.contains(run)) {
              missing.add(stored.manifest());
              missingDays.add(days);
            }
          }
        });
    for (int i = 0; i < missing.size(); i++) {
      if (i % PREFETCHED == 0) {
        chunks.prefetchManifests(missing.subList(i + 1, Math.min(missing.size(), i + PREFETCHED)));
      }
      try {
        found.put(missing.get(i), read(missing.get(i)));
      } catch (RuntimeException e) {
        unreadable.accept(e, missingDays.get(i));
      }
    }
    known = found;
    return found;
  }

  private List<Extent> read(ChunkId manifest) {
    return chunks.manifest(manifest).runs().stream()
        .flatMap(List::stream)
        .map(
            chunk ->
                new Extent(
                    chunk.id(),
                    chunk.rows(),
                    Day.epochDayOf(chunk.timeMinMicros()),
                    Day.epochDayOf(chunk.timeMaxMicros())))
        .toList();
  }
}
