package org.mesohub.format.table.time;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.format.Question;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/**
 * Tries time formats on the times of a sample.
 *
 * @param yearMax the latest year that a time may have
 */
@Internal
public record TimeFormats(List<String> texts, int yearMax) {
  private static final List<String> RARE =
      Resources.lines(TimeFormats.class, "patterns.tsv").toList();
  private static final List<String> YEARLESS =
      List.of("M/d", "d/M", "M-d", "d-M", "d.M.", "MMM d", "d MMM", "d-MMM", "M d", "M d H");
  private static final int GAP_RATIO = 5;
  private static final int TIME_CHARS_MAX = 100;
  private static final int MONTHS = 12;

  /** The formats of patterns.tsv that read nine in ten of the times. */
  public List<String> fitting() {
    return RARE.stream().filter(this::fits).toList();
  }

  /** The formats that read dates without a year as those of this year or the last. */
  public List<String> fittingWithYear() {
    return IntStream.of(yearMax - 1, yearMax - 2)
        .boxed()
        .flatMap(year -> YEARLESS.stream().map(format -> year + " " + format))
        .filter(this::fits)
        .toList();
  }

  /** Whether a format begins with the year of its dates, as in "2024 M/d". */
  public static boolean statesYear(String format) {
    return format.indexOf(' ') == 4 && format.matches("[12][0-9]{3} [^yu]+");
  }

  private boolean fits(String format) {
    long plausible = texts.stream().filter(text -> text.length() <= TIME_CHARS_MAX).count();
    return 10 * plausible > 9L * texts.size() && 10 * read(format).length > 9 * texts.size();
  }

  /** Proposes the only choice, or the one whose series has by far the shortest gaps. */
  public Question withProposal(Question question) {
    List<String> formats =
        question.choices().stream()
            .map(Question.Choice::value)
            .sorted(Comparator.comparingLong(this::longestGap))
            .toList();
    boolean isClear =
        formats.size() == 1
            || (GAP_RATIO * longestGap(formats.get(0)) < longestGap(formats.get(1))
                && !mayBeMonths(formats.get(1)));
    return isClear && !statesYear(formats.get(0))
        ? question.withProposal(formats.get(0))
        : question;
  }

  /** Whether two formats give the same times. */
  public boolean agree(String format, String other) {
    return Arrays.equals(read(format), read(other));
  }

  /** The months of one year look like the first days of January. */
  private boolean mayBeMonths(String format) {
    long[] times = Arrays.stream(read(format)).distinct().toArray();
    return times.length <= MONTHS
        && Arrays.stream(times)
            .allMatch(time -> LocalDate.ofEpochDay(Day.epochDayOf(time)).getDayOfMonth() == 1);
  }

  private long longestGap(String format) {
    long[] times = read(format);
    return IntStream.range(1, times.length).mapToLong(i -> times[i] - times[i - 1]).max().orElse(0);
  }

  private long[] read(String format) {
    TimeSyntax syntax = PatternTimeSyntax.of(format, yearMax);
    var time = new ClockTime();
    boolean isCompact = format.chars().allMatch(Character::isLetter);
    return texts.stream()
        .filter(text -> !isCompact || digits(text) == format.length())
        .mapToLong(text -> syntax.parse(text, time) ? time.shownMicros : Timestamps.INVALID)
        .filter(
            micros -> TimeRange.ALL.contains(micros) && micros < ClockTime.date(yearMax + 1, 1, 1))
        .sorted()
        .toArray();
  }

  private static long digits(String text) {
    return text.chars().takeWhile(Character::isDigit).count();
  }
}
