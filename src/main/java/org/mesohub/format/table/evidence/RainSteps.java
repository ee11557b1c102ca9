package org.mesohub.format.table.evidence;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Units;

/**
 * Distinguishes amounts of precipitation from totals. The sum of the values divided by the sum of
 * their rises is the number of rows for which rain stays in the column: up to about 3 for amounts.
 * The times at which a total falls show its kind.
 */
final class RainSteps extends Steps {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount";
  private static final String DAILY = "precipitation_since_local_midnight";
  private static final String RUNNING = "precipitation_gauge_total";
  static final List<String> VARIABLES = List.of(AMOUNT, DAILY, RUNNING);

  private static final int WET_STEPS_MIN = 12;
  private static final double TIP_MM_MAX = 0.55;

  /** A weighing gauge jitters by less than this share. */
  private static final double JITTER = 0.03;

  /** Real amounts reached at most 8 in 10,000 wet days and weeks. */
  private static final int COUNTER_SCORE_MIN = 12;

  private final Column column;
  private final double millimetres;
  private final long[] fallsByHour = new long[24];
  private final ExtremeRain extremes = new ExtremeRain();
  private long previousGap = Long.MAX_VALUE;
  private double sum;
  private double risen;
  private boolean hasFractions;
  private long steps;
  private long irregularSteps;

  /** Of the values that end a step: the rain that a counter's rises include. */
  private double sumAfter;

  // Of the steps that begin above zero.
  private double wetHours;
  private long wet;
  private long rises;
  private long falls;
  private long partialFalls;
  private long overnight;
  private long longestSpell;
  private double repeatScore;
  private double smallest = Double.MAX_VALUE;

  /** A bit for each date with a fall, modulo 64. */
  private long fallDates;

  // Of the wet spells that ended.
  private long spells;
  private long hourSpells;
  private long daySpells;

  RainSteps(Column column) {
    this.column = column;
    this.millimetres = Units.convert(1, column.unit(), "mm");
  }

  @Override
  void step(Last last, long clock, double value) {
    long gap = Math.abs(clock - last.clock);
    boolean isOutage = gap > 3 * HOUR && gap / 3 > previousGap;
    boolean isIrregular = steps > 0 && Math.abs(gap - previousGap) > gap / 10;
    previousGap = gap;
    double before = millimetres * (clock > last.clock ? last.value : value);
    double after = millimetres * (clock > last.clock ? value : last.value);
    // A logger that is off at night shows its reset only across that gap.
    boolean mayBeReset = after < before && gap < 18 * HOUR;
    if ((isOutage && !mayBeReset) || before < 0 || after < 0) {
      return;
    }
    steps++;
    irregularSteps += isIrregular ? 1 : 0;
    sumAfter += after;
    if (after > 0) {
      extremes.add(after, Math.max((double) gap / HOUR, column.intervalSeconds() / 3_600.0));
    }
    risen += after > before ? after - before : 0;
    if (before > 0.005) { // more than a trace
      sum += before;
      hasFractions |= before != Math.rint(before);
      wet++;
      wetHours += (double) gap / HOUR;
      last.spell += gap;
      longestSpell = Math.max(longestSpell, last.spell);
      smallest = Math.min(smallest, before);
      rises += after > before ? 1 : 0;
      if (after == before) {
        // Drizzle repeats a tip or two for hours, but a larger amount seldom recurs.
        repeatScore += before > (hasFractions ? TIP_MM_MAX : 2) ? 3 : 0.5;
      }
      if (after < before * (1 - JITTER)) {
        falls++;
        partialFalls += after > 0 ? 1 : 0;
        fallDates |= 1L << Day.epochDayOf(Math.max(clock, last.clock));
        fallsByHour[Math.floorMod(Math.floorDiv(Math.max(clock, last.clock), HOUR), 24)]++;
      } else if (Day.epochDayOf(clock) != Day.epochDayOf(last.clock)) {
        overnight++;
      }
    }
    if (value == 0 && last.spell > 0) {
      spells++;
      hourSpells += last.spell > HOUR * 0.8 ? 1 : 0;
      daySpells += last.spell > HOUR * 22 ? 1 : 0;
      last.spell = 0;
    }
  }

