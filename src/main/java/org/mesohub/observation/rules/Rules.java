package org.mesohub.observation.rules;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Calms;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;

/**
 * Some of the flags and adjustments in force, under every id of their stations. Selections share
 * one index. Immutable.
 */
public final class Rules {
  public static final Rules NONE = of(Ledger.EMPTY);

  private final RuleIndex index;

  /** Entries of the index. */
  private final BitSet selected;

  /** See {@link #forTotals}. */
  private final boolean keepsReports;

  private Rules(RuleIndex index, BitSet selected, boolean keepsReports) {
    this.keepsReports = keepsReports;
    this.index = index;
    this.selected = selected;
  }

  public static Rules of(Ledger ledger) {
    var index = new RuleIndex(ledger);
    var all = new BitSet(index.size());
    all.set(0, index.size());
    return new Rules(index, all, false);
  }

  public boolean isEmpty() {
    return selected.isEmpty();
  }

  /**
   * The rules for a reader that decodes reports of precipitation into amounts, and itself leaves
   * out those of days that are flagged as bad. It needs those reports: the last reading of one day
   * is the first level of the next. Reports of a whole day are removed as usual, since only their
   * rows have their dates.
   */
  public Rules forTotals() {
    return new Rules(index, selected, true);
  }

  public boolean isForTotals() {
    return keepsReports;
  }

  /** The number of rules and joins. */
  public int size() {
    return selected.cardinality();
  }

  /** The rules for some rows; an empty collection does not restrict. */
  public Rules select(TimeRange range, Collection<StationSelector> stations, Set<String> networks) {
    if (isEmpty()) {
      return this;
    }
    var found = new BitSet();
    for (StationKey id :
        stations.isEmpty()
            ? index.stations.stream().map(RuleIndex.Station::id).toList()
            : named(stations)) {
      if (!range.isEmpty() && (networks.isEmpty() || networks.contains(id.network()))) {
        index.overlapping(
            Objects.requireNonNull(index.station(id)),
            range.fromMicros(),
            range.toMicros() - 1,
            entry -> {
              if (stations.isEmpty() || index.rule(entry).concerns(id)) {
                found.set(entry);
              }
            });
      }
    }
    found.and(selected);
    return new Rules(index, found, keepsReports);
  }

  /** The current ids of the selected stations that may have rules. */
  private List<StationKey> named(Collection<StationSelector> selectors) {
    return selectors.stream()
        .flatMap(selector -> index.named(selector.station()).stream().filter(selector::matches))
        .map(index.renames::current)
        .distinct()
        .toList();
  }

  /** The current id of the station that an id names. */
  public StationKey station(StationKey id) {
    return index.renames.current(id);
  }

  /** Whether the rules or counters of a station depend on the provenance of its values. */
  public boolean needsProvenance(StationKey current) {
    return index.renames.isMixed(current);
  }

  /** The rules of a station, in their order. */
  public List<Edit> editsOf(StationKey current) {
    var selector = new StationSelector(current.network(), current.station());
    return select(TimeRange.ALL, List.of(selector), Set.of()).edits();
  }

  /** The rules for the values of a station that have a {@link RuleCoverage#provenance}. */
  public List<Edit> editsOf(StationKey current, int provenance) {
    return editsOf(current).stream()
        .filter(rule -> Objects.requireNonNull(index.renames.scope(rule)).covers(provenance))
        .toList();
  }

  /** The first id of the station that measured the values of a provenance. */
  public StoredId measuredBy(StationKey current, int provenance) {
    return index.renames.measuredBy(current, provenance);
  }

  /** The rules that cover one of some columns. */
  public Rules covering(Collection<Column> columns) {
    if (isEmpty()) {
      return this;
    }
    var covers = new Boolean[index.targets.size()];
    var found = new BitSet(selected.length());
    for (int entry = selected.nextSetBit(0); entry >= 0; entry = selected.nextSetBit(entry + 1)) {
      Rule rule = index.rule(entry);
      if (covers[rule.targetNumber] == null) {
        covers[rule.targetNumber] = columns.stream().anyMatch(rule.target::covers);
      }
      if (covers[rule.targetNumber]) {
        found.set(entry);
      }
    }
    return new Rules(index, found, keepsReports);
  }

