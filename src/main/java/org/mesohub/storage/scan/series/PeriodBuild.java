package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.Planner;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.Transposer;
import org.mesohub.storage.segment.ChunkSummary;

/** Brings the files of one period up to date, in as few passes as the heap allows. Used once. */
final class PeriodBuild {
  /** Further columns are built when a query asks for them. */
  private static final int PREPARED_COLUMNS_MAX = 128;

  /** A slab has at least this many rows, and enough days to fill most of a block. */
  private static final int SLAB_ROWS_MIN = 1 << 18;

  private static final double BLOCK_FILL = 0.7;

  /** A slab has at most this share of the rows of the largest period, to leave heap for cells. */
  private static final int SLAB_SHARE = 3;

  /** Heap for an encoded cell, as a rule. */
  private static final int ENCODED_BYTES = 2;

  /** A second thread is used if that leaves heap for this many columns in a pass. */
  private static final int PARALLEL_COLUMNS_MIN = 8;

  private final TileBuilder.Parts parts;
  private final CatalogueState at;
  private final TilePeriod period;
  private final @Nullable TileSet earlier;
  private final List<Column> stored;
  private final int slabDays;
  private final long[] stamps;
  private final List<TimeRange> slabs = new ArrayList<>();

  /** The slabs that the earlier files hold. */
  private final List<TimeRange> kept = new ArrayList<>();

  private final Set<String> refused = new HashSet<>();

  /** Of the files; the earlier one if they are valid, and only lack columns. */
  final String name;

  private boolean hasKeys;

  /**
   * @param prefix starts the name of the files
   */
  PeriodBuild(
      TileBuilder.Parts parts,
      CatalogueState at,
      TilePeriod period,
      @Nullable TileSet earlier,
      String prefix) {
    this.parts = parts;
    this.at = at;
    this.period = period;
    this.earlier = earlier;
    TimeRange range = period.range();
    List<ChunkSlice> slices = new Planner(parts.chunks()).plan(at, KeyScope.of(range)).slices();
    stored = byImportance(slices);
    stamps = DayStamps.of(at, range, null).stamps;
    List<TimeRange> valid = earlier == null ? List.of() : earlier.validRanges(at);
    hasKeys = earlier != null && earlier.range().equals(range) && valid.contains(range);
    int best = slabDays(slices);
    int before = earlier == null ? 0 : earlier.manifest().slabDays();
    slabDays = hasKeys || (before * 2 >= best && before <= best * 2) ? before : best;
    name =
        earlier != null && hasKeys
            ? earlier.name
            : prefix
                + TilePeriod.hash(range.fromMicros(), slabDays, Arrays.toString(stamps))
                    .substring(prefix.length());
    for (Day day = range.firstDay(); day.startMicros() < range.toMicros(); ) {
      long start = Math.floorDiv(day.epochDay(), slabDays) * slabDays * Day.MICROS;
      var window = new TimeRange(start, start + slabDays * Day.MICROS);
      TimeRange slab = window.intersect(range);
      slabs.add(slab);
      if (earlier != null
          && before == slabDays
          && window.intersect(earlier.range()).equals(slab)
          && valid.stream().anyMatch(days -> days.intersect(slab).equals(slab))) {
        kept.add(slab);
      }
      day = Day.of(window.toMicros());
    }
    if (earlier != null && !kept.isEmpty()) {
      refused.addAll(earlier.manifest().refused());
    }
  }

