package org.mesohub.storage.scan.result;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;

/**
 * What a query does to stored values before it tests or returns them: first the adjustments, then
 * the checks and flags, then the moves.
 *
 * @param rules only those that can change the result
 * @param withoutBad see {@link RuleMode#WITHOUT_BAD}
 * @param context see {@link Rules#context}
 */
public record Review(
    Quality quality, Rules rules, boolean withoutBad, Moves moves, List<Column> context) {
  public static final Review NONE = new Review(Quality.KEEP, Rules.NONE, false);

  public Review(Quality quality, Rules rules, boolean withoutBad) {
    this(quality, rules, withoutBad, Moves.NONE, List.of());
  }

  public Review with(Moves others) {
    return new Review(quality, rules, withoutBad, others, context);
  }

  public static Review of(CatalogueState at, Query query) {
    long commit = query.asOfCommit() == 0 ? at.commit() : query.asOfCommit();
    return of(
        query,
        at.edits().isEmpty() && at.edits().guests().isEmpty()
            ? Rules.NONE
            : at.edits().rulesAsOf(commit));
  }

  /**
   * @param all the rules of the snapshot
   */
  public static Review of(Query query, Rules all) {
    boolean rawTotal = GaugeRules.isRawTotal(query);
    boolean unruled = !rawTotal && (query.history() || query.rules() == RuleMode.RAW);
    Selection rows = query.selection();
    Rules rules =
        (unruled ? Rules.NONE : all).select(rows.range(), rows.stations(), rows.networks());
    if (rawTotal) {
      return new Review(query.quality(), rules.joins(), false);
    }
    boolean withoutBad = query.rules().removesBad();
    if (query.rules() == RuleMode.FOR_TOTALS) {
      return new Review(query.quality(), rules.forTotals(), true);
    }
    return new Review(
        query.quality(),
        query.quality() == Quality.KEEP && !withoutBad ? rules.adjustments() : rules,
        withoutBad);
  }

  /** Without the rules of other columns. */
  public Review covering(Collection<Column> columns, Collection<Column> stored) {
    if (rules.isEmpty() && moves.isEmpty()) {
      return this;
    }
    List<Column> needed = rules.context(columns, stored);
    return new Review(
        quality,
        rules.covering(Stream.concat(columns.stream(), needed.stream()).toList()),
        withoutBad,
        moves.covering(columns),
        needed);
  }

  /** The rules, if values that they flag as bad are removed; otherwise none. */
  public Rules removing() {
    return withoutBad || quality == Quality.REMOVE ? rules : Rules.NONE;
  }

  /** Whether every value is returned as it is stored. */
  public boolean isIdentity() {
    return quality != Quality.REMOVE && rules.isEmpty() && moves.isEmpty();
  }

  public RuleCoverage cover(ColumnarRows cells, int rows) {
    return rules.isEmpty()
        ? RuleCoverage.NONE
        : IdProvenance.trace(
                rules.cover(rows, cells::stationAt, cells.station(), cells.timeMicros()),
                cells,
                null)
            .withContext(context, cells::column);
  }

  /** For the cells at {@link Hits#picks}. */
  RuleCoverage coverPicked(Hits hits) {
    int[] picks = hits.picks();
    if (rules.isEmpty() || picks == null) {
      return cover(hits, hits.count());
    }
    RuleCoverage coverage =
        rules.cover(
            picks.length,
            row -> hits.stationAt(picks[row]),
            SelectionVector.gather(hits.station(), picks),
            SelectionVector.gather(hits.timeMicros(), picks));
    return IdProvenance.trace(coverage, hits, picks).withContext(context, hits::picked);
  }
}
