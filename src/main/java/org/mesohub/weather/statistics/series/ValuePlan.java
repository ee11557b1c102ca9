package org.mesohub.weather.statistics.series;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.time.Micros;

/** What a request computes of one quantity in one stored unit, resolved once for all stations. */
final class ValuePlan {
  /** In the stored unit. */
  final Column column;

  final Subject.Kind kind;
  final String unit;
  final Units.Conversion conversion;
  final @Nullable Trace storedTrace;
  final @Nullable Trace shownTrace;
  final boolean isTemperature;

  /** From the time of a row back to the instant that decides its period. */
  final long shift;

  final boolean needsSum;
  final boolean needsMoments;
  final boolean needsPercentiles;
  final boolean needsExtremes;
  final boolean needsExtremeTimes;
  final boolean needsDays;
  final boolean needsRuns;
  final boolean needsWind;

  ValuePlan(StatisticsRequest request, Subject subject, Column quantity, String storedUnit) {
    column = quantity.withUnit(storedUnit);
    kind = Compass.isDirection(quantity) ? Subject.Kind.DIRECTION : subject.kind();
    unit = request.units().unit(Derived.unitVariable(column.variable()), storedUnit);
    conversion = Units.conversion(storedUnit, unit);
    storedTrace = Trace.of(column);
    shownTrace = Trace.of(column.variable(), unit);
    isTemperature = Units.convertible(unit, "K");
    shift = -Micros.anchor(-column.intervalSeconds() * Micros.SECOND, 0);
    needsSum = request.computes(one -> one == Measure.MEAN || one == Measure.SUM);
    needsMoments = request.has(one -> one == Measure.STD);
    needsPercentiles = request.has(one -> one == Measure.PERCENTILE);
    needsExtremes = request.computes(Measure::needsExtremes);
    needsExtremeTimes = request.computes(one -> one == Measure.MIN_TIME || one == Measure.MAX_TIME);
    needsDays = request.has(one -> one.isDaily() && !one.isDegreeDays());
    needsRuns = request.has(Measure::isRun);
    needsWind =
        kind == Subject.Kind.DIRECTION
            || (kind == Subject.Kind.WIND_SPEED && request.has(Measure::isWind));
  }
}
