package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Repeats;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Drift;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.SelectionVector;

/**
 * The flags and gains of one kind of precipitation report over time. A report includes rain from
 * before its row, so a total needs the periods of the rules, even of those that cover no row. They
 * travel in {@link #COLUMN}, and thus come from the cluster and the snapshot of their rows.
 * Immutable.
 */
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
      Set.of(PlainNames.SINCE_0000_UTC, PlainNames.SINCE_LOCAL_MIDNIGHT, PlainNames.GAUGE_TOTAL);

  /** The product of some gains. */
  private record Factor(double constant, List<Drift.Line> drifts) {
    static final Factor ONE = new Factor(1, List.of());

    Factor times(GaugeCell.Gain gain) {
      return new Factor(
          constant * gain.factor(),
          Stream.concat(drifts.stream(), Stream.ofNullable(gain.drift())).toList());
    }

    double at(long rowTime) {
      double product = constant;
      for (Drift.Line drift : drifts) {
        product *= Decimal.toDouble(drift.digitsAt(rowTime), drift.scale());
      }
      return product;
    }
  }

  /**
   * @param spoils whether a flag that is not by value makes it bad, and so every amount that
   *     includes it
   * @param spoilsHours the same, of the flags that are not of {@link RulePeriod#isDates dates}
   * @param rowGrade that of a report whose row has this time
   * @param gain of a report whose row has this time
   */
  private record State(
      boolean bad, boolean spoils, boolean spoilsHours, @Nullable Grade rowGrade, Factor gain) {
    State flagged(GaugeCell.Flag flag) {
      if (flag.grade() != Grade.BAD) {
        return new State(false, false, false, rowGrade, gain);
      }
      return flag.isByValue()
          ? new State(true, spoils, spoilsHours, rowGrade, gain)
          : new State(
              true, true, spoilsHours || !RulePeriod.isDates(flag.period()), rowGrade, gain);
    }

    State withRow(Grade grade) {
      return new State(bad, spoils, spoilsHours, grade, gain);
    }

    State times(GaugeCell.Gain other) {
      return new State(bad, spoils, spoilsHours, rowGrade, gain.times(other));
    }
  }

  /**
   * What the rules of whole days do to an amount, by the instant that assigns it to a day.
   *
   * @param bad the flag that leaves it out; null for none
   */
  private record DayState(@Nullable Target bad, Factor gain) {}

  /** By the time from which each applies. */
  private final Timeline<State> states =
      new Timeline<>(new State(false, false, false, null, Factor.ONE));

  private final Timeline<DayState> days = new Timeline<>(new DayState(null, Factor.ONE));

  /** The times of the rows whose reports are estimates. */
  private final Set<Long> estimates = new HashSet<>();

  private static final class Timeline<T> {
    final NavigableMap<Long, T> changes = new TreeMap<>();

    Timeline(T initial) {
      changes.put(Long.MIN_VALUE, initial);
    }

    T at(long time) {
      return Objects.requireNonNull(changes.floorEntry(time)).getValue();
    }

    void change(TimeRange times, UnaryOperator<T> change) {
      changes.put(times.fromMicros(), at(times.fromMicros()));
      changes.put(times.toMicros(), at(times.toMicros()));
      changes
          .subMap(times.fromMicros(), times.toMicros())
          .replaceAll((time, state) -> change.apply(state));
    }

    /** Whether some instant from {@code first} to {@code last} passes a test. */
    boolean has(long first, long last, Predicate<T> test) {
      for (Map.Entry<Long, T> one = changes.floorEntry(first);
          one != null && one.getKey() <= last;
          one = changes.higherEntry(one.getKey())) {
        if (test.test(one.getValue())) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * @param cell of {@link #COLUMN}; empty for none
   */
  public GaugeRules(String cell, Column kind) {
    this(GaugeCell.parse(cell), kind);
  }

  public GaugeRules(GaugeCell cell, Column kind) {

    var repeats = new Repeats();
    for (GaugeCell.Rule rule : cell.rules()) {
      if (!rule.target().covers(kind)) {
        continue;
      }
      boolean byDays = rule.isOfDays() && Assignment.hasDays(kind);
      if (rule instanceof GaugeCell.Gain gain) {
        add(
            gain,
            byDays
                ? RulePeriod.rowsOfDays(gain.period(), kind)
                : RulePeriod.rows(gain.period(), true, kind),
            byDays && kind.intervalSeconds() == 0,
            repeats);
      } else if (rule instanceof GaugeCell.Flag flag && byDays && flag.grade() == Grade.BAD) {
        days.change(flag.period(), day -> new DayState(flag.target(), day.gain));
      } else if (rule instanceof GaugeCell.Flag flag) {
        add(
            flag,
            byDays
                ? RulePeriod.rowsOfDays(flag.period(), kind)
                : RulePeriod.rows(flag.period(), false, kind));
      } else if (rule instanceof GaugeCell.Estimate estimate) {
        estimates.add(estimate.micros());
      }
    }
    estimates.forEach(time -> exempt(time, kind));
  }

  /**
   * No flag removes an estimate. That of a whole day is not divided, so it needs no exemption from
   * the flags of days.
   */
  private void exempt(long time, Column kind) {
    states.change(new TimeRange(time, time + 1), state -> state.withRow(Grade.GOOD));
    if (!IntervalExtremes.coversDay(kind)) {
      long start = time - Math.max(1, TimeUnit.SECONDS.toMicros(kind.intervalSeconds()));
      days.change(new TimeRange(start, time), day -> new DayState(null, day.gain));
    }
  }

  /**
   * @param byDays whether the day of an amount is known only after decoding
   */
  private void add(GaugeCell.Gain gain, TimeRange rows, boolean byDays, Repeats repeats) {

    repeats.add(
        gain.drift() == null ? gain.factor() : gain.drift(),
        new Repeats.Entry(gain.cluster(), gain.target(), gain.period()),
        rows.fromMicros(),
        rows.toMicros(),
        (from, to) -> {
          states.change(new TimeRange(from, to), state -> state.times(gain));
          if (byDays) {
            days.change(
                new TimeRange(from - 1, to - 1),
                day -> new DayState(day.bad, day.gain.times(gain)));
          }
        });
  }

  private void add(GaugeCell.Flag flag, TimeRange rows) {
    states.change(flag.period(), state -> state.flagged(flag));
    states.change(rows, state -> state.withRow(flag.grade()));
    if (flag.grade() != Grade.BAD) {
      days.change(flag.period(), day -> new DayState(null, day.gain));
    }
  }

  public boolean isEmpty() {
    return states.changes.size() == 1 && days.changes.size() == 1;
  }

  public boolean isBad(long time) {
    return states.at(time).rowGrade == Grade.BAD;
  }

  public boolean isGood(long time) {
    return states.at(time).rowGrade == Grade.GOOD;
  }

  public double gain(long time) {
    return states.at(time).gain.at(time);
  }

  public boolean isEstimate(long time) {
    return !estimates.isEmpty() && estimates.contains(time);
  }

  /**
   * Whether some instant from {@code first} to {@code last} lies in a day that is flagged as bad.
   */
  public boolean hasBadDay(long first, long last) {
    return days.has(first, last, day -> day.bad != null);
  }

  /**
   * Whether an instant lies in a day that is flagged as bad for only some of a station's gauges.
   */
  public boolean isBadDayOfSome(long instant) {
    Target bad = days.at(instant).bad;
    return bad != null && !bad.isUnrestricted();
  }

  /** The first bound of a rule after a time; the time itself if it is flagged. */
  public long unflaggedUntil(long time) {
    State state = states.at(time);
    if (state.bad || state.rowGrade != null || days.at(time).bad != null) {
      return time;
    }
    return Math.min(
        dayBoundAfter(time),
        Objects.requireNonNullElse(states.changes.higherKey(time), Long.MAX_VALUE));
  }

  /** The next bound of a rule of days; {@code Long.MAX_VALUE} for none. */
  public long dayBoundAfter(long instant) {
    return Objects.requireNonNullElse(days.changes.higherKey(instant), Long.MAX_VALUE);
  }

  /**
   * Turns the gain that a report without an interval has by its row into that of its amount's day.
   */
  public double gainOfDay(long rowTime, long instant) {
    return days.at(instant).gain.at(rowTime) / days.at(rowTime - 1).gain.at(rowTime);
  }

  /**
   * Whether some instant from {@code first} to {@code last} is flagged as bad by a rule of rows.
   */
  public boolean hasBad(long first, long last) {
    return states.has(first, last, State::bad);
  }

  /**
   * As {@link #hasBad}, of the flags that remove every amount which includes some of their period.
   */
  public boolean spoils(long first, long last) {
    return states.has(first, last, State::spoils);
  }

  /** As {@link #spoils}, without the flags of whole dates, which a daily table has by its rows. */
  public boolean spoilsHours(long first, long last) {
    return states.has(first, last, State::spoilsHours);
  }

  /**
   * Whether the amount of the 24 hours up to a time includes a period that {@link #spoils} it. A
   * daily table's row, at 23:59, is not lost to a flag of another date.
   */
  public boolean spoilsDay(long end) {
    long start = end - Day.MICROS + TimeUnit.MINUTES.toMicros(1);
    // A day on which the clocks go forward starts an hour later than its interval.
    return spoilsHours(start, end - 1)
        || (!Assignment.isLastMinute(end) && spoils(start + TimeUnit.HOURS.toMicros(1), end - 1));
  }

  /** The columns whose rules matter to a result: the text of a METAR implies a dry hour. */
  public static Collection<Column> reviewed(Query query, Collection<Column> returned) {
    if (!query.rules().removesBad() || !returned.contains(METAR)) {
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
    if (!query.rules().removesBad()
        || rules.isEmpty()
        || !(query.rules() == RuleMode.FOR_TOTALS || query.hint() instanceof ScanHint.Order)) {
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
    int[] picked = picks == null ? stations : SelectionVector.gather(stations, picks);
    for (int from = 0, to; from < hits.count(); from = to) {
      to = provenance == null ? RunBounds.end(picked, from, hits.count()) : from + 1;
      StationKey key = rules.station(hits.stations().get(picked[from]));
      var source =
          new Source(
              key,
              provenance != null && rules.needsProvenance(key) ? provenance.applyAsInt(from) : -1);
      String text = texts.computeIfAbsent(source, one -> text(one, rules));
      if (!text.isEmpty()) {
        cells = cells == null ? new ColumnBuilder(COLUMN, hits.count()) : cells;
        cells.text(from, to, text);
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

  /** The cell of {@link #COLUMN} in all rows of a station; null if it may differ between them. */
  public static @Nullable String cell(StationKey station, Rules rules) {
    if (rules.isEmpty()) {
      return "";
    }
    return rules.needsProvenance(station) ? null : GaugeCell.text(rules.editsOf(station));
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