  /**
   * The stored columns that decide what the rules do to some others: the speeds that show calms,
   * and the dates of daily tables. See {@link RuleCoverage#withContext}.
   */
  public List<Column> context(Collection<Column> columns, Collection<Column> stored) {
    var context = new ArrayList<>(speeds(columns, stored));
    if (stored.contains(Day.TABLE_DATE)
        && covering(columns).selected.stream().anyMatch(entry -> index.rule(entry).isOfDays())) {
      context.add(Day.TABLE_DATE);
    }
    return context;
  }

  /** As {@link #context}, for any rules. */
  public static List<Column> anyContext(Collection<Column> columns, Collection<Column> stored) {
    var context = new ArrayList<>(Calms.speedsOfAll(columns, stored));
    if (stored.contains(Day.TABLE_DATE)) {
      context.add(Day.TABLE_DATE);
    }
    return context;
  }

  /** A rule treats the direction of a calm differently. */
  private List<Column> speeds(Collection<Column> columns, Collection<Column> stored) {
    List<Column> speeds = isEmpty() ? List.of() : Calms.speedsOfAll(columns, stored);
    List<Column> directions =
        columns.stream().filter(column -> !Calms.speedOf(column.variable()).isEmpty()).toList();
    return speeds.isEmpty() || (covering(speeds).isEmpty() && covering(directions).isEmpty())
        ? List.of()
        : speeds;
  }

  /** Only the joins, which change no value. */
  public Rules joins() {
    var found = new BitSet();
    selected.stream().filter(entry -> index.rule(entry).joins()).forEach(found::set);
    return new Rules(index, found, keepsReports);
  }

  /** Whether one is an estimate, which gives a value to a missing cell. */
  public boolean hasEstimates() {
    return selected.intersects(index.estimating);
  }

  /** Those that change values: the adjustments and the estimates. */
  public Rules adjustments() {
    if (isEmpty()) {
      return this;
    }
    BitSet found = selected.get(0, selected.length());
    found.and(index.correcting);
    return new Rules(index, found, keepsReports);
  }

  /** The flags and adjustments, in {@link Edit#ORDER}. */
  public List<Edit> edits() {
    return selected.stream()
        .mapToObj(index::rule)
        .sorted(Rule.ORDER)
        .map(rule -> rule.edit)
        .filter(edit -> edit.change() instanceof Change.Rule)
        .toList();
  }

  /** Identifies the {@link #edits}: the sum of the hashes of their ids. */
  public String hash() {
    long high = 0;
    long low = 0;
    for (int entry = selected.nextSetBit(0); entry >= 0; entry = selected.nextSetBit(entry + 1)) {
      high += index.rule(entry).hashHigh;
      low += index.rule(entry).hashLow;
    }
    return Long.toHexString(high) + " " + Long.toHexString(low);
  }

  /** The rules of a station whose periods overlap a closed range, in their order. */
  private List<Rule> overlapping(RuleIndex.Station station, StationKey id, long first, long last) {
    StationKey current = index.renames.current(id);
    var found = new ArrayList<Rule>();
    index.overlapping(
        station,
        first,
        last,
        entry -> {
          if (selected.get(entry) && index.rule(entry).concerns(current)) {
            found.add(index.rule(entry));
          }
        });
    found.sort(Rule.ORDER);
    return found;
  }

  /**
   * The bounds of a column's values after the rules, in rows between two stations and two times,
   * all included. Returns the same object if no rule touches them.
   */
  @SuppressWarnings("ReferenceEquality")
  public Bounds bounds(
      Bounds stored,
      Column column,
      StationKey first,
      StationKey last,
      long firstMicros,
      long lastMicros) {
    if (first.equals(last)) {
      return bounds(stored, column, first, firstMicros, lastMicros);
    }
    Bounds all = stored;
    for (int entry = selected.nextSetBit(index.firstEntry(first));
        entry >= 0 && index.stationOf(entry).id().compareTo(last) <= 0;
        entry = selected.nextSetBit(index.stationOf(entry).to())) {
      Bounds own = bounds(stored, column, index.stationOf(entry).id(), firstMicros, lastMicros);
      all = own == stored ? all : all.union(own);
    }
    for (StationKey id : index.aliases.tailSet(first)) {
      if (id.compareTo(last) > 0) {
        break;
      }
      Bounds own = bounds(stored, column, id, firstMicros, lastMicros);
      all = own == stored ? all : all.union(own);
    }
    return all;
  }

