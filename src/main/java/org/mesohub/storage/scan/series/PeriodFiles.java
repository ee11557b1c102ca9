package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.Planner;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.TileReader;
import org.mesohub.storage.segment.Tombstone;

/**
 * Finds the tile files that hold the rows of a scan, and requests those that are missing. No query
 * waits for a build. Thread-safe.
 */
public final class PeriodFiles {
  private final TileStore store;
  private final TileReader reader;
  private final TileKeeper keeper;
  private final Planner planner;

  public PeriodFiles(TileStore store, TileSettings settings, ChunkSource chunks, ChunkScans scans) {
    this.store = store;
    this.reader = new TileReader(store, settings.cacheBytes());
    this.keeper = new TileKeeper(new TileBuilder.Parts(store, reader, settings, chunks, scans));
    this.planner = new Planner(chunks);
    store.maintainWith(keeper);
  }

  TileBuilder.Parts parts() {
    return keeper.parts;
  }

  /** Whether the periods are known. */
  boolean isLoaded() {
    return keeper.isLoaded();
  }

  /** The periods that overlap a range, ascending. */
  List<TilePeriod> periods(CatalogueState at, TimeRange range) {
    var periods = new ArrayList<>(keeper.periods());
    periods.removeIf(period -> !period.overlaps(range));
    return periods;
  }

  /** The names of the periods that have files. Files of other periods are obsolete. */
  public Set<String> periodNames(CatalogueState at) {
    return keeper.names();
  }

  /**
   * What tiles hold of some periods, in ascending and disjoint ranges. Chunks hold the rest, which
   * includes the days that have changed since the build, or since the scan's commit.
   */
  List<PeriodRead> reads(
      CatalogueState at,
      List<TilePeriod> wanted,
      ScanContext scan,
      Selection selection,
      ToIntFunction<TilePeriod> daysMin) {
    var reads = new ArrayList<PeriodRead>();
    List<String> names = scan.columns().stream().map(TilePeriod::nameOf).toList();
    for (TilePeriod period : wanted) {
      TileSet set = period.files();
      if (set == null) {
        keeper.request(period, scan.columns());
        continue;
      }
      List<String> files = names.stream().map(set::file).toList();
      if (hasAll(period, set, scan.columns(), names, files)) {
        try {
          addReads(at, set, files, scan, selection, daysMin.applyAsInt(period), reads);
        } catch (IOException discarded) {
          // Chunks hold the same rows.
        }
      }
    }
    return reads;
  }

  private void addReads(
      CatalogueState at,
      TileSet set,
      List<String> files,
      ScanContext scan,
      Selection selection,
      int daysMin,
      List<PeriodRead> into)
      throws IOException {
    // Both count as uses, which protect the files from eviction.
    store.size(set.manifestFile());
    store.size(set.keyFile());
    TileIndex keys = reader.index(set.keyFile());
    var indexes = new ArrayList<TileIndex>();
    for (String file : files) {
      indexes.add(reader.index(file, keys));
    }
    List<Integer> tiles = tiles(keys, selection);

    TileSet.Reader late =
        (day, fromCommit) ->
            (selection.stations().isEmpty() && selection.networks().isEmpty())
                || !planner
                    .plan(at, scan.scope().within(day.range()), fromCommit - 1)
                    .units()
                    .isEmpty();
    long commit = scan.existence().asOfCommit();
    for (TimeRange valid :
        set.validRanges(at, commit, one -> mayCover(one, scan.scope(), selection), late)) {
      ScanContext within = scan.withScope(scan.scope().within(valid));
      if (TilePeriod.days(valid) >= daysMin && !within.scope().range().isEmpty()) {
        into.add(new PeriodRead(reader, within, within.scope(), keys, indexes, tiles));
      }
    }
  }

  private static boolean mayCover(Tombstone deletion, KeyScope scope, Selection selection) {
    Set<String> ids =
        selection.stations().stream().map(StationSelector::station).collect(Collectors.toSet());
    return (deletion.networks().isEmpty() || scope.mayMatchNetworks(deletion.networks()))
        && (deletion.stations().isEmpty()
            || ids.isEmpty()
            || deletion.stations().stream().anyMatch(one -> ids.contains(one.station())));
  }

  private static List<Integer> tiles(TileIndex index, Selection selection) {
    IntStream tiles =
        selection.stations().isEmpty()
            ? IntStream.range(0, index.tiles().size())
            : selection.stations().stream().mapToInt(selector -> index.tileOf(selector.station()));
    return tiles.filter(tile -> tile >= 0).distinct().sorted().boxed().toList();
  }

  /** Requests the missing files, unless one of them cannot be built. */
  private boolean hasAll(
      TilePeriod period,
      TileSet set,
      List<Column> columns,
      List<String> names,
      List<String> files) {
    var missing = new ArrayList<Column>();
    for (int i = 0; i < files.size(); i++) {
      if (!files.get(i).isEmpty() && store.size(files.get(i)) < 0) {
        if (set.manifest().refused().contains(names.get(i))) {
          return false;
        }
        missing.add(columns.get(i));
      }
    }
    if (!missing.isEmpty()) {
      keeper.request(period, missing);
    }
    return missing.isEmpty();
  }
}
