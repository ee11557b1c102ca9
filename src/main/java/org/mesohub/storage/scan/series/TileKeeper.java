package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.scan.tile.TileReader;

/** Knows which files exist, and finds the work that keeps them current. Thread-safe. */
final class TileKeeper implements TileStore.Maintainer {
  /** Hexadecimal digits of a name that identify what its files depend on besides their days. */
  private static final int PREFIX_LENGTH = 12;

  /** A build is a patch if at most one day in this many has changed. */
  private static final int PATCH_SHARE = 4;

  final TileBuilder.Parts parts;
  private final Map<TimeRange, Set<Column>> requests = new ConcurrentHashMap<>();

  /** Disjoint. Changed under the lock. */
  private volatile List<TileSet> sets = List.of();

  /** The periods with files and those that wait for them, disjoint and ascending. */
  private volatile List<TilePeriod> periods = List.of();

  /** Empty until the manifests are loaded. */
  private volatile String prefix = "";

  private volatile String building = "";

  private record Wanted(WeakReference<Object> days, int today, List<TilePeriod> periods) {}

  private volatile @Nullable Wanted lastWanted;

  TileKeeper(TileBuilder.Parts parts) {
    this.parts = parts;
  }

  boolean isLoaded() {
    return !prefix.isEmpty();
  }

  List<TilePeriod> periods() {
    return periods;
  }

  private List<TilePeriod> wanted(CatalogueState at) {
    Wanted last = lastWanted;
    int today = Day.epochDayOf(at.timeMicros());
    if (last == null || last.today != today || !last.days.refersTo(at.days())) {
      last =
          new Wanted(new WeakReference<>(at.days()), today, TilePeriods.of(at, parts.settings()));
      lastWanted = last;
    }
    return last.periods;
  }

  /** Notes that a query lacked the files of some columns. */
  void request(TilePeriod period, Collection<Column> columns) {
    requests.computeIfAbsent(period.range(), key -> ConcurrentHashMap.newKeySet()).addAll(columns);
  }

  /** The names of the files that are in use; of all files while it is not known which are. */
  synchronized Set<String> names() {
    var names = new HashSet<String>();
    if (prefix.isEmpty()) {
      parts.store().files().forEach(file -> names.add(file.substring(0, file.indexOf('.'))));
    }
    sets.forEach(set -> names.add(set.name));
    if (!building.isEmpty()) {
      names.add(building);
    }
    return names;
  }

  @Override
  public synchronized void observe(CatalogueState at) throws IOException {
    if (at.clusterId().isEmpty()) {
      return;
    }
    if (prefix.isEmpty()) {
      load(at);
    }
    List<TilePeriod> wanted = wanted(at);
    sets =
        sets.stream()
            .filter(set -> parts.store().files().contains(set.keyFile()))
            .filter(set -> wanted.stream().anyMatch(period -> period.overlaps(set.range())))
            .toList();
    publish(wanted);
    requests.keySet().retainAll(periods.stream().map(TilePeriod::range).toList());
    for (TileSet set : sets.stream().filter(one -> one.follow(at)).toList()) {
      parts.store().write(set.manifestFile(), out -> set.manifest().write(set.manifestFile(), out));
    }
  }

  /** Of overlapping sets of an earlier process, keeps the one with the most valid days. */
  private void load(CatalogueState at) {
    TileSettings settings = parts.settings();
    String own =
        TilePeriod.hash(
                PeriodManifest.FORMAT,
                settings.release(),
                settings.tileRows(),
                settings.blockRows(),
                parts.scans().fingerprint(at, new TimeRange(0, 0)))
            .substring(0, PREFIX_LENGTH);
    var found = new ArrayList<TileSet>();
    for (String file : parts.store().files()) {
      if (file.startsWith(own) && file.endsWith(TileSet.MANIFEST)) {
        try {
          String name = file.substring(0, file.indexOf('.'));
          found.add(new TileSet(name, parts.reader().manifest(file), at));
        } catch (IOException discarded) {
          // Its period is rebuilt.
        }
      }
    }
    found.removeIf(set -> !parts.store().files().contains(set.keyFile()));
    found.sort(Comparator.comparingInt(set -> validDays(set, at, set.range())));
    found.forEach(this::replaceWith);
    prefix = own;
  }

