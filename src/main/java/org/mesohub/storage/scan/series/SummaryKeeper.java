package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.DaySummaries.Recipe;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.scan.tile.SummaryFile;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** Knows which daily summaries exist, and finds the work that keeps them current. Thread-safe. */
public final class SummaryKeeper implements TileStore.Maintainer {
  private static final int PREFIX_LENGTH = 12;

  /** Of one period; further recipes read rows. */
  private static final int RECIPES_MAX = 24;

  /** Shorter periods are mostly margin. */
  private static final int DAYS_MIN = 16;

  /** Days on which one set of each recipe is valid, at the stations that it holds. */
  record Span(TimeRange days, List<SummarySet> sets, EditStamps edits) {}

  private record Request(Recipe recipe, TimeRange period) {}

  private final PeriodFiles tiles;
  private final SummaryBuild build;

  /**
   * Each has its place in the queue. A read asks again for all of its recipes until the last one is
   * built, so any fixed order would let a client that polls starve that one.
   */
  private final Map<Request, Long> requests = new ConcurrentHashMap<>();

  private final AtomicLong places = new AtomicLong();

  /** Those of one recipe are disjoint and ascending. Changed only by the thread that builds. */
  private final Map<Recipe, List<SummarySet>> sets = new ConcurrentHashMap<>();

  /** Empty until the manifests are loaded. */
  private volatile String prefix = "";

  private volatile @Nullable EditStamps lastEdits;

  public SummaryKeeper(
      PeriodFiles tiles, DaySummaries summaries, BiFunction<CatalogueState, Query, Answer> reads) {
    this.tiles = tiles;
    this.build = new SummaryBuild(tiles.parts(), summaries, reads);
  }

  TileStore store() {
    return build.parts().store();
  }

  private EditStamps edits(CatalogueState at) {
    EditStamps edits = EditStamps.of(at, lastEdits);
    lastEdits = edits;
    return edits;
  }

  /**
   * Those of tiles, as far as their margins end before yesterday, where a live feed writes. The
   * short periods of a store with many stations are joined.
   */
  private List<TilePeriod> periods(CatalogueState at, TimeRange range) {
    long end = Day.of(at.timeMicros()).startMicros() - (1 + DaySummaries.DAYS_AFTER) * Day.MICROS;
    var settled = new TimeRange(Long.MIN_VALUE, end);
    return TilePeriods.joined(tiles.periods(at, TimeRange.ALL), DAYS_MIN).stream()
        .map(one -> new TilePeriod(one.range().intersect(settled), one.networks(), one.files()))
        .filter(one -> one.overlaps(range) && TilePeriod.days(one.range()) >= DAYS_MIN)
        .toList();
  }

  private List<SummarySet> overlapping(Recipe recipe, TimeRange range) {
    var found = new ArrayList<>(sets.getOrDefault(recipe, List.of()));
    found.removeIf(set -> !set.overlaps(range));
    return found;
  }

  /** Ascending, and within some whole days. */
  List<Span> spans(CatalogueState at, List<Recipe> recipes, TimeRange within) {
    EditStamps edits = edits(at);
    List<Span> spans = List.of(new Span(within, List.of(), edits));
    for (Recipe recipe : recipes) {
      var narrowed = new ArrayList<Span>();
      for (Span span : spans) {
        for (SummarySet set : overlapping(recipe, span.days)) {
          List<SummarySet> all = Stream.concat(span.sets.stream(), Stream.of(set)).toList();
          set.validRanges(at, edits).stream()
              .map(span.days::intersect)
              .filter(days -> TilePeriod.days(days) >= build.parts().settings().queryDaysMin())
              .forEach(days -> narrowed.add(new Span(days, all, edits)));
        }
      }
      spans = narrowed;
    }
    return spans;
  }

  /** Asks for the recipes that the periods of a range lack. */
  void request(CatalogueState at, List<Recipe> recipes, TimeRange range) {
    for (TilePeriod period : periods(at, range)) {
      for (Recipe recipe : recipes) {
        if (overlapping(recipe, period.range()).isEmpty()
            && TilePeriod.days(period.range().intersect(range)) >= DAYS_MIN
            && recipes(period.range()).size() < RECIPES_MAX) {
          request(recipe, period.range());
        }
      }
    }
  }

  /** Asks for a build, even if a valid set exists. */
  void request(Recipe recipe, TimeRange period) {
    requests.computeIfAbsent(new Request(recipe, period), absent -> places.getAndIncrement());
  }

  private Set<Recipe> recipes(TimeRange period) {
    var recipes = new LinkedHashSet<>(build.summaries().defaults());
    requests.keySet().stream()
        .filter(one -> one.period.equals(period))
        .forEach(one -> recipes.add(one.recipe));
    sets.keySet().stream().filter(one -> !overlapping(one, period).isEmpty()).forEach(recipes::add);
    return recipes;
  }

  /** The names of the files that are in use; of all files while it is not known which are. */
  public Stream<String> names() {
    return prefix.isEmpty()
        ? store().files().stream().map(file -> file.substring(0, file.indexOf('.')))
        : sets.values().stream().flatMap(List::stream).map(set -> set.files().name);
  }

