package org.mesohub.weather.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodCursor;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.time.Periods;

/** Gives the results of samples the extremes that were reported in their periods. */
final class ExtremesMerge {
  private static final String BASIS = "reported_extremes";

  /**
   * A series of reported minima or maxima.
   *
   * @param sign 1 for maxima, -1 for minima
   * @param conversion null for the extremes of the summary, which has their unit and the samples
   */
  record Source(int sign, PeriodCursor results, Units.@Nullable Conversion conversion) {}

  private final List<Measure> measures;
  private final double[] nothing;
  private final PeriodCursor samples;
  private final List<Source> sources;
  private final Periods periods;
  private final boolean addsPeriods;

  /** The signs of the extremes that the statistics need; none if some need the samples. */
  private final int[] coveringSigns;

  /**
   * @param addsPeriods whether a period without samples gets a result too
   */
  ExtremesMerge(
      List<Statistic> statistics,
      Supplier<@Nullable PeriodResults> samples,
      List<Source> sources,
      Periods periods,
      boolean addsPeriods) {
    this.measures = statistics.stream().map(Statistic::measure).toList();
    this.nothing = Statistic.ofNothing(statistics);
    this.samples = new PeriodCursor(samples);
    this.sources = sources;
    this.periods = periods;
    this.addsPeriods = addsPeriods;
    this.coveringSigns =
        IntStream.of(-1, 1)
            .filter(sign -> measures.stream().allMatch(Measure::needsExtremes))
            .filter(sign -> measures.stream().anyMatch(one -> one.is(side(sign))))
            .toArray();
  }

  private static Measure.Trait side(int sign) {
    return sign > 0 ? Measure.Trait.OF_MAXIMA : Measure.Trait.OF_MINIMA;
  }

  /** As {@link Series#finish} supplies them. */
  @Nullable PeriodResults next() {
    var out = new PeriodResults(nothing.length, samples.left());
    while (out.size() < PeriodResults.PART_ROWS) {
      PeriodCursor first = samples;
      for (Source source : sources) {
        PeriodCursor own = source.results;
        if (own.hasRow() && (!first.hasRow() || compare(own, first.part(), first.row()) < 0)) {
          first = own;
        }
      }
      if (!first.hasRow()) {
        break;
      } else if (first.equals(samples)) {
        complete(out, out.addCopy(samples.part(), samples.row()));
        samples.advance();
      } else if (addsPeriods) {
        int row = out.addLike(first.part(), first.row());
        out.setValues(row, nothing);
        out.setCoverage(row, 0);
        out.setBasis(row, "");
        complete(out, row);
      } else {
        first.advance();
      }
    }
    return out.size() == 0 ? null : out;
  }

  /** The order of a cursor's period and that of a row. */
  private int compare(PeriodCursor cursor, PeriodResults other, int row) {
    String label = cursor.part().label(cursor.row());
    TimeRange period = cursor.part().period(cursor.row());
    if (!label.isEmpty() || period.equals(other.period(row))) {
      return label.compareTo(other.label(row));
    }
    return Long.compare(
        periods.at(period.fromMicros()).fromMicros(),
        periods.at(other.period(row).fromMicros()).fromMicros());
  }

  /** Takes each source's result for the period of a row. */
  private void complete(PeriodResults out, int row) {
    boolean isReported = false;
    double minima = out.coverage(row);
    double maxima = minima;
    for (Source source : sources) {
      PeriodCursor extreme = source.results;
      if (extreme.hasRow() && compare(extreme, out, row) == 0) {
        isReported |= take(source, out, row);
        if (source.sign > 0) {
          maxima = Math.max(maxima, extreme.part().coverage(extreme.row()));
        } else {
          minima = Math.max(minima, extreme.part().coverage(extreme.row()));
        }
        extreme.advance();
      }
    }
    out.setCoverage(row, Math.max(out.coverage(row), leastCoverage(minima, maxima)));
    String basis = out.basis(row);
    if (isReported && !basis.contains(BASIS)) {
      out.setBasis(row, basis.isEmpty() ? BASIS : basis + " " + BASIS);
    }
  }

  /** A result of extremes alone has the coverage of the least complete one that it has. */
  private double leastCoverage(double minima, double maxima) {
    double least = 0;
    for (int sign : coveringSigns) {
      double one = sign > 0 ? maxima : minima;
      least = least == 0 || (one > 0 && one < least) ? one : least;
    }
    return least;
  }

  /**
   * Replaces the values of a source's side if the reported ones prevail; returns whether they do.
   */
  private boolean take(Source source, PeriodResults out, int row) {
    Units.Conversion conversion = source.conversion;
    if (conversion != null && !exceeds(source, conversion, out, row)) {
      return false;
    }
    for (int i = 0; i < measures.size(); i++) {
      Measure measure = measures.get(i);
      double reported = source.results.part().value(source.results.row(), i);
      if (measure.is(side(source.sign)) && !measure.isDegreeDays() && !Double.isNaN(reported)) {
        out.setValue(
            row,
            i,
            conversion == null || measure.isTime()
                ? reported
                : Digits.round(conversion.apply(reported)));
      }
    }
    return true;
  }

  /** Whether the reported extreme is beyond the samples; false if that is not computed. */
  private boolean exceeds(Source source, Units.Conversion conversion, PeriodResults out, int row) {
    int at = measures.indexOf(source.sign > 0 ? Measure.MAX : Measure.MIN);
    if (at < 0) {
      return false;
    }
    double reported = conversion.apply(source.results.part().value(source.results.row(), at));
    return !(source.sign * out.value(row, at) >= source.sign * reported);
  }
}
