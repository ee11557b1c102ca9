package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.DaySummaries.Recipe;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.derived.HeldBlocks;
import org.mesohub.storage.scan.tile.PeriodManifest;
import org.mesohub.storage.scan.tile.SummaryFile;

/** Writes the summaries of a recipe and period, from an ordinary read of the changed stations. */
record SummaryBuild(
    TileBuilder.Parts parts,
    DaySummaries summaries,
    BiFunction<CatalogueState, Query, Answer> reads) {
  private static final Set<Column> MARKS =
      Set.of(Quality.FAILED_CHECKS, Quality.ADJUSTED, GaugeRules.COLUMN);

  /** More changed stations are built by one scan of all. */
  private static final int PATCHED_MAX = 256;

  /**
   * @param outdated a set of the same recipe whose unchanged stations are kept; null to build all
   * @param prefix starts the name of the files
   */
  SummarySet run(
      CatalogueState at,
      Recipe recipe,
      TimeRange period,
      @Nullable SummarySet outdated,
      EditStamps edits,
      String prefix,
      Runnable checkpoint)
      throws IOException {
    TimeRange range = SummarySet.withMargins(period);
    SortedMap<StationKey, SummaryFile.Entry> found = null;
    String records = EditStamps.ofRecords(at) + summaries.zones();
    if (outdated != null && outdated.period().equals(period)) {
      found = patched(at, outdated, edits, checkpoint);
      records = found == null ? records : outdated.head().records();
    }
    if (found == null) {
      found = entries(at, recipe, range, List.of(), edits, checkpoint);
    }
    var head =
        new SummaryFile.Head(recipe, edits.renames, edits.rules(range), records, found == null);
    long[] stamps = DayStamps.of(at, range, null).stamps;
    // Held values come from before the range, so only the commit separates two builds of its rows.
    String hash = TilePeriod.hash(range, Arrays.toString(stamps), head, at.commit());
    var manifest = new PeriodManifest(range, stamps, 0, Set.of(), Set.of(), true, Set.of());
    var files = new TileSet(prefix + hash.substring(prefix.length()), manifest, at);
    Map<StationKey, SummaryFile.Entry> entries = found == null ? Map.of() : found;
    parts
        .store()
        .write(files.keyFile(), out -> SummaryFile.write(files.keyFile(), head, entries, out));
    parts.store().write(files.manifestFile(), out -> manifest.write(files.manifestFile(), out));
    return new SummarySet(files, head);
  }

  /**
   * The entries of a set, with those of the stations that have late rows or other rules built
   * again; null if all must be built.
   */
  private @Nullable SortedMap<StationKey, SummaryFile.Entry> patched(
      CatalogueState at, SummarySet set, EditStamps edits, Runnable checkpoint) {
    Set<StationKey> late = set.files().stationsOfLateRows(at);
    Renames renames = at.edits().ledger().renames();
    if (late == null
        || !set.head().renames().equals(edits.renames)
        || late.stream().anyMatch(id -> !renames.events(id).isEmpty())) {
      return null;
    }
    SortedMap<StationKey, SummaryFile.Entry> entries;
    try {
      entries = new SummaryFile(parts.store(), set.files().keyFile()).entries();
    } catch (IOException discarded) {
      return null;
    }
    var changed = new HashSet<>(late);
    entries.entrySet().stream()
        .filter(one -> !set.holds(one.getKey(), one.getValue(), edits))
        .forEach(one -> changed.add(one.getKey()));
    // A file has an entry for every station with rows, or for none.
    if (entries.isEmpty() || changed.size() > PATCHED_MAX) {
      return null;
    }
    if (!changed.isEmpty()) {
      SortedMap<StationKey, SummaryFile.Entry> built =
          entries(at, set.head().recipe(), set.files().range(), changed, edits, checkpoint);
      if (built == null || built.isEmpty()) {
        return null;
      }
      entries.keySet().removeAll(changed);
      entries.putAll(built);
    }
    return entries;
  }

  /**
   * Null if they exceed the heap of a build, or if the recipe does not fit all stations. Empty if
   * the rows have no column of the recipe.
   *
   * @param stations empty for all
   */
  private @Nullable SortedMap<StationKey, SummaryFile.Entry> entries(
      CatalogueState at,
      Recipe recipe,
      TimeRange range,
      Collection<StationKey> stations,
      EditStamps edits,
      Runnable checkpoint) {
    var entries = new TreeMap<StationKey, SummaryFile.Entry>(SummaryFile.ORDER);
    Selection rows =
        Selection.ALL
            .withRange(range.intersect(TimeRange.ALL))
            .withStations(
                stations.stream()
                    .map(id -> new StationSelector(id.network(), id.station()))
                    .toList());
    Query query = summaries.query(recipe).selecting(rows);
    try (Answer answer = reads.apply(at, query)) {
      HeldBlocks held =
          HeldBlocks.forBuild(
              summaries.held(),
              at.edits().rules(),
              query,
              earlier -> reads.apply(at, earlier),
              checkpoint);
      if (MARKS.containsAll(held.columns(answer.header().columns()))) {
        return entries;
      }
      HeldBlocks.Recorder recorder =
          held
          .new Recorder(
              answer.header().columns(),
              header -> summaries.recorder(at, recipe, SummarySet.withoutMargins(range), header));
      var sources = new HashMap<StationKey, SourceDays>();
      long sourceBytes = 0;
      for (AnswerBatch batch; (batch = answer.next()) != null; checkpoint.run()) {
        recorder.add(batch);
        sourceBytes += addSources(batch, sources) * SourceDays.SOURCE_BYTES;
        if (recorder.bytes() + sourceBytes > parts.heapBytes()) {
          return null;
        }
      }
      sources.forEach((station, days) -> {
        entries.put(
            station,
            new SummaryFile.Entry(
                edits.rules(range, station), days.block(), recorder.blocks(station)));
        checkpoint.run();
      });
      return entries;
    } catch (InvalidQueryException unfit) {
      return null;
    }
  }

  private static long addSources(AnswerBatch batch, Map<StationKey, SourceDays> into) {
    ObservationBatch rows = batch.rows();
    List<ColumnVector> stored =
        rows.columns().stream().filter(cells -> !MARKS.contains(cells.column())).toList();
    long added = 0;
    for (int from = 0, to; from < rows.rows(); from = to) {
      to = RunBounds.end(rows.station(), from, rows.rows());
      SourceDays days = into.computeIfAbsent(rows.stationAt(from), absent -> new SourceDays());
      added += days.add(batch, from, to, stored);
    }
    return added;
  }
}