  private static int validDays(TileSet set, CatalogueState at, TimeRange within) {
    return set.validRanges(at).stream()
        .mapToInt(days -> TilePeriod.days(days.intersect(within)))
        .sum();
  }

  private synchronized void replaceWith(TileSet added) {
    var next = new ArrayList<>(sets);
    next.removeIf(set -> !set.range().intersect(added.range()).isEmpty());
    next.add(added);
    sets = next;
  }

  private synchronized void publish(List<TilePeriod> wanted) {
    var all = new ArrayList<TilePeriod>();
    sets.forEach(set -> all.add(new TilePeriod(set.range(), set.manifest().networks(), set)));
    wanted.stream().filter(period -> overlapping(period).isEmpty()).forEach(all::add);
    all.sort(Comparator.comparingLong(period -> period.range().fromMicros()));
    periods = all;
  }

  private List<TileSet> overlapping(TilePeriod period) {
    return sets.stream().filter(set -> period.overlaps(set.range())).toList();
  }

  @Override
  public List<TileStore.Job> jobs(CatalogueState at) {
    var jobs = new ArrayList<TileStore.Job>();
    for (TilePeriod period : wanted(at)) {
      var job = new PeriodJob(at, period);
      if (job.isNeeded()) {
        jobs.add(0, job);
      }
    }
    return jobs;
  }

  private final class PeriodJob implements TileStore.Job {
    private final CatalogueState at;
    private final TilePeriod period;
    private final List<TileSet> before;

    /** The one of {@link #before} with the most valid days. */
    private final @Nullable TileSet earlier;

    private final int changedDays;

    PeriodJob(CatalogueState at, TilePeriod period) {
      this.at = at;
      this.period = period;
      this.before = overlapping(period);
      this.earlier =
          before.stream()
              .filter(set -> parts.store().files().contains(set.keyFile()))
              .max(Comparator.comparingInt(set -> validDays(set, at, period.range())))
              .orElse(null);
      int valid = earlier == null ? 0 : validDays(earlier, at, period.range());
      this.changedDays = TilePeriod.days(period.range()) - valid;
    }

    boolean isNeeded() {
      TileSet set = earlier;
      return set == null
          || isStale()
          || isRequested()
          || set.manifest().columns().stream()
              .filter(column -> !set.manifest().refused().contains(column))
              .anyMatch(column -> !parts.store().files().contains(set.file(column)));
    }

    @Override
    public TimeRange period() {
      return period.range();
    }

    @Override
    public boolean isRequested() {
      return requests.containsKey(period.range());
    }

    @Override
    public boolean isStale() {
      return earlier != null && (changedDays > 0 || !earlier.range().equals(period.range()));
    }

    @Override
    public boolean isPatch() {
      return isStale() && changedDays * PATCH_SHARE <= TilePeriod.days(period.range());
    }

    @Override
    public void run(boolean all, Executor helper, Runnable checkpoint) throws IOException {
      Set<Column> requested = Set.copyOf(requests.getOrDefault(period(), Set.of()));
      var build = new PeriodBuild(parts, at, period, earlier, prefix);
      building = build.name;
      try {
        replaceWith(build.run(requested, all, helper, checkpoint));
        publish(wanted(at));
        requests.remove(period());
      } catch (TileReader.UnreadableException discarded) {
        // The job stays due, and does without that file the next time.
      } finally {
        building = "";
      }
    }

    @Override
    public void abandon() {
      synchronized (TileKeeper.this) {
        sets = sets.stream().filter(set -> !before.contains(set)).toList();
        publish(wanted(at));
      }
    }
  }
}
