package org.mesohub.weather.statistics.precipitation;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.station.GaugeKind;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** Turns one station's reports of one kind into {@link Amounts}. It may hold back a day of them. */
public interface ReportDecoder {

  /**
   * @param declared null to take the kind of gauge that the variable implies
   */
  @Internal
  static ReportDecoder of(Column kind, @Nullable GaugeKind declared, Periods periods, Amounts out) {
    long interval = kind.intervalSeconds() * Micros.SECOND;
    return switch (kind.variable()) {
      case Reports.GAUGE -> new RunningGauge(declared, out);
      case PlainNames.SINCE_0000_UTC -> new DailyCounter(ZoneOffset.UTC, true, true, null, out);
      case PlainNames.SINCE_LOCAL_MIDNIGHT -> {
        ZoneId own = periods.stationZone();
        yield new DailyCounter(
            own == null ? periods.zone() : own,
            false,
            own != null,
            declared == null ? null : declared.reset(),
            out);
      }
      default -> {
        if (Reports.isDrySynop(kind)) {
          yield (time, zero) -> out.add(time - Micros.HOUR, time, zero);
        }
        boolean isDeclaredNew = declared != null && declared.type() == GaugeKind.Type.INCREMENTS;
        if (interval == 0 || (isDeclaredNew && !IntervalExtremes.coversDay(kind))) {
          yield new Increments(periods, out);
        }
        yield interval == Micros.HOUR
            ? new HourlyCycles(declared != null, out)
            : new FixedPeriods(interval, declared != null, periods, out);
      }
    };
  }

  /** Times must ascend. */
  void add(long time, double millimetres);

  /**
   * The same as {@link #add} for the first reports of a run, as far as it can take them at once.
   * The report before them was one step earlier.
   *
   * @return how many it took
   */
  @Internal
  default int addSteady(RegularRun run) {
    return 0;
  }

  /** After the last report. */
  default void finish() {}

  /**
   * Whether readings from long before or after could change its amounts, or be changed by its own.
   * Valid after {@link #finish}.
   */
  default boolean needsDistantReadings() {
    return false;
  }

  /** Heap of the reports that are held back. */
  default long bytes() {
    return 0;
  }
}
