package org.mesohub.query.series;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Answer;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.DaySummaries;
import org.mesohub.query.DaySummaries.Recipe;
import org.mesohub.query.GaugeRules;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.aggregate.RunBounds;
import org.mesohub.query.tile.PeriodManifest;
import org.mesohub.query.tile.SummaryFile;

/** Writes the summaries of a recipe and period, from an ordinary read. */
record SummaryBuild(
    TileBuilder.Parts parts,
    DaySummaries summaries,
    BiFunction<CatalogueState, Query, Answer> reads) {
  private static final Set<Column> MARKS =
      Set.of(Quality.FAILED_CHECKS, Quality.ADJUSTED, GaugeRules.COLUMN);

  /**
   * @param prefix starts the name of the files
   */
  SummarySet run(
      CatalogueState at,
      Recipe recipe,
      TimeRange period,
      EditStamps edits,
      String prefix,
      Runnable checkpoint)
      throws IOException {
    TimeRange range = SummarySet.widened(period, SummarySet.MARGIN);
    SortedMap<StationKey, SummaryFile.Entry> found = entries(at, recipe, range, checkpoint);
    var head =
        new SummaryFile.Head(
            recipe, edits.days(at, range), EditStamps.ofRecords(at), found == null);
    long[] stamps = DayStamps.of(at, range, null).stamps;
    String hash =
        TilePeriod.hash(
            recipe, range, Arrays.toString(stamps), Arrays.toString(head.edits()), head.records());
    var manifest = new PeriodManifest(range, stamps, 0, Set.of(), Set.of(), true, Set.of());
    var files = new TileSet(prefix + hash.substring(prefix.length()), manifest, at);
    Map<StationKey, SummaryFile.Entry> entries = found == null ? Map.of() : found;
    parts
        .store()
        .write(files.keyFile(), out -> SummaryFile.write(files.keyFile(), head, entries, out));
    parts.store().write(files.manifestFile(), out -> manifest.write(files.manifestFile(), out));
    return new SummarySet(files, head);
  }

  /** Null if they exceed the heap of a build, or if the recipe does not fit all stations. */
  private @Nullable SortedMap<StationKey, SummaryFile.Entry> entries(
      CatalogueState at, Recipe recipe, TimeRange range, Runnable checkpoint) {
    var entries = new TreeMap<StationKey, SummaryFile.Entry>(SummaryFile.ORDER);
    Selection all = Selection.ALL.withRange(range.intersect(TimeRange.ALL));
    try (Answer answer = reads.apply(at, summaries.query(recipe).selecting(all))) {
      if (MARKS.containsAll(answer.header().columns())) {
        return entries;
      }
      DaySummaries.Recorder recorder =
          summaries.recorder(at, recipe, range, answer.header().columns());
      var sources = new HashMap<StationKey, SourceDays>();
      long sourceBytes = 0;
      for (AnswerBatch batch; (batch = answer.next()) != null; checkpoint.run()) {
        recorder.add(batch.rows());
        sourceBytes += addSources(batch, sources) * SourceDays.SOURCE_BYTES;
        if (recorder.bytes() + sourceBytes > parts.heapBytes()) {
          return null;
        }
      }
      sources.forEach(
          (station, days) -> {
            entries.put(station, new SummaryFile.Entry(days.block(), recorder.blocks(station)));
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
