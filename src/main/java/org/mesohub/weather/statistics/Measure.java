package org.mesohub.weather.statistics;

import static org.mesohub.weather.statistics.Subject.Kind.AMOUNT;
import static org.mesohub.weather.statistics.Subject.Kind.DAILY_EXTREMES;
import static org.mesohub.weather.statistics.Subject.Kind.DIRECTION;
import static org.mesohub.weather.statistics.Subject.Kind.TEMPERATURE;
import static org.mesohub.weather.statistics.Subject.Kind.UNKNOWN;
import static org.mesohub.weather.statistics.Subject.Kind.WIND_SPEED;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.weather.statistics.series.Accumulator;
import org.mesohub.weather.statistics.series.TimeWeights;

/**
 * The kinds of statistics. Each declares the variables that it applies to, how it is pooled, and
 * its traits. It names its {@link Accumulator} unless it shares the state of others.
 */
public enum Measure {
  MIN(except(DIRECTION, AMOUNT), Pooling.LEAST, Trait.OF_MINIMA),
  MAX(except(DIRECTION), Pooling.GREATEST, Trait.OF_MAXIMA),
  MEAN(except(AMOUNT), Pooling.MEAN),
  COUNT(except(), Pooling.SUM, Trait.OF_TIMES),
  SUM(only(AMOUNT, UNKNOWN), Pooling.MEAN, Trait.TOTAL),
  STD(samples(), Pooling.MEAN),
  PERCENTILE(samples(), Pooling.MEAN),
  MIN_TIME(except(DIRECTION, AMOUNT), Pooling.WITH_EXTREME, Trait.TIME, Trait.OF_MINIMA),
  MAX_TIME(except(DIRECTION), Pooling.WITH_EXTREME, Trait.TIME, Trait.OF_MAXIMA),
  FIRST_TIME(except(), Pooling.LEAST, Trait.TIME, Trait.OF_TIMES),
  LAST_TIME(except(), Pooling.GREATEST, Trait.TIME, Trait.OF_TIMES),
  MEAN_MIN(except(DIRECTION, AMOUNT), Pooling.MEAN, Trait.DAILY, Trait.OF_MINIMA),
  MEAN_MAX(except(DIRECTION, AMOUNT), Pooling.MEAN, Trait.DAILY, Trait.OF_MAXIMA),
  DAYS(except(DIRECTION), Pooling.MEAN, Trait.DAILY, Trait.TOTAL, Trait.OF_TIMES),
  HDD(only(TEMPERATURE, DAILY_EXTREMES), Pooling.MEAN, degreeDays()),
  CDD(only(TEMPERATURE, DAILY_EXTREMES), Pooling.MEAN, degreeDays()),
  GDD(only(TEMPERATURE, DAILY_EXTREMES), Pooling.MEAN, degreeDays()),
  TRACE(only(AMOUNT), Pooling.GREATEST),
  VECTOR_SPEED(only(WIND_SPEED), Pooling.MEAN, Trait.WIND),
  VECTOR_DIRECTION(only(WIND_SPEED, DIRECTION), Pooling.DIRECTION, Trait.WIND),
  CALMS(only(WIND_SPEED, DIRECTION), Pooling.SUM, Trait.WIND),
  ROSE(only(WIND_SPEED, DIRECTION), Pooling.SUM, Trait.WIND),
  /** Each value weighs as much as the time until the next. */
  TIME_WEIGHTED_MEAN(TimeWeights.Mean::new, samples(), Pooling.MEAN, Trait.CONSECUTIVE),
  /** The length of the time whose amount {@link #MAX} is. */
  MAX_HOURS(only(AMOUNT), Pooling.WITH_EXTREME),
  /** The hours from 32 to 45 °F. */
  CHILL_HOURS(
      TimeWeights.Chill::new, only(TEMPERATURE), Pooling.MEAN, Trait.CONSECUTIVE, Trait.TOTAL),
  /** The bounds of the longest run of consecutive reports. */
  RUN_START(except(), Pooling.NONE, Trait.TIME, Trait.OF_TIMES, Trait.CONSECUTIVE),
  RUN_END(except(), Pooling.NONE, Trait.TIME, Trait.OF_TIMES, Trait.CONSECUTIVE),
  /**
   * The amount that {@link #SUM} leaves out because it is too long for the period, and its time.
   */
  LONG_SUM(only(AMOUNT, UNKNOWN), Pooling.NONE, Trait.LONG, Trait.CONSECUTIVE),
  LONG_START(only(AMOUNT, UNKNOWN), Pooling.NONE, Trait.LONG, Trait.TIME, Trait.CONSECUTIVE),
  @Internal
  LONG_END(only(AMOUNT, UNKNOWN), Pooling.NONE, Trait.LONG, Trait.TIME, Trait.CONSECUTIVE),
  /**
   * The size of the steps that may be rain or a fault, and the times of their first and last
   * readings.
   */
  @Internal
  DOUBT(only(AMOUNT), Pooling.NONE, Trait.DOUBT, Trait.CONSECUTIVE),
  @Internal
  DOUBT_FIRST(only(AMOUNT), Pooling.NONE, Trait.DOUBT, Trait.TIME, Trait.CONSECUTIVE),
  @Internal
  DOUBT_LAST(only(AMOUNT), Pooling.NONE, Trait.DOUBT, Trait.TIME, Trait.CONSECUTIVE);

