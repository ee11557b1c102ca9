package org.mesohub.storage.scan.directory;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.ResultFingerprint;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.support.hash.Sha256;

/**
 * Lists the chunks of a catalogue in the order in which their stations are summed. Reads each
 * manifest once. Thread-safe.
 */
public final class ListedChunks {
  /** Estimates the rows of an inline chunk without opening it. */
  private static final int ROW_BYTES = 8;

  private static final int PREFETCHED = 64;

  /** Days since 1970, as offsets from the first. */
  public record Days(int first, BitSet offsets) {
    int last() {
      return first + offsets.length() - 1;
    }

    public Set<Day> toSet() {
      return offsets.stream().mapToObj(day -> new Day(first + day)).collect(Collectors.toSet());
    }

    /** Those of a closed range; null for none. */
    @Nullable Days within(int from, int to) {
      int start = offsets.nextSetBit(Math.max(0, from - first));
      return start < 0 || first + start > to
          ? null
          : new Days(first + start, offsets.get(start, to - first + 1));
    }
  }

  /**
   * A chunk as a catalogue lists it.
   *
   * @param days those of its days that list its run
   * @param deletions those that overlap these days
   * @param name a hash of all that determines which of its rows count
   * @param rank its first day, or the highest rank of an earlier chunk with one of its days
   * @param commit versions of later commits do not count
   */
  public record Entry(
      RunRef run,
      ChunkId id,
      int rows,
      Days days,
      List<Tombstone> deletions,
      ChunkId name,
      int rank,
      long commit) {
    /** This chunk without the versions and deletions of later commits. */
    public Entry asOf(CatalogueState state, long last) {
      List<Tombstone> earlier = deletions.stream().filter(one -> one.commit() <= last).toList();
      boolean isOlder =
          run.commit() <= last
              || days.toSet().stream().allMatch(day -> state.dayVersion(day) <= last);
      return isOlder && earlier.size() == deletions.size()
          ? this
          : new Entry(run, id, rows, days, earlier, variant("@" + last), rank, last);
    }

    /** This chunk as if the rows of some stations outside a period were deleted. */
    public Entry within(List<StationSelector> stations, TimeRange period) {
      var hiding = new ArrayList<>(deletions);
      for (TimeRange outside :
          List.of(
              new TimeRange(TimeRange.TIME_MIN_MICROS, period.fromMicros()),
              new TimeRange(period.toMicros(), TimeRange.TIME_END_MICROS))) {
        hiding.add(new Tombstone(Long.MAX_VALUE, outside, Set.of(), stations));
      }
      return new Entry(run, id, rows, days, hiding, variant("" + stations + period), rank, commit);
    }

    private ChunkId variant(String suffix) {
      return ChunkId.of((name.hex() + suffix).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** What a manifest says of a chunk; days since 1970. */
  public record Extent(ChunkId id, int rows, int firstDay, int lastDay) {}

  private static final class Run {
    final RunRef ref;
    final Days days;
    boolean wanted;

    /** Null while its manifest is not read. */
    @Nullable List<Extent> extents;

    Run(RunRef ref, int firstDay) {
      this.ref = ref;
      this.days = new Days(firstDay, new BitSet());
    }
  }

  /** All chunks of the states that share these days and tombstones, compared by identity. */
  private record Listing(Object days, Object tombstones, List<Entry> entries) {}

  private final ChunkSource chunks;

  /** By manifest, for the catalogue listed last. Never changed once it is published. */
  private volatile Map<ChunkId, List<Extent>> known = Map.of();

  private volatile @Nullable Listing last;

  public ListedChunks(ChunkSource chunks) {
    this.chunks = chunks;
  }

  /**
   * At least the chunks with the networks of a scope. They are in time order, but those that share
   * a day are in commit order, as later rows correct earlier ones. A complete list is returned
   * again, identically, until rows change.
   *
   * @param unreadable takes the failure to read a manifest, and its days
   */
  public List<Entry> of(
      CatalogueState state, KeyScope scope, BiConsumer<RuntimeException, Set<Day>> unreadable) {
    Listing before = last;
    if (before != null && before.days == state.days() && before.tombstones == state.tombstones()) {
      return before.entries;
    }
    List<Run> runs = runs(state, scope);
    addExtents(runs, unreadable);
    runs.sort(Comparator.comparingLong(run -> run.ref.commit()));
    List<Entry> entries = new Namer(state).entries(runs);
    if (runs.stream().allMatch(run -> run.extents != null)) {
      last = new Listing(state.days(), state.tombstones(), entries);
    }
    return entries;
  }

  private static List<Run> runs(CatalogueState state, KeyScope scope) {
    var runs = new LinkedHashMap<RunRef, Run>();
    Run run = null;
    for (Map.Entry<Day, DayEntry> day : state.days().entrySet()) {
      int epochDay = day.getKey().epochDay();
      boolean wanted = scope.mayMatchNetworks(day.getValue().networks());
      for (RunRef ref : day.getValue().runs()) {
        if (run == null || run.ref != ref) {
          run = runs.computeIfAbsent(ref, absent -> new Run(ref, epochDay));
        }
        run.days.offsets.set(epochDay - run.days.first);
        run.wanted |= wanted;
      }
    }
    return new ArrayList<>(runs.values());
  }

  /** To the wanted runs, and to the others that need no read. */
  private void addExtents(List<Run> runs, BiConsumer<RuntimeException, Set<Day>> unreadable) {
    Map<ChunkId, List<Extent>> before = known;
    var missing = new ArrayList<Run>();
    for (Run run : runs) {
      if (run.ref.body() instanceof RunRef.Body.Inline) {
        run.extents = extents(run.ref);
      } else if ((run.extents = before.get(manifest(run))) == null && run.wanted) {
        missing.add(run);
      }
    }
    for (int i = 0; i < missing.size(); i++) {
      if (i % PREFETCHED == 0) {
        List<Run> next = missing.subList(i + 1, Math.min(missing.size(), i + PREFETCHED));
        chunks.prefetchManifests(next.stream().map(ListedChunks::manifest).toList());
      }
      Run run = missing.get(i);
      try {
        run.extents = extents(run.ref);
      } catch (RuntimeException e) {
        unreadable.accept(e, run.days.toSet());
      }
    }
    var found = new HashMap<ChunkId, List<Extent>>();
    for (Run run : runs) {
      if (run.extents != null && run.ref.body() instanceof RunRef.Body.Stored stored) {
        found.put(stored.manifest(), run.extents);
      }
    }
    known = found;
  }

  private static ChunkId manifest(Run run) {
    return ((RunRef.Body.Stored) run.ref.body()).manifest();
  }

  /** An inline chunk is not opened, and may have any day. */
  public List<Extent> extents(RunRef run) {
    if (run.body() instanceof RunRef.Body.Inline inline) {
      int rows = 1 + inline.chunk().length / ROW_BYTES;
      return List.of(
          new Extent(
              inline.id(),
              rows,
              TimeRange.ALL.firstDay().epochDay(),
              TimeRange.ALL.lastDay().epochDay()));
    }
    return chunks.manifest(((RunRef.Body.Stored) run.body()).manifest()).runs().stream()
        .flatMap(List::stream)
        .map(chunk ->
            new Extent(
                chunk.id(),
                chunk.rows(),
                Day.epochDayOf(chunk.timeMinMicros()),
                Day.epochDayOf(chunk.timeMaxMicros())))
        .toList();
  }

  /** Names and ranks the chunks of one state. */
  private static final class Namer {
    private final MessageDigest digest = Sha256.newDigest();
    private final List<Tombstone> tombstones;

    /** By position in {@link #tombstones}. */
    private final List<byte[]> hashes = new ArrayList<>();

    private final int[] epochDays;

    /** By position in {@link #epochDays}. */
    private final int[] ranks;

    Namer(CatalogueState state) {
      tombstones = List.copyOf(state.tombstones());
      tombstones.forEach(one -> hashes.add(ResultFingerprint.of(one)));
      epochDays = state.days().keySet().stream().mapToInt(Day::epochDay).toArray();
      ranks = new int[epochDays.length];
      Arrays.fill(ranks, Integer.MIN_VALUE);
    }

    /**
     * @param runs in commit order
     */
    List<Entry> entries(List<Run> runs) {
      var entries = new ArrayList<Entry>();
      for (Run run : runs) {
        for (Extent extent : run.extents == null ? List.<Extent>of() : run.extents) {
          Days days = run.days.within(extent.firstDay, extent.lastDay);
          if (days != null) {
            entries.add(entry(run.ref, extent, days));
          }
        }
      }
      entries.sort(Comparator.comparingInt(Entry::rank));
      return entries;
    }

    private Entry entry(RunRef run, Extent extent, Days days) {
      byte[] offsets = days.offsets.toByteArray();
      digest.update(
          ByteBuffer.allocate(ChunkId.BYTES + 3 * Long.BYTES + offsets.length)
              .put(extent.id.hash())
              .putLong(run.commit())
              .putLong(run.commitTimeMicros())
              .putInt(days.first)
              .putInt(offsets.length)
              .put(offsets)
              .array());
      long from = new Day(days.first).startMicros();
      long last = new Day(days.last()).endMicros() - 1;
      var deletions = new ArrayList<Tombstone>();
      for (int i = 0; i < tombstones.size(); i++) {
        if (tombstones.get(i).range().overlapsClosed(from, last)) {
          deletions.add(tombstones.get(i));
          digest.update(hashes.get(i));
        }
      }
      ChunkId name = ChunkId.ofHash(digest.digest());
      return new Entry(
          run,
          extent.id,
          extent.rows,
          days,
          List.copyOf(deletions),
          name,
          rank(days),
          Long.MAX_VALUE);
    }

    private int rank(Days days) {
      int from = Arrays.binarySearch(epochDays, days.first);
      int to = Arrays.binarySearch(epochDays, days.last());
      int rank = days.first;
      for (int i = from; i <= to; i++) {
        if (days.offsets.get(epochDays[i] - days.first)) {
          rank = Math.max(rank, ranks[i]);
        }
      }
      for (int i = from; i <= to; i++) {
        if (days.offsets.get(epochDays[i] - days.first)) {
          ranks[i] = rank;
        }
      }
      return rank;
    }
  }
}
