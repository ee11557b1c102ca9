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
import java.util.StringJoiner;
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
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.Repeats;
import org.mesohub.quality.RuleCoverage;
import org.mesohub.quality.RulePeriod;
import org.mesohub.quality.Rules;
import org.mesohub.quality.Target;
import org.mesohub.query.result.Hits;
import org.mesohub.station.Change;
import org.mesohub.station.Change.Grade;
import org.mesohub.station.Edit;
import org.mesohub.station.Renames;
import org.mesohub.station.StoredId;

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
   * query, in their order. Each is a line {@code TARGET FROM TO EFFECT CLUSTER}, with a grade or a
   * gain, and a number that is equal for rules of one cluster. Peers of 0.3.0 omit that. For a
   * joined station they are those of the gauge that the row is from, which a last line names.
   */
  public static final Column COLUMN = Column.text("(gauge rules)");

  private static final Target GAUGE =
      new Target(PlainNames.PRECIPITATION, null, Target.ANY, Target.ANY);
  private static final Column METAR = Column.text("raw_report");
  private static final Column METAR_HOUR = Column.decimal(PlainNames.PRECIPITATION, 3_600, "");

  public static final GaugeRules NONE = new GaugeRules("", METAR_HOUR);

  private static final Set<String> COUNTERS =
      Set.of(
          PlainNames.SINCE_0000_UTC, PlainNames.SINCE_LOCAL_MIDNIGHT, "precipitation_gauge_total");

  /** Begins the line that names a gauge. As a rule, it would cover no column. */
  private static final String NAME = "(gauge) ";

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
    states.put(Long.MIN_VALUE, new State(false, false, null, 1));
    var repeats = new Repeats();
    for (String line : cell.lines().toList()) {
      String[] words = line.split(" ", -1);
      Target target = Objects.requireNonNull(Target.parse(words[0]), line);
      if (!target.covers(kind)) {
        continue;
      }
      var period = new TimeRange(Long.parseLong(words[1]), Long.parseLong(words[2]));
      boolean adjusts = Character.isDigit(words[3].charAt(0));
      TimeRange rows = RulePeriod.rows(period, adjusts, kind);
      if (adjusts) {
        double gain = Double.parseDouble(words[3]);
        // A peer of 0.3.0 has applied repeated gains too.
        (words.length > 4 ? repeats : new Repeats())
            .add(
                gain,
                new Repeats.Entry(words[words.length - 1], target, period),
                rows.fromMicros(),
                rows.toMicros(),
                (from, to) -> change(new TimeRange(from, to), state -> state.times(gain)));
      } else {
        Grade grade = Grade.valueOf(words[3]);
        change(period, state -> state.flagged(grade, RulePeriod.isDates(period)));
        change(rows, state -> state.withRow(grade));
      }
    }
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

  /** Identifies the gauge in a cell of a joined station; empty for other stations. */
  public static String gauge(String cell) {
    int start = cell.indexOf(NAME);
    return start < 0 ? "" : cell.substring(start);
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
        StationKey key = rules.renames().current(hits.stations().get(station));
        var source =
            new Source(
                key,
                provenance != null && rules.renames().isMixed(key) ? provenance.applyAsInt(i) : -1);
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
   * A station, and the {@link Renames#provenance} of a row; negative where that does not matter.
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
    var selector = new StationSelector(source.station.network(), source.station.station());
    List<Edit> own = rules.select(TimeRange.ALL, List.of(selector), Set.of()).edits();
    if (source.provenance < 0) {
      return text(own);
    }
    Renames renames = rules.renames();
    String lines =
        text(
            own.stream()
                .filter(
                    rule -> Objects.requireNonNull(renames.scope(rule)).covers(source.provenance))
                .toList());
    StoredId gauge = renames.measuredBy(source.station, source.provenance);
    return (lines.isEmpty() ? "" : lines + "\n")
        + NAME
        + gauge.period().fromMicros()
        + " "
        + gauge.id().station();
  }

  /** A cell of {@link #COLUMN}. */
  public static String text(List<Edit> rules) {
    var lines = new StringJoiner("\n");
    List<String> clusters = rules.stream().map(edit -> edit.stamp().cluster()).distinct().toList();
    for (Edit edit : rules) {
      String effect =
          edit.change() instanceof Change.Flag flag
              ? flag.grade().name()
              : edit.change() instanceof Change.Adjust adjust
                      && adjust.operation() == Change.Operation.GAIN
                  ? adjust.amount().toPlainString()
                  : "";
      if (!effect.isEmpty()) {
        String target = ((Change.Rule) edit.change()).variable();
        TimeRange period = edit.period();
        String times = period.fromMicros() + " " + period.toMicros();
        lines.add(
            target + " " + times + " " + effect + " " + clusters.indexOf(edit.stamp().cluster()));
      }
    }
    return lines.toString();
  }
}