  /** How a {@link Pool} combines the values of several stations or periods. */
  enum Pooling {
    MEAN,
    SUM,
    LEAST,
    GREATEST,
    DIRECTION,
    /** Taken from the row that has the extreme which it describes. */
    WITH_EXTREME,
    NONE
  }

  /** A property that decides what a statistic reads, or which requests may name it. */
  @Internal
  public enum Trait {
    TIME,
    DAILY,
    DEGREE_DAYS,
    WIND,
    /** A gap makes it too small, so its normals need a higher coverage. */
    TOTAL,
    /** It needs consecutive reports, which the hours of a daily cycle are not. */
    CONSECUTIVE,
    OF_MINIMA,
    OF_MAXIMA,
    /** It describes an amount that is too long for its period. */
    LONG,
    /** It describes the doubtful steps of a gauge. */
    DOUBT,
    /** It depends only on when there are values. */
    OF_TIMES
  }

  static final String NAMES = list(any -> true);

  final Pooling pooling;
  private final Accumulator.@Nullable Factory accumulator;
  private final Set<Subject.Kind> kinds;
  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

  Measure(Set<Subject.Kind> kinds, Pooling pooling, Trait... traits) {
    this(null, kinds, pooling, traits);
  }

  Measure(
      Accumulator.@Nullable Factory accumulator,
      Set<Subject.Kind> kinds,
      Pooling pooling,
      Trait... traits) {
    if (accumulator != null && !samples().containsAll(kinds)) {
      throw new IllegalArgumentException(name() + ": an accumulator receives only samples");
    }
    this.accumulator = accumulator;
    this.kinds = kinds;
    this.pooling = pooling;
    Collections.addAll(this.traits, traits);
  }

  private static EnumSet<Subject.Kind> only(Subject.Kind... kinds) {
    var set = EnumSet.noneOf(Subject.Kind.class);
    Collections.addAll(set, kinds);
    return set;
  }

  private static Set<Subject.Kind> except(Subject.Kind... kinds) {
    return EnumSet.complementOf(only(kinds));
  }

  private static Set<Subject.Kind> samples() {
    return except(DIRECTION, AMOUNT, DAILY_EXTREMES);
  }

  private static Trait[] degreeDays() {
    return new Trait[] {
      Trait.DEGREE_DAYS, Trait.DAILY, Trait.TOTAL, Trait.OF_MINIMA, Trait.OF_MAXIMA
    };
  }

  @Internal
  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Null if it has no accumulator of its own, or no meaning for the kind of variable. */
  @Internal
  public Accumulator.@Nullable Factory accumulator(Subject.Kind kind) {
    return appliesTo(kind) ? accumulator : null;
  }

  /** Whether its values are microseconds since 1970. */
  public boolean isTime() {
    return is(Trait.TIME);
  }

  @Internal
  public boolean isRun() {
    return this == RUN_START || this == RUN_END;
  }

  /** Whether it is computed day by day. */
  public boolean isDaily() {
    return is(Trait.DAILY);
  }

  public boolean isDegreeDays() {
    return is(Trait.DEGREE_DAYS);
  }

  /** Whether it is computed from extremes. */
  @Internal
  public boolean needsExtremes() {
    return is(Trait.OF_MINIMA) || is(Trait.OF_MAXIMA);
  }

  /** Whether it needs both speed and direction. */
  public boolean isWind() {
    return is(Trait.WIND);
  }

  /** Whether it has a meaning for a kind of variable. */
  public boolean appliesTo(Subject.Kind kind) {
    return kinds.contains(kind);
  }

  /** As requests write it. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** For messages. */
  static String list(Predicate<Measure> wanted) {
    return Stream.of(values())
        .filter(wanted)
        .map(measure -> measure == PERCENTILE ? "median, p0 to p100" : measure.word())
        .collect(Collectors.joining(", "));
  }
}
