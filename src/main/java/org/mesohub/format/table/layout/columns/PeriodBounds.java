package org.mesohub.format.table.layout.columns;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.Question;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingReading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.CommonTimeSyntax;
import org.mesohub.format.table.time.DateOrder;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;

/** Finds times that would be stored as they are, but begin the period of their row. */
public final class PeriodBounds {
  private static final int DAYS_MIN = 7;

  private PeriodBounds() {}

  /** Asks about a time that is headed as a start, because stored amounts end at their time. */
  public static Optional<Question> ofStart(Table table, TimeColumns times, List<Heading> values) {
    if (!has(table, times, "period-start") || values.stream().noneMatch(PeriodBounds::isAmount)) {
      return Optional.empty();
    }
    return Optional.of(
        question(
            "the heading of the time names the start of a period, but amounts count for the period before their time",
            areDays(table, times) ? "interval : day" : "stamp : start"));
  }

  /** Asks about a sample of successive midnights, unless they are headed as a start or end. */
  public static Optional<Question> ofMidnights(Table table, TimeColumns times) {
    return table.rows().size() >= DAYS_MIN
            && !has(table, times, "period-bound")
            && areDays(table, times)
        ? Optional.of(
            question("the rows have only midnights, like daily summaries", "interval : day"))
        : Optional.empty();
  }

  /** Whether the times begin whole days, and so show the date of each row. */
  static boolean startsDays(Table table, TimeColumns times) {
    return has(table, times, "period-start") && areDays(table, times);
  }

  private static Question question(String reason, String line) {
    return Question.ofColumn(
        "",
        reason,
        line,
        List.of(
            new Question.Choice(line, "each row begins at its time"),
            new Question.Choice(
                line.startsWith("stamp") ? "stamp : end" : "interval : none",
                "keep the times as they are")));
  }

  private static boolean has(Table table, TimeColumns times, String list) {
    return times.indexes().stream().anyMatch(i -> KeyHeadings.hasWord(table.heading(i), list));
  }

  private static boolean isAmount(Heading heading) {
    return ColumnGuess.of(heading, false, false)
            .column()
            .variable()
            .equals(PlainNames.PRECIPITATION)
        || HeadingReading.of(heading, 0).stream()
            .anyMatch(one ->
                one.isNamed() && one.columns().get(0).variable().equals(PlainNames.PRECIPITATION));
  }

  /** Whether the times are midnights of mostly successive days, in any order of day and month. */
  private static boolean areDays(Table table, TimeColumns times) {
    return Stream.of(DateOrder.values()).anyMatch(order -> areDays(table, times, order));
  }

  private static boolean areDays(Table table, TimeColumns times, DateOrder order) {
    var syntax = new CommonTimeSyntax(order, table.context().yearMax(), false);
    var time = new ClockTime();
    long[] shown =
        times
            .texts(table)
            .map(text -> text.getBytes(StandardCharsets.UTF_8))
            .filter(b -> b.length > 0 && syntax.parse(b, 0, b.length, time))
            .mapToLong(b -> time.shownMicros)
            .distinct()
            .sorted()
            .toArray();
    long days =
        IntStream.range(1, shown.length)
            .filter(i -> shown[i] % Day.MICROS == 0 && shown[i] - shown[i - 1] == Day.MICROS)
            .count();
    return days > 0 && 2 * days >= shown.length;
  }
}
