package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Named;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RemovedCells;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.ValueMark;

/**
 * Projects stored columns onto result columns. When units are converted, columns that differ only
 * in unit are coalesced: a row's first value in plan order wins. Thread-safe.
 *
 * @param columns columns of the answer
 * @param sources per column of the answer the stored columns it is made of
 * @param review what is done to stored values
 * @param flags stored columns with what sources say of values, where that counts
 * @param marksValues see {@link ValueMark#hasValues}
 */
public record Projection(
    List<Column> columns,
    List<List<Column>> sources,
    Review review,
    Set<Column> flags,
    boolean marksValues) {

  /**
   * Throws {@code InvalidQueryException} for units. A variable that no column has is none here.
   *
   * @param stored columns of the plan
   */
  public static Projection of(Query query, List<Column> stored, Review review) {
    UnitChoice units = UnitChoice.parse(query.units());
    Map<Column, List<Column>> targets = new LinkedHashMap<>();
    var flags = new LinkedHashSet<Column>();
    Set<Column> returned = named(query.variables(), stored);
    for (Column column : returned) {
      targets.computeIfAbsent(units.target(column), t -> new ArrayList<>()).add(column);
      Column ofSource = VariableDictionary.flags(column);
      if (query.quality() != Quality.KEEP && stored.contains(ofSource)) {
        flags.add(ofSource);
      }
    }
    if (query.quality().marks(query.variables())) {
      targets.put(Quality.FAILED_CHECKS, List.of());
    }
    Review own = review.covering(GaugeRules.reviewed(query, returned), stored);
    // The cluster that merges versions may have rules that this one lacks.
    flags.addAll(query.versions() == null ? own.context() : Rules.anyContext(returned, stored));
    GaugeRules.columns(query, returned, own.rules())
        .forEach(column -> targets.putIfAbsent(column, List.of()));
    if (!(query.hint() instanceof ScanHint.Sums sums && !sums.marksAdjusted())
        && !own.rules().adjustments().covering(returned).isEmpty()) {
      targets.putIfAbsent(Quality.ADJUSTED, List.of());
    }
    return new Projection(
        List.copyOf(targets.keySet()),
        List.copyOf(targets.values()),
        own,
        flags,
        ValueMark.hasValues(query));
  }

  /** The columns that variables have, in the order of the variables; all when none is named. */
  public static Set<Column> named(List<String> variables, List<Column> stored) {
    if (variables.isEmpty()) {
      return new LinkedHashSet<>(stored);
    }
    var columns = new LinkedHashSet<Column>();
    if (stored.contains(GaugeRules.COLUMN)) {
      columns.add(GaugeRules.COLUMN); // merges and derivations pass it on
    }
    for (String name : variables) {
      // What a source called it counts where the dictionary does not know it.
      Named named =
          stored.stream().anyMatch(c -> c.variable().equals(name))
              ? null
              : VariableDictionary.named(name).orElse(null);
      String variable = named == null ? name : named.variable().id();
      stored.stream().filter(c -> c.variable().equals(variable)).forEach(columns::add);
      if (IntervalExtremes.includes(variable)) {
        stored.stream()
            .filter(c -> LoggedStatistic.asExtreme(c).variable().equals(variable))
            .forEach(columns::add);
      }
      if (variables.contains(Day.TABLE_DATE.variable())) {
        // A read that dates its rows also gets the times of their extremes.
        stored.stream().filter(c -> isTimeOf(c, variable)).forEach(columns::add);
      }
      if (named == null || named.column().intervalSeconds() == 0) {
        stored.stream()
            .filter(c -> PlainNames.selects(variable, c.variable()))
            .forEach(columns::add);
      }
    }
    return columns;
  }

  private static boolean isTimeOf(Column column, String variable) {
    Column extreme = LoggedStatistic.timedBy(column);
    return extreme != null && extreme.variable().equals(variable);
  }

  /** With one more column before all others, which the scan supplies. */
  public Projection prepending(Column column) {
    return new Projection(
        Stream.concat(Stream.of(column), columns.stream()).toList(),
        Stream.concat(Stream.of(List.of(column)), sources.stream()).toList(),
        review,
        flags,
        marksValues);
  }

  /** Stored columns that must be decoded. */
  public Set<Column> stored() {
    var stored = new LinkedHashSet<Column>();
    sources.forEach(stored::addAll);
    stored.addAll(flags);
    return stored;
  }

  /** The rows that matched, as an answer has them. */
  public AnswerBatch apply(Hits hits) {
    int[] picks = hits.picks();
    int rows = hits.count();
    RuleCoverage coverage = review.coverPicked(hits);
    var removed = new RemovedCells();
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      ColumnVector given = given(columns.get(i), sources.get(i), hits, coverage, removed, 0);
      vectors.add(given == null ? EmptyVectors.absent(columns.get(i), rows) : given);
    }
    int[] station = picks == null ? hits.station() : SelectionVector.gather(hits.station(), picks);
    StationSubset used =
        hits.hasOwnStations()
            ? new StationSubset(hits.stations(), station)
            : StationSubset.of(hits.stations(), station, rows);
    long[] time =
        picks == null ? hits.timeMicros() : SelectionVector.gather(hits.timeMicros(), picks);
    byte[] flags = hits.flags();
    int[] origin = hits.origin();
    return new AnswerBatch(
        new ObservationBatch(rows, used.stations(), used.station(), time, vectors),
        picks == null || flags == null ? flags : SelectionVector.gather(flags, picks),
        hits.origins(),
        picks == null || origin == null ? origin : SelectionVector.gather(origin, picks),
        hits.sources(this::stored),
        removed);
  }

  /** The rows that matched of several hits with the same dictionary of stations, no origins. */
  AnswerBatch apply(List<Hits> hits) {
    if (hits.size() == 1) {
      return apply(hits.get(0));
    }
    int rows = hits.stream().mapToInt(Hits::count).sum();
    List<RuleCoverage> coverages = hits.stream().map(review::coverPicked).toList();
    var removed = new RemovedCells();
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      var parts = new ArrayList<@Nullable ColumnVector>(hits.size());
      int offset = 0;
      for (Hits some : hits) {
        RuleCoverage coverage = coverages.get(parts.size());
        parts.add(given(columns.get(i), sources.get(i), some, coverage, removed, offset));
        offset += some.count();
      }
      vectors.add(Vectors.concat(columns.get(i), parts, hits, rows));
    }
    var station = new int[rows];
    var time = new long[rows];
    byte[] flags = null;
    int at = 0;
    for (Hits some : hits) {
      int[] picks = some.picks();
      int[] someStation = some.station();
      long[] someTime = some.timeMicros();
      byte[] someFlags = some.flags();
      flags = flags == null && someFlags != null ? new byte[rows] : flags;
      for (int i = 0; i < some.count(); i++) {
        int row = picks == null ? i : picks[i];
        station[at] = someStation[row];
        time[at] = someTime[row];
        if (flags != null && someFlags != null) {
          flags[at] = someFlags[row];
        }
        at++;
      }
    }
    StationSubset used = StationSubset.of(hits.get(0).stations(), station, rows);
    return new AnswerBatch(
        new ObservationBatch(rows, used.stations(), used.station(), time, vectors),
        flags,
        List.of(),
        null,
        RowSources.concat(hits, some -> some.sources(this::stored), Hits::count),
        removed);
  }

  /**
   * The cells of a column; null when all are absent.
   *
   * @param removed receives the cells that fail, from the row {@code offset} on
   */
  private @Nullable ColumnVector given(
      Column target,
      List<Column> sources,
      Hits hits,
      RuleCoverage coverage,
      RemovedCells removed,
      int offset) {
    int rows = hits.count();
    if (target.equals(Quality.FAILED_CHECKS)) {
      return ValueChecks.marks(
          hits, review.quality(), coverage, columns, this.sources, valuesBelow(), rows);
    }
    if (target.equals(GaugeRules.COLUMN)) {
      return GaugeRules.cells(hits, review.rules(), coverage, stored());
    }
    if (sources.isEmpty()) {
      return ValueChecks.adjusted(hits, coverage, columns, this.sources, rows);
    }
    ColumnVector result = null;
    for (Column source : sources) {
      ColumnVector picked = hits.picked(source);
      if (picked == null) {
        continue;
      }
      if (!coverage.isEmpty() && !columns.contains(Quality.ADJUSTED)) {
        ValueChecks.adjustedOrRefused(review, coverage, picked, rows); // sums have no marks
      }
      ColumnVector shown = picked;
      if (!review.isIdentity()) {
        ColumnVector reviewed = ValueChecks.reviewedOfPicked(review, coverage, hits, picked, rows);
        if (review.quality() == Quality.REMOVE) {
          removed.add(target, picked, reviewed, rows, offset);
        }
        shown = review.moves().apply(reviewed, rows, hits, hits.picks());
      }
      ColumnVector converted = CellConversion.apply(shown, rows, target);
      result = result == null ? converted : Vectors.coalesce(result, converted, rows);
    }
    return result;
  }

  /** The interval in seconds below which a mark has the value that was removed. */
  private int valuesBelow() {
    return marksValues
        ? columns.stream()
            .filter(column -> column.kind() != ValueKind.TEXT)
            .mapToInt(Column::intervalSeconds)
            .max()
            .orElse(0)
        : 0;
  }

  /** Stored columns as they are. */
  public static Projection identity(List<Column> columns) {
    return new Projection(
        columns, columns.stream().map(List::of).toList(), Review.NONE, Set.of(), false);
  }
}
