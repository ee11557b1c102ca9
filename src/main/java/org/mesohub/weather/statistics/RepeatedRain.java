package org.mesohub.weather.statistics;

import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.weather.statistics.precipitation.Gauge;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Finds out whether the plain sum of one station's precipitation reports counts some rain twice.
 * Among reports of one kind, that is so if a total is less than their sum. Not thread-safe.
 */
public final class RepeatedRain {
  /** Millimetres; above the errors of binary arithmetic, and below any measurement. */
  private static final double NOISE = 1e-4;

  /** The time of a report may vary by this part of its interval: 5 minutes for an hourly one. */
  private static final int JITTER = 12;

  private final Map<Column, Gauge> gauges = new HashMap<>();

  /** The reports so far, less the amounts that totals have made of them. */
  private double surplus;

  private @Nullable Column wetKind;
  private long wetTime;
  private boolean repeats;

  /** Whether a column has such reports, in a unit of depth. */
  public static boolean appliesTo(Column column) {
    return Subject.isPrecipitation(column.variable()) && Units.convertible(column.unit(), "mm");
  }

  /**
   * Takes a report. Times must ascend.
   *
   * @param kind the stored column, whose unit does not matter
   */
  public void add(Column kind, long time, double millimetres) {
    if (Reports.isCounter(kind)) {
      repeats = true;
      return;
    }
    Column own = kind.withUnit("mm").withKind(ValueKind.DECIMAL);
    if (own.intervalSeconds() > 0) {
      surplus += millimetres;
      gauges
          .computeIfAbsent(
              own,
              key ->
                  new Gauge(
                      key,
                      ZoneOffset.UTC,
                      GaugeRecord.NONE,
                      (start, end, amount) -> surplus -= amount))
          .add(time, time, millimetres, "");
    }
    if (millimetres > 0) {
      if (wetKind != null && !wetKind.equals(own)) {
        long jitter =
            Math.min(own.intervalSeconds(), wetKind.intervalSeconds()) * Micros.SECOND / JITTER;
        repeats |= time - own.intervalSeconds() * Micros.SECOND + jitter < wetTime;
      }
      wetKind = own;
      wetTime = time;
    }
  }

  /** Whether any rain is in several reports. Once, after the last. */
  public boolean finish() {
    gauges.values().forEach(Gauge::finish);
    return repeats || surplus > NOISE;
  }
}
