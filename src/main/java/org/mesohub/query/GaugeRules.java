package org.mesohub.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.Repeats;
import org.mesohub.quality.RuleCoverage;
import org.mesohub.quality.RulePeriod;
import org.mesohub.quality.Rules;
import org.mesohub.quality.Target;
import org.mesohub.query.result.Hits;
import org.mesohub.station.Change.Grade;
import org.mesohub.station.Edit;

/**
 * The flags and gains of one kind of precipitation report over time. A report includes rain from
 * before its row, so a total needs the periods of the rules, even of those that cover no row. They
 * travel in {@link #COLUMN}, and thus come from the cluster and the snapshot of their rows.
 * Immutable.
 */
@Internal(shared = true)
public final class GaugeRules {
  /**
   * In a result {@link RuleMode#WITHOUT_BAD}: the rules of the station's gauges in the range of the
   * query, as the text of a {@link GaugeCell}.
   */
  public static final Column COLUMN = Column.text("(gauge rules)");

  private static final Target GAUGE =
      new Target(PlainNames.PRECIPITATION, null, Target.ANY, Target.ANY);
  private static final Column METAR = Column.text("raw_report");
  private static final Column METAR_HOUR = Column.decimal(PlainNames.PRECIPITATION, 3_600, "");

  public static final GaugeRules NONE = new GaugeRules(GaugeCell.EMPTY, METAR_HOUR);

  private static final Set<String> COUNTERS =
      Set.of(
          PlainNames.SINCE_0000_UTC, PlainNames.SINCE_LOCAL_MIDNIGHT, "precipitation_gauge_total");

  /**
   * @param badHours whether a flag that is not one of {@link RulePeriod#isDates dates} makes it bad
   * @param rowGrade that of a report whose row has this time
   */
  private record State(boolean bad, boolean badHours, @Nullable Grade rowGrade, double gain) {
    State flagged(Grade grade, boolean dates) {
      return new State(
          grade == Grade.BAD, grade == Grade.BAD && (badHours || !dates), rowGrade, gain);
    }

    State withRow(Grade grade) {
      return new State(bad, badHours, grade, gain);
    }

    State times(double factor) {
      return new State(bad, badHours, rowGrade, gain * factor);
    }
  }

  /** By the time from which each applies. */
  private final NavigableMap<Long, State> states = new TreeMap<>();

  /**
   * @param cell of {@link #COLUMN}; empty for none
   */
  public GaugeRules(String cell, Column kind) {
    this(GaugeCell.parse(cell), kind);
  }

  public GaugeRules(GaugeCell cell, Column kind) {
    states.put(Long.MIN_VALUE, new State(false, false, null, 1));
    var repeats = new Repeats();
    for (GaugeCell.Rule rule : cell.rules()) {
      if (!rule.target().covers(kind)) {
        continue;
      }
      if (rule instanceof GaugeCell.Gain gain) {
        add(gain, RulePeriod.rows(gain.period(), true, kind), repeats);
      } else if (rule instanceof GaugeCell.Flag flag) {
        add(flag, RulePeriod.rows(flag.period(), false, kind));
      }
    }
  }

  private void add(GaugeCell.Gain gain, TimeRange rows, Repeats earlier) {
    // A peer of 0.3.0 has applied repeated gains too.
    Repeats repeats = gain.cluster().isEmpty() ? new Repeats() : earlier;
    repeats.add(
        gain.factor(),
        new Repeats.Entry(gain.cluster(), gain.target(), gain.period()),
        rows.fromMicros(),
        rows.toMicros(),
        (from, to) -> change(new TimeRange(from, to), state -> state.times(gain.factor())));
  }

  private void add(GaugeCell.Flag flag, TimeRange rows) {
    change(flag.period(), state -> state.flagged(flag.grade(), RulePeriod.isDates(flag.period())));
    change(rows, state -> state.withRow(flag.grade()));
  }

  private void change(TimeRange times, UnaryOperator<State> change) {
    states.put(times.fromMicros(), at(times.fromMicros()));
    states.put(times.toMicros(), at(times.toMicros()));
    states
        .subMap(times.fromMicros(), times.toMicros())
        .replaceAll((time, state) -> change.apply(state));
  }

  private State at(long time) {
    return Objects.requireNonNull(states.floorEntry(time)).getValue();
  }

  public boolean isEmpty() {
    return states.size() == 1;
  }

  public boolean isBad(long time) {
    return at(time).rowGrade == Grade.BAD;
  }

  public boolean isGood(long time) {
    return at(time).rowGrade == Grade.GOOD;
  }

  public double gain(long time) {
    return at(time).gain;
  }

  /** Whether some instant from {@code first} to {@code last} is flagged as bad. */
  public boolean hasBad(long first, long last) {
    return has(first, last, State::bad);
  }

  /** As {@link #hasBad}, without the flags of whole dates, which a daily table has by its rows. */
  public boolean hasBadHours(long first, long last) {
    return has(first, last, State::badHours);
  }