  @Override
  public @Nullable Finding finding(ColumnReading reading) {
    if (isLogOfTips()) {
      return null;
    }
    // Two adjacent hours, because of daylight saving time.
    long resets =
        IntStream.range(0, 24)
            .mapToLong(h -> fallsByHour[h] + fallsByHour[(h + 1) % 24])
            .max()
            .orElse(0);
    boolean isCounter = column.variable().equals(AMOUNT) && resets == falls && keepsLevels();
    if (wet < WET_STEPS_MIN
        && !isCounter
        && !resemblesCounter()
        && !resemblesRollingTotal()
        && !lacksTips()) {
      return null;
    }
    boolean fallsAtOneHour = 4 * resets >= 3 * falls;
    boolean isDaily =
        wetHours / wet <= 3
            && falls > 0
            && fallsAtOneHour
            && wetHours <= 24 * (falls + 1) * 1.25
            && wet >= 3 * falls;
    Choice daily =
        reading.as(column.withVariable(DAILY).withInterval(0), "a counter that restarts daily");
    Choice running = reading.as(column.withVariable(RUNNING).withInterval(0), "a running total");
    if (isDaily && Long.bitCount(fallDates) >= 4 && rises > 0 && !column.variable().equals(DAILY)) {
      return Finding.proposal(
          "it falls only once a day, as a daily counter does", true, daily, running);
    }
    if (column.variable().equals(AMOUNT)) {
      boolean overlaps = column.intervalSeconds() > 1.5 * 3600 * wetHours / wet;
      if (overlaps) {
        return null;
      }
      if (neverEases(WET_STEPS_MIN) && spells >= 3 && !fallsAtOneHour && wetHours < 120 * falls) {
        // As a running total, its small resets would be taken for jitter.
        return Finding.proposal(
            "it rises until it falls to zero, as the total of each rain does, whose sum would be far too high",
            Long.bitCount(fallDates) >= 4,
            reading.as("event_rain", "a column of its own, which totals ignore"),
            daily,
            running);
      }
      boolean restarts =
          isDaily || (falls == 0 ? overnight == 0 && risen >= sum / wet : wetHours <= 24 * falls);
      if (isCounter) {
        return restarts ? counter(true, daily, running) : counter(true, running, daily);
      }
      return restarts
          ? total(reading, isDaily || rises > 5 * falls, daily, running)
          : total(reading, true, running, daily);
    }
    // A daily counter that is seldom read falls at any hour.
    if (sum < 3 * risen
        && falls >= 6
        && 3 * falls > wet
        && ((!fallsAtOneHour && wetHours / wet <= 3) || column.variable().equals(RUNNING))) {
      return Finding.proposal(
          "it falls after most rises, as amounts do",
          falls >= WET_STEPS_MIN,
          reading.as(AMOUNT, "the amount of each row"));
    }
    if (column.variable().equals(DAILY)
        && Long.bitCount(fallDates) >= 4
        && 2 * resets <= falls
        && wetHours / wet <= 1) {
      return Finding.doubt(
          "it falls at any hour, whereas a daily counter restarts at one",
          running,
          lastDay(reading));
    }
    return column.variable().equals(DAILY)
            && overnight > 5 * (falls + 1)
            && wetHours > 24 * 5 * (falls + 1)
            && rises >= 3
        ? Finding.proposal("it does not restart daily", true, running)
        : null;
  }

  @Override
  public @Nullable Finding otherUnit(ColumnReading reading) {
    return column.variable().equals(AMOUNT) ? extremes.finding(reading, millimetres) : null;
  }

  @Override
  public @Nullable Finding beside(ColumnReading reading, @Nullable Steps other) {
    if (column.variable().equals(AMOUNT)
        && column.intervalSeconds() == 0
        && wetHours <= 3 * wet
        && other instanceof RainSteps counter
        && !counter.column.variable().equals(AMOUNT)
        && counter.column.sensor() == column.sensor()
        && counter.risen > 0
        && sumAfter > 1.8 * counter.risen + TIP_MM_MAX) {
      return Finding.doubt(
          "it adds up to %.1f mm while the table's rain counter rises by %.1f mm"
              .formatted(sumAfter, counter.risen),
          rate(reading),
          lastHour(reading),
          lastDay(reading));
    }
    return null;
  }

  private Choice rate(ColumnReading reading) {
    return reading.as(
        column
            .withVariable("lwe_precipitation_rate")
            .withUnit(column.unit() + "/h")
            .withInterval(0),
        "a rate per hour");
  }

  private Choice lastHour(ColumnReading reading) {
    return reading.as(column.withInterval(3600), "the total of the last hour");
  }

  private Choice lastDay(ColumnReading reading) {
    return reading.as(
        column.withVariable(AMOUNT).withInterval(86_400), "the total of the last 24 hours");
  }

  private static Finding counter(boolean isDecisive, Choice likelier, Choice other) {
    return Finding.proposal(
        "its values hardly ever fall, as those of a daily counter or running total, whose sum would be far too high",
        isDecisive,
        likelier,
        other);
  }

  /**
   * Whether it keeps or raises its level for longer than rain does, and falls at most once a date.
   * One wet day can show that. A constant may be a failed gauge.
   */
  private boolean keepsLevels() {
    return repeatScore + rises >= COUNTER_SCORE_MIN
        && repeats() >= 2
        && Long.bitCount(fallDates) == falls
        && (risen > 0 || falls > 0)
        && longestSpell >= 2 * HOUR
        && wetHours <= 3 * wet;
  }