  private Bounds bounds(Bounds stored, Column column, StationKey id, long first, long last) {
    RuleIndex.Station station = index.station(id);
    if (station == null) {
      return stored;
    }
    Bounds bounds = stored;
    boolean mayRepeat = false;
    List<Rule> rules = overlapping(station, id, first, last);
    for (Rule rule : rules) {
      if (rule.concerns(column)) {
        Bounds after = rule.apply(bounds, column);
        TimeRange period = RulePeriod.rows(rule.edit, column);
        long edge = rule.isOfDays() ? Assignment.REACH : 0;
        boolean changesAll =
            !mayRepeat
                && !rule.isPartial()
                && !IntervalExtremes.isDailyLow(column)
                && !rule.target.yieldsTo(column.variable())
                && period.contains(first - edge)
                && period.contains(last + edge)
                && !(keepsReports && rule.isOfDays());
        bounds = changesAll ? after : bounds.union(after);
        mayRepeat |= rule.adjusts();
      }
    }
    for (Rule rule : rules) {
      Decimal value = rule.estimates() && rule.target.covers(column) ? rule.estimate(column) : null;
      if (value != null) {
        // The identity adds the error of a column of floats.
        bounds = bounds.union(Bounds.of(value.toDouble(), value.toDouble()).mapped(1, 0));
      }
    }
    return bounds;
  }

  /** Finds the rules of some rows, which may be in any order. */
  public RuleCoverage cover(int rows, IntFunction<StationKey> stations, IntToLongFunction times) {
    var runs = new int[rows];
    for (int row = 1; row < rows; row++) {
      runs[row] = stations.apply(row).equals(stations.apply(row - 1)) ? runs[row - 1] : row;
    }
    return cover(rows, stations, runs, IntStream.range(0, rows).mapToLong(times).toArray());
  }

  /**
   * As {@link #cover(int, IntFunction, IntToLongFunction)}, with one lookup for each run of a
   * station.
   *
   * @param codes per row, equal only for the same station
   */
  public RuleCoverage cover(int rows, IntFunction<StationKey> stations, int[] codes, long[] times) {
    var spans = new ArrayList<RuleCoverage.Span>();
    for (int from = 0, to; from < rows; from = to) {
      for (to = from + 1; to < rows && codes[to] == codes[from]; ) {
        to++;
      }
      RuleIndex.Station station = index.station(stations.apply(from));
      for (int start = from, end; station != null && start < to; start = end) {
        for (end = start + 1; end < to && times[end - 1] <= times[end]; ) {
          end++;
        }
        addSpans(station, stations.apply(from), times, start, end, spans);
      }
    }
    return spans.isEmpty()
        ? RuleCoverage.NONE
        : new RuleCoverage(
            rows,
            spans,
            keepsReports,
            column -> row -> index.renames.provenance(stations.apply(row), times[row]));
  }

  /**
   * Finds the rules of rows under the ids that they are stored with, which may be released ones.
   */
  public RuleCoverage coverStored(ObservationBatch rows) {
    long[] times = rows.timeMicros();
    Renames renames = index.renames;
    return isEmpty()
        ? RuleCoverage.NONE
        : cover(
                rows.rows(),
                row -> renames.current(rows.stationAt(row), times[row]),
                row -> times[row])
            .traced(column -> row -> renames.provenance(rows.stationAt(row), times[row]))
            .withDatesOf(rows);
  }

  /** Finds the rules of rows of one station whose times ascend. */
  public RuleCoverage cover(StationKey id, long[] times) {
    RuleIndex.Station station = isEmpty() ? null : index.station(id);
    var spans = new ArrayList<RuleCoverage.Span>();
    if (station != null) {
      addSpans(station, id, times, 0, times.length, spans);
    }
    return spans.isEmpty()
        ? RuleCoverage.NONE
        : new RuleCoverage(
            times.length,
            spans,
            keepsReports,
            column -> row -> index.renames.provenance(id, times[row]));
  }

  /** For rows whose times ascend. */
  private void addSpans(
      RuleIndex.Station station,
      StationKey id,
      long[] times,
      int from,
      int to,
      List<RuleCoverage.Span> spans) {
    for (Rule rule : overlapping(station, id, times[from], times[to - 1])) {
      RuleCoverage.addSpans(rule, times, from, to, spans);
    }
  }

  /** The position of the first of some ascending times that is after one; {@code to} for none. */
  static int firstAfter(long[] times, int from, int to, long time) {
    int low = from;
    for (int high = to; low < high; ) {
      int middle = (low + high) >>> 1;
      if (times[middle] <= time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
