package org.mesohub.query.series;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.Selection;
import org.mesohub.query.TileSettings;
import org.mesohub.query.TileStore;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.scan.ScanTask;
import org.mesohub.query.tile.TileIndex;
import org.mesohub.query.tile.TileReader;

/**
 * Finds the tile files that hold the current rows of a scan, and requests those that are missing.
 * No query waits for a build. Thread-safe.
 */
public final class PeriodFiles {
  private final TileStore store;
  private final TileSettings settings;
  private final ChunkSource chunks;
  private final ChunkScans scans;
  private final TileReader reader;
  private final Periods periods;

  public PeriodFiles(TileStore store, TileSettings settings, ChunkSource chunks, ChunkScans scans) {
    this.store = store;
    this.settings = settings;
    this.chunks = chunks;
    this.scans = scans;
    this.reader = new TileReader(store, settings.cacheBytes());
    this.periods = new Periods(settings, scans::fingerprint);
  }

  /** The periods that overlap a range, ascending. */
  List<Period> periods(CatalogueState at, TimeRange range) {
    return periods.of(at, range);
  }

  /** The names of the periods of a state. Files of other periods are obsolete. */
  public Set<String> periodNames(CatalogueState at) {
    return periods.of(at, TimeRange.ALL).stream().map(Period::name).collect(Collectors.toSet());
  }

  /** What tiles hold of some periods, in ascending and disjoint ranges. Chunks hold the rest. */
  List<PeriodRead> reads(
      CatalogueState at, List<Period> wanted, ScanContext scan, Selection selection) {
    var reads = new ArrayList<PeriodRead>();
    List<String> names = scan.columns().stream().map(Period::nameOf).toList();
    for (Period period : wanted) {
      List<String> files = names.stream().map(period::file).toList();
      TileIndex index = index(period, scan.columns(), files);
      if (index != null) {
        ScanContext within = scan.withScope(scan.scope().within(period.range()));
        reads.add(
            new PeriodRead(
                reader, within, period.keyFile(), index, files, tiles(index, selection)));
      }
    }
    return reads;
  }

  private static List<Integer> tiles(TileIndex index, Selection selection) {
    IntStream tiles =
        selection.stations().isEmpty()
            ? IntStream.range(0, index.tiles().size())
            : selection.stations().stream().mapToInt(selector -> index.tileOf(selector.station()));
    return tiles.filter(tile -> tile >= 0).distinct().sorted().boxed().toList();
  }

  /** The index of a period's key file; null unless all files are there. */
  private @Nullable TileIndex index(Period period, List<Column> columns, List<String> files) {
    var missing = new ArrayList<TileStore.Build>();
    for (int i = 0; i < files.size(); i++) {
      if (store.size(files.get(i)) < 0) {
        // Texts first: if one is too large, the other files would be of no use.
        int position = columns.get(i).kind() == ValueKind.TEXT ? 0 : missing.size();
        missing.add(position, new FileBuild(period, files.get(i), columns.get(i)));
      }
    }
    if (store.size(period.keyFile()) < 0) {
      missing.add(new FileBuild(period, period.keyFile(), null));
    }
    if (!missing.isEmpty()) {
      store.request(missing);
      return null;
    }
    try {
      return reader.index(period.keyFile());
    } catch (IOException discarded) {
      return null;
    }
  }

  private final class FileBuild implements TileStore.Build {
    private final Period period;
    private final String file;
    private final @Nullable Column column;

    FileBuild(Period period, String file, @Nullable Column column) {
      this.period = period;
      this.file = file;
      this.column = column;
    }

    @Override
    public String file() {
      return file;
    }

    @Override
    public TimeRange period() {
      return period.range();
    }

    @Override
    public TileStore.Outcome write(CatalogueState at, OutputStream out) throws IOException {
      if (!periods.of(at, period.range()).contains(period)) {
        return TileStore.Outcome.OBSOLETE;
      }
      List<ScanTask> tasks =
          scans.currentRows(at, period.range(), column == null ? Set.of() : Set.of(column));
      return new TileBuilder(column, settings).build(tasks, chunks, file, out);
    }
  }
}