  @Override
  public void observe(CatalogueState at) throws IOException {
    if (at.clusterId().isEmpty() || !tiles.isLoaded()) {
      return;
    }
    if (prefix.isEmpty()) {
      load(at);
    }
    List<TimeRange> periods = periods(at, TimeRange.ALL).stream().map(TilePeriod::range).toList();
    requests.keySet().removeIf(one -> !periods.contains(one.period));
    for (SummarySet set : sets.values().stream().flatMap(List::stream).toList()) {
      TileSet files = set.files();
      if (!store().files().contains(files.keyFile()) || periods.stream().noneMatch(set::overlaps)) {
        replace(set.head().recipe(), set.period(), List.of());
      } else if (files.follow(at)) {
        store()
            .write(files.manifestFile(), out -> files.manifest().write(files.manifestFile(), out));
      }
    }
  }

  /** Of overlapping sets of an earlier process, keeps the one with the most valid days. */
  private void load(CatalogueState at) {
    String rows = build.parts().scans().fingerprint(at, new TimeRange(0, 0));
    String own =
        TilePeriod.hash(
                PeriodManifest.FORMAT, SummaryFile.FORMAT, build.summaries().revision(), rows)
            .substring(0, PREFIX_LENGTH);
    var found = new ArrayList<SummarySet>();
    for (String file : store().files()) {
      if (file.startsWith(own) && file.endsWith(TileSet.MANIFEST)) {
        try {
          String name = file.substring(0, file.indexOf('.'));
          var files = new TileSet(name, build.parts().reader().manifest(file), at);
          found.add(new SummarySet(files, new SummaryFile(store(), files.keyFile()).head()));
        } catch (IOException discarded) {
          // It is rebuilt.
        }
      }
    }
    found.sort(Comparator.comparingInt(set -> validDays(at, set)));
    found.forEach(set -> replace(set.head().recipe(), set.period(), List.of(set)));
    prefix = own;
  }

  private int validDays(CatalogueState at, SummarySet set) {
    return set.validRanges(at, edits(at)).stream().mapToInt(TilePeriod::days).sum();
  }

  private void replace(Recipe recipe, TimeRange period, List<SummarySet> added) {
    var next = new ArrayList<>(sets.getOrDefault(recipe, List.of()));
    next.removeIf(set -> set.overlaps(period));
    next.addAll(added);
    next.sort(Comparator.comparingLong(set -> set.period().fromMicros()));
    sets.compute(recipe, (key, before) -> next.isEmpty() ? null : next);
  }

  @Override
  public List<TileStore.Job> jobs(CatalogueState at) {
    var jobs = new ArrayList<SummaryJob>();
    for (TilePeriod period : periods(at, TimeRange.ALL)) {
      jobs.addAll(
          0,
          recipes(period.range()).stream()
              .map(recipe -> new SummaryJob(at, recipe, period.range()))
              .filter(job -> job.isStale || (period.files() != null && job.isLacking()))
              .toList());
    }
    jobs.sort(Comparator.comparingLong(job -> job.place));
    return List.copyOf(jobs);
  }

  private final class SummaryJob implements TileStore.Job {
    private final CatalogueState at;
    private final Recipe recipe;
    private final TimeRange period;
    private final List<SummarySet> before;
    private final boolean isStale;
    private final long place;

    SummaryJob(CatalogueState at, Recipe recipe, TimeRange period) {
      this.at = at;
      this.recipe = recipe;
      this.period = period;
      this.before = overlapping(recipe, period);
      this.place = requests.getOrDefault(new Request(recipe, period), Long.MAX_VALUE);
      this.isStale =
          !before.isEmpty()
              && !(before.get(0).holdsAll(edits(at))
                  && before.get(0).validRanges(at, edits(at)).contains(period));
    }

    boolean isLacking() {
      return (before.isEmpty() || isRequested()) && build.summaries().isReady(at);
    }

    @Override
    public TimeRange period() {
      return period;
    }

    @Override
    public Object key() {
      return List.of(recipe, period);
    }

    @Override
    public boolean isRequested() {
      return requests.containsKey(new Request(recipe, period));
    }

    @Override
    public boolean isStale() {
      return isStale;
    }

    @Override
    public boolean isPatch() {
      return isStale && 2 * validDays(at, before.get(0)) > TilePeriod.days(period);
    }

    @Override
    public void run(boolean all, Executor helper, Runnable checkpoint) throws IOException {
      try (HeapPool.Reservation heap = HeapPool.PROCESS.reservation()) {
        // The schedule charges no patch, but this one may read its whole period.
        long bytes = isPatch() ? TileSettings.HEAP_BYTES_PER_ROW * at.rowsOfDays(period) : 0;
        heap.growTo(Math.min(bytes, HeapPlan.TILE_BUILD.bytes()));
        SummarySet outdated = isStale && !isRequested() ? before.get(0) : null;
        SummarySet built = build.run(at, recipe, period, outdated, edits(at), prefix, checkpoint);
        replace(recipe, period, List.of(built));
      }
      requests.remove(new Request(recipe, period));
    }

    @Override
    public void abandon() {
      replace(recipe, period, List.of());
    }
  }

  /** Changes with all that gives stations their calendars. */
  String records(CatalogueState at) {
    return EditStamps.ofRecords(at) + build.summaries().zones();
  }
}
