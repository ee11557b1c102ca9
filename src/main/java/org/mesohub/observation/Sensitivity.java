package org.mesohub.observation;

import java.util.Objects;

/**
 * What a variable may reveal. Only its name decides, so the answer is the same for the rows and
 * copies of clusters of any release.
 */
public enum Sensitivity {
  /** Its meaning is known, and it is measured outdoors. */
  WEATHER,
  INDOOR,
  /** Nobody has said what it measures. */
  UNKNOWN,
  /** A sensor record has marked it. */
  PRIVATE;

  /** Begins the variables of the sensors that are marked as private. */
  public static final String PRIVATE_PREFIX = "private_";

  public static Sensitivity of(String variable) {
    String measured = measured(variable);
    if (VariableDictionary.everydayLabels().containsKey(measured)
        || VariableDictionary.variable(measured).isPresent()) {
      return WEATHER;
    }
    if (measured.startsWith(PRIVATE_PREFIX)) {
      return PRIVATE;
    }
    if (Indoor.is(measured)) {
      return INDOOR;
    }
    return LoggedStatistic.extremeNamed(measured).isPresent() ? WEATHER : UNKNOWN;
  }

  /** Whether a sensor record can give it to a sensor whose values are already stored. */
  public boolean isMark() {
    return this == INDOOR || this == PRIVATE;
  }

  /** A variable without its {@link #PRIVATE_PREFIX}. */
  public static String unmarked(String variable) {
    boolean isMarked = variable.startsWith(PRIVATE_PREFIX) && !variable.equals(PRIVATE_PREFIX);
    return isMarked ? variable.substring(PRIVATE_PREFIX.length()) : variable;
  }

  /** The variable that a column of quality flags belongs to; any other variable itself. */
  public static String measured(String variable) {
    return Objects.requireNonNullElse(PlainNames.flagged(variable), variable);
  }
}
