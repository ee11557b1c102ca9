package org.mesohub.format.table.time;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * A fast path for patterns of numbers and literals. What it cannot read goes to the full syntax.
 */
final class DigitTimeSyntax implements TimeSyntax {
  private static final String LETTERS = "yMdHms";
  private static final Pattern TOKEN =
      Pattern.compile("yyyy|MM?|dd?|HH?|mm|ss|'[A-Za-z ]+'|[-/.: ]");

  /**
   * A number, or else a literal character.
   *
   * @param field a position in {@link #LETTERS}; -1 for a literal
   */
  private record Step(int field, int digitsMin, char literal) {}

  private final TimeSyntax full;
  private final Step[] steps;
  private final int[] values = new int[LETTERS.length()];

  /** The last date as yyyyMMdd, and its start; most rows repeat it. */
  private int dateDigits = -1;

  private long date;

  private DigitTimeSyntax(TimeSyntax full, List<Step> steps) {
    this.full = full;
    this.steps = steps.toArray(Step[]::new);
  }

  /** The full syntax itself if the pattern has other parts. */
  static TimeSyntax of(String pattern, TimeSyntax full) {
    List<Step> steps = new ArrayList<>();
    Matcher token = TOKEN.matcher(pattern);
    for (int at = 0; at < pattern.length(); at = token.end()) {
      if (!token.region(at, pattern.length()).lookingAt()) {
        return full;
      }
      int field = LETTERS.indexOf(pattern.charAt(at));
      if (field < 0) {
        for (char literal : token.group().replace("'", "").toCharArray()) {
          steps.add(new Step(-1, 0, literal));
        }
      } else if (steps.stream().anyMatch(step -> step.field == field)
          || (token.end() - at == 1 && isLetter(pattern, at + 1))) {
        return full;
      } else {
        steps.add(new Step(field, token.end() - at, ' '));
      }
    }
    return pattern.endsWith("'Z'") ? full : new DigitTimeSyntax(full, steps);
  }

  private static boolean isLetter(String pattern, int at) {
    return at < pattern.length() && Character.isLetter(pattern.charAt(at));
  }

  @Override
  public boolean parse(byte[] b, int from, int to, ClockTime out) {
    return (scan(b, from, to) && resolve(out)) || full.parse(b, from, to, out);
  }

  private boolean scan(byte[] b, int from, int to) {
    int at = from;
    for (Step step : steps) {
      if (step.field < 0) {
        if (at == to || b[at++] != step.literal) {
          return false;
        }
        continue;
      }
      int start = at;
      int end = Math.min(to, at + Math.max(2, step.digitsMin));
      int value = 0;
      while (at < end && b[at] >= '0' && b[at] <= '9') {
        value = 10 * value + b[at++] - '0';
      }
      if (at - start < step.digitsMin) {
        return false;
      }
      values[step.field] = value;
    }
    return at == to;
  }

  private boolean resolve(ClockTime out) {
    int digits = (values[0] * 100 + values[1]) * 100 + values[2];
    if (digits != dateDigits) {
      dateDigits = digits;
      date = ClockTime.date(values[0], values[1], values[2]);
    }
    long clock = ClockTime.clock(values[3], values[4], values[5], 0);
    if (date == Timestamps.INVALID || clock < 0) {
      return false;
    }
    out.shownMicros = date + clock;
    out.offsetSeconds = ClockTime.NO_OFFSET;
    out.hasShortYear = false;
    out.hasHour24 = clock == Day.MICROS;
    return true;
  }

  @Override
  public String expected() {
    return full.expected();
  }
}
