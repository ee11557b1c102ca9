package org.mesohub.statistics;

import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.Internal;

/** The kinds of statistics. */
public enum Measure {
  MIN,
  MAX,
  MEAN,
  COUNT,
  SUM,
  STD,
  PERCENTILE,
  MIN_TIME,
  MAX_TIME,
  FIRST_TIME,
  LAST_TIME,
  MEAN_MIN,
  MEAN_MAX,
  DAYS,
  HDD,
  CDD,
  GDD,
  TRACE,
  VECTOR_SPEED,
  VECTOR_DIRECTION,
  CALMS,
  ROSE,
  /** Each value weighs as much as the time until the next. */
  TIME_WEIGHTED_MEAN,
  /** The length of the time whose amount {@link #MAX} is. */
  MAX_HOURS,
  /** The hours from 32 to 45 °F. */
  CHILL_HOURS,
  /** The bounds of the longest run of consecutive reports. */
  RUN_START,
  RUN_END;

  /** Whether its values are microseconds since 1970. */
  public boolean isTime() {
    return this == MIN_TIME
        || this == MAX_TIME
        || this == FIRST_TIME
        || this == LAST_TIME
        || isRun();
  }

  @Internal
  public boolean isRun() {
    return this == RUN_START || this == RUN_END;
  }

  /** Whether it is computed day by day. */
  public boolean isDaily() {
    return this == MEAN_MIN || this == MEAN_MAX || this == DAYS || isDegreeDays();
  }

  public boolean isDegreeDays() {
    return this == HDD || this == CDD || this == GDD;
  }

  /** Whether it is computed from extremes. */
  @Internal
  public boolean needsExtremes() {
    return switch (this) {
      case MIN, MAX, MIN_TIME, MAX_TIME, MEAN_MIN, MEAN_MAX, HDD, CDD, GDD -> true;
      default -> false;
    };
  }

  /** Whether it needs both speed and direction. */
  public boolean isWind() {
    return this == VECTOR_SPEED || this == VECTOR_DIRECTION || this == CALMS || this == ROSE;
  }

  /** Whether it has a meaning for a kind of variable. */
  public boolean appliesTo(Subject.Kind kind) {
    boolean direction = kind == Subject.Kind.DIRECTION;
    boolean amount = kind == Subject.Kind.AMOUNT;
    boolean extremes = kind == Subject.Kind.DAILY_EXTREMES;
    return switch (this) {
      case COUNT, FIRST_TIME, LAST_TIME, RUN_START, RUN_END -> true;
      case MEAN -> !amount;
      case MAX, MAX_TIME, DAYS -> !direction;
      case MIN, MIN_TIME, MEAN_MIN, MEAN_MAX -> !direction && !amount;
      case STD, PERCENTILE, TIME_WEIGHTED_MEAN -> !direction && !amount && !extremes;
      case SUM -> amount || kind == Subject.Kind.UNKNOWN;
      case TRACE, MAX_HOURS -> amount;
      case HDD, CDD, GDD -> extremes || kind == Subject.Kind.TEMPERATURE;
      case CHILL_HOURS -> kind == Subject.Kind.TEMPERATURE;
      case VECTOR_DIRECTION, CALMS, ROSE -> direction || kind == Subject.Kind.WIND_SPEED;
      case VECTOR_SPEED -> kind == Subject.Kind.WIND_SPEED;
    };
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
