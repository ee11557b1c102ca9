package org.mesohub.weather.statistics.precipitation;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeKind;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.GaugeCell;
import org.mesohub.storage.scan.GaugeCell.Instrument;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Decodes one kind of report under its {@link GaugeRules}. A report that is flagged as bad is
 * dropped, and so is one that a flag {@link GaugeRules#spoils}. A counter starts again after a bad
 * period. It is decoded as it was read, and its increments take the gain. It also starts again
 * where a joined station changes from one gauge to the other. Of two that run side by side, it
 * follows the one whose id sorts first, whatever range is read, until only the other has reported
 * for an hour. The step at that change is a gap.
 */
public final class Gauge {
  /** The overlap with a bad period that does not count: a summary ends a minute before its day. */
  private static final long SLACK = Micros.MINUTE;

  /** Steps per millimetre in which a counter's reading is recovered from its adjusted value. */
  private static final double STEPS = 1e5;

  private static final long NEVER = Long.MIN_VALUE;

  private final Column kind;
  private final boolean counts;
  private final long interval;
  private final Periods periods;
  private final Amounts out;
  private ReportDecoder decoder;

  private final GaugeRecord record;

  /** The kinds of gauge that are declared after the current report, each from a time on. */
  private final NavigableMap<Long, Optional<GaugeKind>> declarations;

  private @Nullable GaugeKind declared;

  /** The last accepted reading of a counter, without its gain. */
  private double lastReading;

  /** The cells of the rows so far, by their text; a station has a few. */
  private final Map<String, GaugeCell> cells = new HashMap<>();

  private long cellBytes;

  /** The cell of the current row. */
  private GaugeCell cell = GaugeCell.EMPTY;

  /** Those of the latest row that had any: rows of another cluster may lack them. */
  private GaugeRules rules = GaugeRules.NONE;

  /** The gain of a counter's readings, from a time on. */
  private final NavigableMap<Long, Double> gains = new TreeMap<>();

  private double gain = 1;

  /** Whether a running total has started again. */
  private boolean needsDistantReadings;

  /** The time of the last accepted report: in its row, and as the decoder has it. */
  private long lastRow = NEVER;

  private long lastTime = NEVER;

  /** The time of a counter's first reading. */
  private long first = NEVER;

  /** The gauge that a counter follows; null until a row names one. */
  private @Nullable Instrument gauge;

  /** The time of the last reading of an earlier gauge, before which no later amount may begin. */
  private long replaced = NEVER;

  private record Reading(long rowTime, long time, double millimetres, GaugeCell cell) {}

  /** The readings of other gauges since the last one of {@link #gauge}. */
  private final List<Reading> waiting = new ArrayList<>(0);

  private final class Decoded implements Amounts {
    @Override
    public void add(long start, long end, double millimetres) {
      double amount = amount(start, end, millimetres);
      if (!Double.isNaN(amount)) {
        out.add(start, end, amount);
      }
    }

    @Override
    public void addRolling(long start, long end, double millimetres) {
      double amount = amount(start, end, millimetres);
      if (!Double.isNaN(amount)) {
        out.addRolling(start, end, amount);
      }
    }

    @Override
    public void doubt(Doubt doubt) {
      boolean isSettled =
          isGood(doubt.end())
              || record.isDismissed(doubt.end())
              || rules.hasBadDay(doubt.instant(), doubt.instant());
      if (!isSettled) {
        out.doubt(doubt);
      }
    }

    @Override
    public boolean isConfirmed(long time) {
      return isGood(time);
    }

    /** Runs come only from {@link Gauge#addRun}, where no rule changes an amount. */
    @Override
    public void addRun(RegularRun run) {
      out.addRun(run);
    }
  }

  /** Aligned with the days of a zone. */
  public Gauge(Column kind, ZoneId zone, GaugeRecord record, Amounts out) {
    this(
        kind,
        new Periods(Every.DAY, zone, LocalTime.MIDNIGHT, TimeRange.ALL, false).withGauges(record),
        out);
  }

  public Gauge(Column kind, Periods periods, Amounts out) {
    this.kind = kind;
    this.counts = Reports.isCounter(kind);
    this.interval = kind.intervalSeconds() * Micros.SECOND;
    this.periods = periods;
    this.out = out;
    this.record = periods.gauges();
    this.declarations = record.of(kind);
    this.decoder = newDecoder();
  }

  private void restart() {
    decoder.finish();
    needsDistantReadings |= kind.variable().equals(Reports.GAUGE);
    decoder = newDecoder();
  }

  /**
   * Whether the amounts of some days could change with readings outside the margins of their read.
   * Valid after {@link #finish}.
   *
   * @param isConstant whether these and all earlier readings are taken to be equal
   */
  public boolean needsDistantReadings(TimeRange days, boolean isConstant) {
    boolean spansDays =
        first < days.fromMicros() - Counter.MEMORY && lastTime > days.toMicros() + Reports.WINDOW;
    return needsDistantReadings
        || (!isConstant && decoder.needsDistantReadings())
        || (kind.variable().equals(Reports.GAUGE) && !spansDays);
  }

  private ReportDecoder newDecoder() {
    return ReportDecoder.of(kind, declared, periods, new Decoded());
  }

  /**
   * Takes a report; false if it is dropped. Times must ascend.
   *
   * @param time {@code rowTime}, or its place in the requested zone for a row of a daily table
   * @param rowRules the row's cell of {@link GaugeRules#COLUMN}; empty for none
   */
  public boolean add(long rowTime, long time, double millimetres, String rowRules) {
    return add(rowTime, time, millimetres, parsed(rowRules));
  }

  private GaugeCell parsed(String text) {
    if (text.isEmpty()) {
      return GaugeCell.EMPTY;
    }
    GaugeCell known = cells.get(text);
    if (known == null) {
      known = GaugeCell.parse(text);
      cells.put(text, known);
      cellBytes += 4L * text.length();
    }
    return known;
  }

  private boolean add(long rowTime, long time, double millimetres, GaugeCell rowCell) {
    Instrument from = rowCell.instrument();
    if (gauge == null || from == null || !from.yieldsTo(gauge)) {
      return accept(rowTime, time, millimetres, rowCell);
    }
    waiting.add(new Reading(rowTime, time, millimetres, rowCell));
    if (waiting.stream()
        .takeWhile(one -> time - one.time >= Micros.HOUR)
        .anyMatch(one -> from.equals(one.cell.instrument()))) {
      followWaiting();
    }
    return true;
  }

  /**
   * Takes the first of some reports at once. They have the rules of the report before them.
   *
   * @return how many it took; the next must be added alone
   */
  @Internal
  public int addRun(RegularRun reports) {
    if (counts || !declarations.isEmpty() || reports.first() - reports.step() != lastTime) {
      return 0;
    }
    // A rule decides about the amounts that reach into it. One without an interval may be a day's.
    long reach = interval == 0 ? Reports.WINDOW : interval + SLACK;
    long end = Math.min(rules.unflaggedUntil(lastTime - reach), TimeRange.TIME_END_MICROS + reach);
    RegularRun run = reports.slice(reports.from(), reports.indexAt(end - reach));
    for (int i = run.from(); i < run.to(); i++) {
      i += decoder.addSteady(run.slice(i, run.to()));
      if (i < run.to()) {
        decoder.add(run.time(i), run.millimetres()[i]);
      }
    }
    if (run.size() > 0) {
      lastTime = run.time(run.to() - 1);
      lastRow = lastTime;
    }
    return run.size();
  }

  /** Changes to the gauge of the first waiting reading. */
  private void followWaiting() {
    List<Reading> readings = List.copyOf(waiting);
    changeGauge(readings.get(0).cell.instrument());
    readings.forEach(one -> add(one.rowTime, one.time, one.millimetres, one.cell));
  }

  private boolean accept(long rowTime, long time, double millimetres, GaugeCell rowCell) {
    waiting.clear();
    // A reading from before the range of the read has the rules of its own time.
    GaugeRules earlier = rules;
    if (!rowCell.equals(cell)) {
      cell = rowCell;
      if (counts) {
        changeGauge(cell.instrument());
      }
      rules =
          cell.isEmpty()
              ? rules
              : new GaugeRules(cell, Reports.isDrySynop(kind) ? kind.withSensor(0) : kind);
    }
    if (!rules.isEmpty()
        && !rules.isEstimate(rowTime)
        && (rules.isBad(rowTime) || (!counts && interval > 0 && isBadAmount(rowTime)))) {
      return false;
    }
    if (!declarations.isEmpty() && declarations.firstKey() <= time) {
      declare(time);
    }
    if (counts && lastRow == NEVER) {
      first = time;
    } else if (counts
        && (hasBad(rules, rowTime) || (cell.instrument() == null && hasBad(earlier, rowTime)))) {
      restart();
      first = time;
    }
    lastReading = counts ? reading(time, millimetres) : millimetres;
    decoder.add(time, lastReading);
    lastRow = rowTime;
    lastTime = time;
    return true;
  }

  private boolean hasBad(GaugeRules some, long rowTime) {
    return !some.isEmpty() && some.hasBad(lastRow, rowTime);
  }

  /**
   * Continues with the kind of gauge that is declared for a time. A counter keeps its last level.
   */
  private void declare(long time) {
    declared = Objects.requireNonNull(declarations.floorEntry(time)).getValue().orElse(null);
    declarations.headMap(time, true).clear();
    restart();
    if (counts && lastRow != NEVER) {
      replaced = lastTime;
      decoder.add(lastTime, lastReading);
    }
  }

  /** Ends the readings of the previous gauge under its own rules. */
  private void changeGauge(@Nullable Instrument next) {
    if (next == null || next.equals(gauge)) {
      return;
    }
    if (gauge != null && lastRow != NEVER) {
      restart();
      replaced = lastTime;
      lastRow = NEVER;
    }
    gauge = next;
  }

  /** The value of a counter without its gain. */
  private double reading(long time, double millimetres) {
    double current = cell.isEmpty() ? 1 : rules.gain(time);
    if (current != gain) {
      gain = current;
      gains.put(time, gain);
    }
    return rules.isEmpty() || millimetres == Amounts.TRACE
        ? millimetres
        : Math.rint(millimetres / gain * STEPS) / STEPS;
  }

  /** A decoded amount after the rules; NaN if it is left out. */
  private double amount(long start, long end, double millimetres) {
    if (start < replaced) {
      return Double.NaN; // a total since midnight, part of which the earlier gauge has reported
    }
    if ((rules.isEmpty() && gains.isEmpty()) || rules.isEstimate(end == lastTime ? lastRow : end)) {
      return millimetres;
    }
    long instant = Reports.instant(kind, start, end);
    if (isLeftOut(start, end, instant)) {
      return Double.NaN;
    }
    if (interval > 0 || millimetres <= Amounts.TRACE) {
      return millimetres;
    }
    Map.Entry<Long, Double> scale = counts ? gains.floorEntry(end) : null;
    return millimetres
        * (scale == null ? 1 : scale.getValue())
        * rules.gainOfDay(counts ? end : lastRow, instant);
  }

  /**
   * Most amounts of bad days stay until the kinds are merged, so that the days beside them do not
   * change.
   */
  private boolean isLeftOut(long start, long end, long instant) {
    if (!IntervalExtremes.coversDay(kind)
        && (rules.isBadDayOfSome(instant)
            || (gauge != null && rules.hasBadDay(instant, instant)))) {
      return true;
    }
    if (!counts) {
      return interval == 0 && isBadIncrement(start, end);
    }
    // A daily counter's first reading has the rain since a reset whose time is not certain.
    return (end == first && rules.hasBad(end - Micros.DAY + SLACK, end))
        || (end - start > Reports.STEP_MAX && rules.hasBadDay(start, end - 1));
  }

  /** Its rules, whose bad days the caller must leave out of the merged amounts. */
  public GaugeRules rules() {
    return gauge == null ? rules : GaugeRules.NONE;
  }

  /** For the last accepted report. That of a daily table is of the day that begins at its row. */
  private boolean isBadIncrement(long start, long end) {
    return end == lastTime
        ? includesBad(start, end)
        : rules.spoilsHours(lastRow, lastRow + Micros.DAY - Micros.LAG);
  }

  private boolean isBadAmount(long end) {
    return interval == Micros.DAY ? rules.spoilsDay(end) : includesBad(end - interval, end);
  }

  /** A flag's end is exclusive, so a report of up to an hour at that very time is a good one. */
  private boolean includesBad(long start, long end) {
    return (end - start > Micros.HOUR || !rules.isBad(end - 1))
        && rules.spoils(Math.min(start + SLACK, end), end);
  }

  /** Whether a flag exempts the report that ends an amount from the range check. */
  public boolean isGood(long end) {
    return !rules.isEmpty() && rules.isGood(counts ? end : lastRow);
  }

  /** After the last report. */
  public void finish() {
    while (!waiting.isEmpty()) {
      followWaiting();
    }
    decoder.finish();
  }

  /** Heap in use, an estimate. */
  public long bytes() {
    return decoder.bytes() + cellBytes + 48L * waiting.size();
  }
}
