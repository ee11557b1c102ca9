package org.mesohub.query.question;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.derived.HeldBlocks;
import org.mesohub.storage.scan.derived.HeldStream;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.storage.scan.derived.ReportFilter;
import org.mesohub.weather.statistics.DayRecipes;

/** Gives the reports of held values to a consumer that takes stored days in place of rows. */
final class HeldFeed implements BatchConsumer<Optional<Boolean>>, DaySummaries.Reader {
  private final HeldValues values;
  private final HeldStream reports;
  private final HeldBlocks stored;
  private final List<Column> columns;
  private final DaySummaries.Reader reader;

  private TimeRange range = TimeRange.ALL;
  private int recipeCount;

  /** Whether each column was read for some recipe. Another one may divide reports differently. */
  private boolean isCovered;

  private boolean isOutdated;

  /**
   * @param columns those of the reports
   */
  HeldFeed(
      HeldValues values,
      HeldStream reports,
      HeldBlocks stored,
      List<Column> columns,
      DaySummaries.Reader reader) {
    this.stored = stored;
    this.columns = columns;
    this.values = values;
    this.reports = reports;
    this.reader = reader;
  }

  @Override
  public Optional<Boolean> apply(AnswerBatch batch) {
    reports.add(batch);
    return Optional.empty();
  }

  @Override
  public boolean isEmpty(Optional<Boolean> result) {
    return true;
  }

  @Override
  public DaySummaries.Reader summaries() {
    return this;
  }

  @Override
  public List<DaySummaries.Recipe> recipes(Query query) {
    List<DaySummaries.Recipe> recipes = reader.recipes(query);
    var others = new HashSet<>(ReportFilter.named(query, columns));
    recipes.forEach(recipe ->
        others.removeAll(
            ReportFilter.named(DayRecipes.request(recipe, TimeRange.ALL).query(), columns)));
    isCovered = others.isEmpty();
    range = query.selection().range();
    recipeCount = recipes.size();
    return recipes;
  }

  @Override
  public TimeRange replaceable() {
    return reader.replaceable();
  }

  @Override
  public TimeRange rowsFor(TimeRange days) {
    return reader.rowsFor(days);
  }

  @Override
  public boolean skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks) {
    isOutdated = false;
    if (!values.has(station)) {
      return reader.skip(station, days, blocks);
    }
    // A recipe without columns has no block that shows whether a row has rules of gauges.
    boolean isKnown =
        isCovered && (blocks.size() == recipeCount || !columns.contains(GaugeRules.COLUMN));
    // The history has the values only at midnight, where rows must therefore resume.
    boolean canResume =
        rowsFor(new TimeRange(days.toMicros(), days.toMicros())).fromMicros() >= range.fromMicros();
    if (!isKnown || !canResume) {
      return false;
    }
    // Earlier days do not need the last second of their margin, whose report may be incomplete.
    reports.complete(
        station, rowsFor(new TimeRange(days.fromMicros(), days.fromMicros())).toMicros());
    HeldBlocks.Verdict verdict = stored.judge(station, days, blocks);
    isOutdated = verdict == HeldBlocks.Verdict.OUTDATED;
    if (verdict != HeldBlocks.Verdict.USABLE
        || !reader.skip(station, days, blocks.stream().map(HeldFeed::unmarked).toList())) {
      return false;
    }
    reports.drop(station);
    stored.skip(station, days, blocks);
    return true;
  }

  /** Statistics decline filled-in days that still have their mark. */
  private static Map<String, DayBlock> unmarked(Map<String, DayBlock> recipe) {
    var blocks = new HashMap<>(recipe);
    blocks.remove(HeldBlocks.FILLED);
    return blocks;
  }

  @Override
  public boolean isOutdated() {
    return isOutdated;
  }
}
