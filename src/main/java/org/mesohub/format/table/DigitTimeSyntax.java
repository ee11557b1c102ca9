package org.mesohub.format.table;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.TimeSyntax;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * A fast path for patterns of numbers and literals. What it cannot read goes to the full syntax.
 */
final class DigitTimeSyntax implements TimeSyntax {
  private static final String LETTERS = "yMdHms";
  private static final Pattern TOKEN =
      Pattern.compile("yyyy|MM?|dd?|HH?|mm|ss|'[A-Za-z ]+'|[-/.: ]");

  private final TimeSyntax full;

  /** A literal's byte, or the complement of a position in {@link #LETTERS}. */
  private final int[] steps;

  private final int[] digitsMin;
  private final int[] values = new int[LETTERS.length()];

  /** The last date as yyyyMMdd, and its start; most rows repeat it. */
  private int dateDigits = -1;

  private long date;

  private DigitTimeSyntax(TimeSyntax full, List<Integer> steps, List<Integer> digitsMin) {
    this.full = full;
    this.steps = steps.stream().mapToInt(Integer::intValue).toArray();
    this.digitsMin = digitsMin.stream().mapToInt(Integer::intValue).toArray();
  }

  /** The full syntax itself if the pattern has other parts. */
  static TimeSyntax of(String pattern, TimeSyntax full) {
    List<Integer> steps = new ArrayList<>();
    List<Integer> digitsMin = new ArrayList<>();
    Matcher token = TOKEN.matcher(pattern);
    for (int at = 0; at < pattern.length(); at = token.end()) {
      if (!token.region(at, pattern.length()).lookingAt()) {
        return full;
      }
      int field = LETTERS.indexOf(pattern.charAt(at));
      if (field < 0) {
        for (char literal : token.group().replace("'", "").toCharArray()) {
          steps.add((int) literal);
          digitsMin.add(0);
        }
      } else if (steps.contains(~field) || (token.end() - at == 1 && isLetter(pattern, at + 1))) {
        return full;
      } else {
        steps.add(~field);
        digitsMin.add(token.end() - at);
      }
    }
    return pattern.endsWith("'Z'") ? full : new DigitTimeSyntax(full, steps, digitsMin);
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
    for (int i = 0; i < steps.length; i++) {
      if (steps[i] >= 0) {
        if (at == to || b[at++] != steps[i]) {
          return false;
        }
        continue;
      }
      int start = at;
      int end = Math.min(to, at + Math.max(2, digitsMin[i]));
      int value = 0;
      while (at < end && b[at] >= '0' && b[at] <= '9') {
        value = 10 * value + b[at++] - '0';
      }
      if (at - start < digitsMin[i]) {
        return false;
      }
      values[~steps[i]] = value;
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
