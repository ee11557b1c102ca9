package org.mesohub.format.table.evidence;

import java.time.LocalDate;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Day;

/**
 * Evidence from the successive times of each station, as the table's clock showed them. The value
 * of a time stands for its form.
 */
public final class ClockSteps extends Steps {
  private static final int YEAR_DAYS = 366;

  private final long[] byHour = new long[24];
  private long steps;
  private long midnights;

  // Within a date.
  private long forward;
  private long back;

  // Within a date, between 00:00 and another time.
  private long midnightsBesideMorning;
  private long midnightsAfterEvening;
  private long midnightsBeforeEvening;

  // From one date to another.
  private long nextDays;
  private long midnightsBesideEvening;
  private long morningsAfterNextMidnight;
  private long morningsBeforeNextMidnight;
  private long nextMonths;
  private long nextMonthsOvernight;

  /** A bit for each day of the month that was followed by the same day of the next month. */
  private int keptDays;

  private @Nullable Finding jump;
  private int firstDay = Integer.MAX_VALUE;
  private int lastDay = Integer.MIN_VALUE;

  @Override
  void step(Last last, long clock, double value) {
    int day = Day.epochDayOf(clock);
    int before = Day.epochDayOf(last.clock);
    long time = clock - day * Day.MICROS;
    steps++;
    byHour[(int) (time / HOUR)]++;
    midnights += time == 0 ? 1 : 0;
    if (day == before) {
      forward += clock > last.clock ? 1 : 0;
      back += clock < last.clock ? 1 : 0;
      if (Math.min(clock, last.clock) % Day.MICROS == 0) {
        boolean isEvening = Math.abs(clock - last.clock) > 12 * HOUR;
        midnightsBesideMorning += isEvening ? 0 : 1;
        midnightsAfterEvening += isEvening && time == 0 ? 1 : 0;
        midnightsBeforeEvening += isEvening && time != 0 ? 1 : 0;
      }
      return;
    }
    if (jump == null && value != last.value && Math.abs(day - before) > YEAR_DAYS) {
      jump =
          Finding.proposal(
              "the dates change their form where they jump from %s to %s, as if a spreadsheet had rewritten some: export the file again, or correct the dates"
                  .formatted(LocalDate.ofEpochDay(before), LocalDate.ofEpochDay(day)),
              true);
    }
    firstDay = Math.min(firstDay, Math.min(day, before));
    lastDay = Math.max(lastDay, Math.max(day, before));
    if (Math.abs(day - before) == 1) {
      nextDays++;
      if (Math.max(clock, last.clock) % Day.MICROS == 0) {
        long apart = Math.abs(clock - last.clock);
        boolean isMorning = apart > 12 * HOUR && apart < Day.MICROS;
        midnightsBesideEvening += apart <= 12 * HOUR ? 1 : 0;
        morningsAfterNextMidnight += isMorning && clock < last.clock ? 1 : 0;
        morningsBeforeNextMidnight += isMorning && clock > last.clock ? 1 : 0;
      }
      return;
    }
    LocalDate earlier = LocalDate.ofEpochDay(Math.min(day, before));
    if (earlier.getDayOfMonth() <= 12
        && earlier.plusMonths(1).toEpochDay() == Math.max(day, before)) {
      nextMonths++;
      nextMonthsOvernight +=
          Math.abs(time - (last.clock - before * Day.MICROS)) > 17 * HOUR ? 1 : 0;
      keptDays |= 1 << earlier.getDayOfMonth();
    }
  }

  /** From the first date to the last. */
  public int days() {
    return lastDay < firstDay ? 0 : lastDay - firstDay;
  }

  boolean hasRowsAt(int hour) {
    return byHour[hour] > 0;
  }

  /** Whether hours or dates are misread. A long table may begin again for each variable. */
  public @Nullable Finding misread(boolean isLong) {
    if (jump != null) {
      return jump;
    }
    // In a table that runs backwards, the end of a date comes first.
    long lateMidnights = forward >= back ? midnightsAfterEvening : midnightsBeforeEvening;
    if (lateMidnights > 2 * midnightsBesideMorning) {
      return Finding.proposal(
          "00:00 follows the evening of its own date, and would be stored a day early",
          true,
          new Choice("midnight : end", "00:00 ends its date"));
    }
    long hours = Arrays.stream(byHour, 1, 13).filter(count -> count > 0).count();
    long turns = isLong && days() == 0 ? 0 : Math.min(forward, back);
    if (steps - Arrays.stream(byHour, 1, 13).sum() <= steps / 50
        && byHour[12] > 0
        && byHour[1] + byHour[2] + byHour[3] > 0
        && (turns > 0 ? hours >= 4 : hours == 12 && days() > 1)) {
      return Finding.proposal(
          "the hours run only from 1 to 12, as on a twelve-hour clock, so afternoons would be among the mornings: add AM and PM, or write 24-hour times",
          turns >= 3 && days() > 0);
    }
    // A spreadsheet swaps only the dates up to the 12th.
    if (4 * nextMonths >= steps - forward - back
        && (nextMonthsOvernight >= 2 || (nextMonths >= 12 && Integer.bitCount(keptDays) > 1))) {
      return Finding.proposal(
          "%d times the date advances by exactly a month, as if day and month were swapped: state the time format, or correct the dates"
              .formatted(nextMonths),
          nextMonthsOvernight >= 3);
    }
    return null;
  }

  /** Whether 00:00, which is read as the end of its date, begins it. */
  public @Nullable Finding earlyMidnights() {
    long early = forward >= back ? morningsAfterNextMidnight : morningsBeforeNextMidnight;
    return early > 2 * midnightsBesideEvening
        ? Finding.proposal(
            "00:00 was read as the end of its date, but precedes the morning of that date",
            true,
            new Choice("midnight : start", "00:00 begins its date"))
        : null;
  }

  /** Whether rows that are stored as daily summaries are readings. */
  public @Nullable Finding asDaily() {
    return steps >= 12 && 2 * (forward + back) >= steps
        ? Finding.proposal(
            "the rows were read as daily summaries, but most share their date with another time of day: put readings and summaries as separate files",
            true)
        : null;
  }

  /**
   * Whether rows that are stored as readings are daily summaries. Midnights with an offset are not
   * refused, because they may be the reports of 00 UTC.
   */
  public @Nullable Finding asReadings(
      boolean hasBareDates, boolean hasOnlyHour24, boolean areLocal, boolean isStated) {
    Choice daily = new Choice("interval : day", "each row summarizes its date");
    boolean namesDates = hasBareDates || hasOnlyHour24;
    boolean areDaily = nextDays >= (namesDates ? 2 : 6) && 2 * nextDays > steps;
    if ((areDaily && 20 * midnights >= 19 * steps)
        || (hasBareDates && isStated && 2 * midnights >= steps)) {
      return Finding.proposal(
          "the rows have only dates or midnights, like daily summaries, but were read as readings, which replace those of midnight",
          namesDates || (areLocal && nextDays >= 27),
          daily);
    }
    Choice byDate = new Choice(daily.value() + "\nstamp : date", daily.label());
    if (nextDays >= 2 && 3 * nextDays > 2 * steps && 10 * midnights >= steps && midnights < steps) {
      return Finding.doubt(
          "the rows are one a day, and some have only a date, like daily summaries, but were read as readings",
          byDate);
    }
    // Some consoles show midnight UTC as local time.
    return areDaily && byHour[0] + byHour[1] + byHour[2] == steps
        ? Finding.doubt(
            "the rows are one a day, soon after midnight, like daily summaries, but were read as readings",
            byDate)
        : null;
  }
}