  /**
   * Whether the amount of the 24 hours up to a time includes a bad period. A daily table's row, at
   * 23:59, is not lost to a flag of another date.
   */
  public boolean spoilsDay(long end) {
    long start = end - Day.MICROS + TimeUnit.MINUTES.toMicros(1);
    // A day on which the clocks go forward starts an hour later than its interval.
    return hasBadHours(start, end - 1)
        || (!RulePeriod.isLastMinute(end) && hasBad(start + TimeUnit.HOURS.toMicros(1), end - 1));
  }

  private boolean has(long first, long last, Predicate<State> test) {
    for (Map.Entry<Long, State> one = states.floorEntry(first);
        one != null && one.getKey() <= last;
        one = states.higherEntry(one.getKey())) {
      if (test.test(one.getValue())) {
        return true;
      }
    }
    return false;
  }

  /** The columns whose rules matter to a result: the text of a METAR implies a dry hour. */
  public static Collection<Column> reviewed(Query query, Collection<Column> returned) {
    if (query.rules() != RuleMode.WITHOUT_BAD || !returned.contains(METAR)) {
      return returned;
    }
    var all = new ArrayList<>(returned);
    all.add(METAR_HOUR);
    return all;
  }

  /**
   * Whether a query without rules is for a total, which still has to know where gauges were joined.
   * Totals read a counter station by station, or together with the evidence on other reports.
   */
  public static boolean isRawTotal(Query query) {
    List<String> variables = query.variables();
    return query.rules() == RuleMode.RAW
        && !query.history()
        && query.hint() instanceof ScanHint.Order order
        && variables.stream().anyMatch(COUNTERS::contains)
        && (order != ScanHint.Order.KEYS
            || (variables.containsAll(COUNTERS) && variables.contains(METAR.variable())));
  }

  /** The columns that explain to a total what some rules have done to its rows. */
  public static List<Column> columns(Query query, Collection<Column> returned, Rules rules) {
    if (isRawTotal(query)) {
      return rules.isEmpty() ? List.of() : List.of(COLUMN);
    }
    if (query.rules() != RuleMode.WITHOUT_BAD
        || rules.isEmpty()
        || !(query.hint() instanceof ScanHint.Order)) {
      return List.of();
    }
    List<Column> gauges = reviewed(query, returned).stream().filter(GAUGE::covers).toList();
    return gauges.isEmpty() || rules.covering(gauges).isEmpty()
        ? List.of(Quality.FAILED_CHECKS)
        : List.of(Quality.FAILED_CHECKS, COLUMN);
  }

  /**
   * The cells of {@link #COLUMN}; null if all are absent.
   *
   * @param stored the columns that are read
   */
  public static @Nullable ColumnVector cells(
      Hits hits, Rules rules, RuleCoverage coverage, Set<Column> stored) {
    int[] picks = hits.picks();
    int[] stations = hits.station();
    IntUnaryOperator provenance =
        coverage.needsProvenance() ? provenance(hits, coverage, stored) : null;
    ColumnBuilder cells = null;
    var texts = new HashMap<Source, String>(); // rows may be in time order
    String text = "";
    for (int i = 0, last = -1; i < hits.count(); i++) {
      int station = stations[picks == null ? i : picks[i]];
      if (station != last || provenance != null) {
        StationKey key = rules.station(hits.stations().get(station));
        var source =
            new Source(
                key,
                provenance != null && rules.needsProvenance(key) ? provenance.applyAsInt(i) : -1);
        text = texts.computeIfAbsent(source, one -> text(one, rules));
      }
      last = station;
      if (!text.isEmpty()) {
        cells = cells == null ? new ColumnBuilder(COLUMN, hits.count()) : cells;
        cells.text(i, text);
      }
    }
    return cells == null ? null : cells.vector(hits.count());
  }

  /**
   * A station, and the {@link RuleCoverage#provenance} of a row; negative where that does not
   * matter.
   */
  private record Source(StationKey station, int provenance) {}

  /** By row, the provenance of a report that it has; counters go before amounts. */
  private static IntUnaryOperator provenance(Hits hits, RuleCoverage coverage, Set<Column> stored) {
    List<ColumnVector> reports =
        stored.stream()
            .filter(GAUGE::covers)
            .sorted(Comparator.comparing(column -> !COUNTERS.contains(column.variable())))
            .map(hits::picked)
            .filter(Objects::nonNull)
            .toList();
    List<IntUnaryOperator> ofReports =
        reports.stream().map(cells -> coverage.provenance(cells.column())).toList();
    IntUnaryOperator ofRow = coverage.provenance(METAR);
    return row -> {
      for (int i = 0; i < reports.size(); i++) {
        if (reports.get(i).isPresent(row)) {
          return ofReports.get(i).applyAsInt(row);
        }
      }
      return ofRow.applyAsInt(row);
    };
  }

  private static String text(Source source, Rules rules) {
    return source.provenance < 0
        ? GaugeCell.text(rules.editsOf(source.station))
        : GaugeCell.text(
            rules.editsOf(source.station, source.provenance),
            rules.measuredBy(source.station, source.provenance));
  }

  /** A cell of {@link #COLUMN}. */
  public static String text(List<Edit> rules) {
    return GaugeCell.text(rules);
  }
}