  /** Numbers before texts, and those of more rows first. */
  private static List<Column> byImportance(List<ChunkSlice> slices) {
    Map<Column, Long> rows = new HashMap<>();
    for (ChunkSlice slice : slices) {
      ChunkSummary chunk = slice.part().summary();
      chunk.columns().forEach(column -> rows.merge(column, (long) chunk.rows(), Long::sum));
    }
    return rows.keySet().stream()
        .sorted(
            Comparator.comparing((Column column) -> column.kind() == ValueKind.TEXT)
                .thenComparing(column -> -rows.getOrDefault(column, 0L))
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** A power of two. The densest chunk shows how often stations report; others may skip days. */
  private int slabDays(List<ChunkSlice> slices) {
    ChunkSlice densest =
        slices.stream().max(Comparator.comparingDouble(PeriodBuild::rowsPerDay)).orElse(null);
    if (densest == null) {
      return TilePeriods.WINDOW_DAYS;
    }
    double ofStation = rowsPerDay(densest) / densest.part().open(parts.chunks()).stations().size();
    double ofAll = (double) Math.max(1, rows(period.range())) / TilePeriod.days(period.range());
    int rowsMin = Math.min(SLAB_ROWS_MIN, parts.settings().periodRowsMax() / 8);
    double wanted =
        Math.max(rowsMin / ofAll, BLOCK_FILL * parts.settings().blockRows() / ofStation);
    int length = 1;
    double fitting = parts.settings().periodRowsMax() / ofAll / SLAB_SHARE;
    while (length < wanted && 2 * length <= Math.min(fitting, TilePeriods.WINDOW_DAYS)) {
      length *= 2;
    }
    return length;
  }

  private static double rowsPerDay(ChunkSlice slice) {
    ChunkSummary chunk = slice.part().summary();
    double days = (double) (chunk.timeMaxMicros() - chunk.timeMinMicros()) / Day.MICROS;
    return chunk.rows() / Math.max(1, days);
  }

  private long rows(TimeRange range) {
    return TilePeriods.rows(at.daysBetween(range.firstDay(), range.lastDay()));
  }

  /**
   * Writes the files and their manifest.
   *
   * @param all whether to build the columns that were neither requested nor built before
   */
  TileSet run(Set<Column> requested, boolean all, Executor helper, Runnable checkpoint)
      throws IOException {
    List<Column> prepared = stored.subList(0, Math.min(stored.size(), PREPARED_COLUMNS_MAX));
    var wanted = new HashSet<>(all ? prepared : List.<Column>of());
    wanted.addAll(requested);
    var candidates = new ArrayList<>(stored);
    if (prepared.size() < stored.size()) {
      requested.stream().filter(column -> !stored.contains(column)).forEach(candidates::add);
    }
    var copied = new ArrayList<Column>();
    var scanned = new ArrayList<Column>();
    for (Column column : candidates) {
      String id = TilePeriod.nameOf(column);
      String before = earlier == null ? null : earlier.file(id);
      boolean exists = before != null && parts.store().files().contains(before);
      if (!refused.contains(id) && (exists ? !hasKeys : wanted.contains(column))) {
        boolean copies = !kept.isEmpty() && !hasKeys && (exists || "".equals(before));
        (copies ? copied : scanned).add(column);
      }
    }
    build(copied, kept, helper, checkpoint);
    build(scanned, List.of(), helper, checkpoint);
    if (!hasKeys) {
      pass(List.of(), kept, helper, checkpoint);
    }
    var manifest =
        new PeriodManifest(
            period.range(),
            stamps,
            slabDays,
            period.networks(),
            prepared.stream().map(TilePeriod::nameOf).collect(Collectors.toSet()),
            prepared.size() == stored.size(),
            refused);
    var files = new TileSet(name, manifest, at);
    parts.store().write(files.manifestFile(), out -> manifest.write(files.manifestFile(), out));
    return files;
  }

  /** Starts with as many columns per pass as should fit the heap, and halves them if not. */
  private void build(
      List<Column> columns, List<TimeRange> copied, Executor helper, Runnable checkpoint)
      throws IOException {
    boolean parallel = columnsPerPass(2) >= Math.min(columns.size(), PARALLEL_COLUMNS_MIN);
    int step = Math.max(1, columnsPerPass(parallel ? 2 : 1));
    for (int from = 0; from < columns.size(); ) {
      List<Column> some = columns.subList(from, Math.min(columns.size(), from + step));
      try {
        pass(some, copied, parallel ? helper : Runnable::run, checkpoint);
        from += some.size();
      } catch (TileBuilder.TooLargeException e) {
        if (some.size() == 1 && !parallel) {
          throw e;
        }
        parallel &= some.size() > PARALLEL_COLUMNS_MIN;
        step = (some.size() + 1) / 2;
      }
    }
  }

  private int columnsPerPass(int threads) {
    long buffered = threads * slabs.stream().mapToLong(this::rows).max().orElse(0);
    long perColumn = Transposer.CELL_BYTES * buffered + ENCODED_BYTES * rows(period.range());
    long heap = parts.heapBytes() - Transposer.KEY_BYTES * buffered;
    return (int) Math.min(PREPARED_COLUMNS_MAX, heap / Math.max(1, perColumn));
  }

  private void pass(
      List<Column> columns, List<TimeRange> copied, Executor helper, Runnable checkpoint)
      throws IOException {
    TileSet from = copied.isEmpty() ? null : earlier;
    TileIndex keys = from == null ? TileIndex.ABSENT : parts.reader().index(from.keyFile());
    var files = new ArrayList<>(List.of(new FileBuilder(null, keys)));
    for (Column column : columns) {
      String before = from == null ? "" : from.file(TilePeriod.nameOf(column));
      files.add(new FileBuilder(column, parts.reader().index(before, keys)));
    }
    var builder = new TileBuilder(parts, at, files, checkpoint);
    builder.encode(slabs.stream().filter(slab -> !copied.contains(slab)).toList(), helper);
    builder.write(copied, this::fileName);
    hasKeys = true;
    for (FileBuilder file : files) {
      if (file.column != null && file.isTooLarge()) {
        refused.add(TilePeriod.nameOf(file.column));
      }
    }
  }

  private String fileName(FileBuilder file) {
    if (file.column != null) {
      return name + "." + TilePeriod.nameOf(file.column);
    }
    return hasKeys ? "" : TileSet.keyFile(name);
  }
}
