package org.mesohub.cli.option;

import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.TimeExpression;

/**
 * Times as typed: {@code 2018-03-16}, {@code 2018-03-16 22:15}, ISO 8601 (UTC unless an offset is
 * given), {@code now}, {@code now-6h}.
 */
public final class TimeArgument {
  private TimeArgument() {}

  /**
   * Microseconds since 1970.
   *
   * @param option name of the option, for the message
   * @param nowMicros what {@code now} means
   * @throws CliException when it is not a time
   */
  public static long parse(String option, String text, long nowMicros) {
    return TimeExpression.micros(text, nowMicros)
        .orElseThrow(
            () ->
                CliException.usage(
                    option + " '" + text + "': expected " + TimeExpression.EXPECTED));
  }
}