  /** Such a log has a row whenever the bucket tips, so its values repeat and are never dry. */
  private boolean isLogOfTips() {
    return column.variable().equals(AMOUNT)
        && 4 * irregularSteps >= steps
        && 10 * wet >= 9 * steps
        && smallest <= 1
        && sum < 1.5 * smallest * wet;
  }

  /** Amounts ease about as often as they rise, and seldom repeat unless they are small. */
  private boolean resemblesCounter() {
    boolean holdsLevels =
        repeats() >= 4 && 2 * repeats() > wet && sum > (partialFalls == 0 ? TIP_MM_MAX : 1.5) * wet;
    // A few rows show only that it keeps or raises its level.
    boolean onlyGrows =
        falls == 0
            && wetHours <= 3 * wet
            && (rises >= 4
                || (rises >= 2 && repeats() >= 2)
                || repeats() >= 7
                || (wet >= 2 && sum > 2 * wet && (repeats() > 0 || sum > 10 * risen)));
    return holdsLevels || onlyGrows || (neverEases(3) && longestSpell >= 2 * HOUR);
  }

  private boolean resemblesRollingTotal() {
    return keepsRainFor(1, hourSpells) || keepsRainFor(24, daySpells);
  }

  /** The fewer rows a window has, the more spells must fill it before chance is unlikely. */
  private boolean keepsRainFor(int hours, long fullSpells) {
    double rows = hours / (wetHours / wet);
    return rows > 1.9
        && fullSpells * (rows - 1) > 4.5
        && 10 * fullSpells >= 9 * spells
        && sum > 0.9 * rows * risen;
  }

  /** As rain begins or ends, some short row has a single tip, or 1 mm if values are whole. */
  private boolean lacksTips() {
    return smallest > (hasFractions ? TIP_MM_MAX : 1)
        && wetHours < 0.9 * wet
        && (spells >= 3 || (spells > 0 && wet >= WET_STEPS_MIN / 2));
  }

  private boolean neverEases(int risesMin) {
    return rises >= risesMin + 10 * partialFalls && repeats() >= falls && wetHours / wet <= 3;
  }

  private long repeats() {
    return wet - rises - falls;
  }

  /** Whether a column of amounts holds totals or rates. */
  private @Nullable Finding total(
      ColumnReading reading, boolean fallsLikeCounter, Choice likelier, Choice other) {
    double stepHours = wetHours / wet;
    boolean hardlyFalls = 10 * falls <= wet && (wet >= WET_STEPS_MIN || repeats() > rises);
    // Steady drizzle does not fall either, but it neither climbs nor is high.
    boolean climbs = rises >= 3 && rises >= 2 * falls;
    boolean isHigh = sum / wet > 5 && sum / wetHours > 5 && wet >= 2 * WET_STEPS_MIN && spells == 0;
    // One day of a counter: it rises in steps, and holds each level to the end.
    boolean isStaircase =
        falls == 0 && rises >= 2 && repeats() >= 3 * rises && sum > 1.5 * wet && stepHours <= 1;
    // Rain at the end of a table has had no time to stay.
    boolean stays = sum >= 4 * risen || (partialFalls == 0 && repeats() >= 2 * WET_STEPS_MIN);
    if (fallsLikeCounter && hardlyFalls && stays && (climbs || isHigh || isStaircase)) {
      return counter(
          longestSpell >= 6 * HOUR && (isStaircase || wet > 1.5 * WET_STEPS_MIN), likelier, other);
    }
    Choice hour = lastHour(reading);
    Choice day = lastDay(reading);
    boolean lastsDay =
        stepHours <= 3 && 10 * daySpells >= 8 * spells && sum * stepHours > 18 * risen;
    boolean lastsHour =
        stepHours < 0.3
            && 10 * hourSpells >= 9 * spells
            && sum > 3 * risen
            && sum * stepHours < 5 * risen;
    if (spells >= 3 && falls > spells && (lastsDay || lastsHour)) {
      Choice window = lastsDay ? day : hour;
      return Finding.proposal(
          "each rain stays in it as in %s, whose sum would be far too high"
              .formatted(window.label()),
          spells >= 6,
          window);
    }
    Choice rate = rate(reading);
    if (hardlyFalls
        || resemblesCounter()
        || resemblesRollingTotal()
        || ((sum > 5 * risen || climbs) && wet >= 4 * WET_STEPS_MIN)) {
      return Finding.doubt(
          "its values persist like those of a running total or a rate, whose sum would be far too high",
          likelier,
          other,
          hour,
          day,
          rate);
    }
    // Over many wet rows, the mean amount grows about as the root of a row's duration.
    boolean isHeavy =
        wet >= 4 * WET_STEPS_MIN
            && sum / wet > Math.max(1.5, (hasFractions ? 8 : 5) * Math.sqrt(stepHours))
            && stepHours < 48;
    return isHeavy || lacksTips()
        ? Finding.doubt(
            "its wet rows average %.0f mm, which suggests a rate or another unit"
                .formatted(sum / wet),
            rate,
            reading.scaled("0.1", "tenths"))
        : null;
  }
}
