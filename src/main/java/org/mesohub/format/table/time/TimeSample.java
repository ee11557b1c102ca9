package org.mesohub.format.table.time;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * What the first timestamps of a table reveal about their syntax. The order of day and month is
 * settled by dates that are valid in one order only, or by a series that runs through midnight into
 * what is the next day in one order only.
 */
public final class TimeSample {
  private static final Pattern EPOCH =
      Pattern.compile("([0-9]{9,10}|[0-9]{13}|1[0-9]{15}|1[0-9]{18})(?:[.,][0-9]+)?");
  private static final Pattern SHORT_DATE =
      Pattern.compile("[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9][0-2][0-9][0-5][0-9]");
  private static final Pattern EXCEL = Pattern.compile("[1-6][0-9]{4}(?:[.,][0-9]+)?");

  private static final int SPAN_RATIO = 10;
  private static final long YEAR = 366 * Day.MICROS;

  private final Map<DateOrder, Long> previous = new EnumMap<>(DateOrder.class);
  private final Set<DateOrder> continuous = EnumSet.noneOf(DateOrder.class);
  private final Map<DateOrder, String> patterns = new EnumMap<>(DateOrder.class);
  private final Map<DateOrder, LongSummaryStatistics> spans = new EnumMap<>(DateOrder.class);
  private final Set<DateOrder> usual = EnumSet.noneOf(DateOrder.class);
  private final TimeScanner scanner;
  private final int yearMax;
  private int dates;
  private int unorderedDates;
  private final Map<TimeSyntax, Integer> epochs = new LinkedHashMap<>();
  private final List<String> texts;
  private int excelDates;
  private boolean ordersDiffer;
  private boolean hasLocalTimes;
  private String example = "";

  /**
   * @param yearMax the latest year that two digits may stand for
   */
  public TimeSample(List<String> texts, int yearMax, boolean american) {
    this.scanner = new TimeScanner(american);
    this.yearMax = yearMax;
    this.texts = texts;
    texts.forEach(this::add);
  }

  /** Whether a text may be a count of seconds or of their fractions since 1970. */
  public static boolean isEpoch(String text) {
    return EPOCH.matcher(text).matches();
  }

  private static TimeSyntax epochSyntax(String text) {
    return switch ((int) text.chars().takeWhile(Character::isDigit).count()) {
      case 13 -> CountedTimeSyntax.EPOCH_MS;
      case 16 -> CountedTimeSyntax.EPOCH_US;
      case 19 -> CountedTimeSyntax.EPOCH_NS;
      default -> CountedTimeSyntax.EPOCH;
    };
  }

  /** The instant of a text that has an offset or counts from 1970; else null. */
  @Internal
  public static @Nullable Instant instant(String text, int yearMax) {
    var time = new ClockTime();
    TimeSyntax syntax =
        isEpoch(text) ? epochSyntax(text) : new CommonTimeSyntax(null, yearMax, false);
    return syntax.parse(text, time) && time.offsetSeconds > ZoneNames.AMBIGUOUS
        ? Instant.ofEpochSecond(time.shownMicros / ClockTime.SECOND - time.offsetSeconds)
        : null;
  }

  /** The offset at which a local time shows an instant, to the minute; null if there is none. */
  @Internal
  public static @Nullable ZoneOffset offset(String local, Instant instant, int yearMax) {
    var scanner = new TimeScanner(false);
    if (scanner.scan(local)
        && scanner.hasClock()
        && scanner.offsetSeconds() == ClockTime.NO_OFFSET) {
      for (DateOrder order : scanner.orders()) {
        long seconds =
            scanner.shownMicros(order, yearMax) / ClockTime.SECOND - instant.getEpochSecond();
        long rounded = 900 * Math.round(seconds / 900.0);
        if (Math.abs(rounded) <= 14 * 3_600 && Math.abs(seconds - rounded) < 60) {
          return ZoneOffset.ofTotalSeconds((int) rounded);
        }
      }
    }
    return null;
  }

  private void add(String text) {
    if (scanner.scan(text)) {
      dates++;
      int offset = scanner.offsetSeconds();
      hasLocalTimes |= offset == ClockTime.NO_OFFSET || offset == ZoneNames.AMBIGUOUS;
      Set<DateOrder> orders = scanner.orders();
      if (orders.size() > 1) {
        addUnordered(text, orders);
      }
    } else if (EPOCH.matcher(text).matches()) {
      epochs.merge(epochSyntax(text), 1, Integer::sum);
    } else if (EXCEL.matcher(text).matches()) {
      excelDates++;
    }
  }

  private void addUnordered(String text, Set<DateOrder> orders) {
    usual.addAll(scanner.usualOrders());
    long other = Timestamps.INVALID;
    for (DateOrder order : orders) {
      long shown = scanner.shownMicros(order, yearMax);
      if (shown == Timestamps.INVALID) {
        continue;
      }
      patterns.putIfAbsent(order, scanner.pattern(order));
      spans.computeIfAbsent(order, any -> new LongSummaryStatistics()).accept(shown);
      Long before = previous.put(order, shown);
      if (before != null
          && Math.abs(shown - before) < Day.MICROS / 2 + 1
          && Day.epochDayOf(shown) != Day.epochDayOf(before)) {
        continuous.add(order);
      }
      if (other != Timestamps.INVALID && other != shown && !ordersDiffer) {
        ordersDiffer = true;
        example = text;
      }
      other = shown;
    }
    unorderedDates += other == Timestamps.INVALID ? 0 : 1;
    example = example.isEmpty() ? text : example;
  }

  /** The syntax of counted times if most are such; else null. */
  public @Nullable TimeSyntax counted() {
    return epochs.entrySet().stream()
        .filter(count -> count.getValue() > dates)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(null);
  }

  /** Whether most times have no common form, or all seeming epochs are also yyMMddHHmm. */
  @Internal
  public boolean hasRareForm() {
    return counted() == null
        ? 2L * (dates + excelDates) < texts.stream().filter(text -> !text.isEmpty()).count()
        : texts.stream().allMatch(SHORT_DATE.asMatchPredicate())
            && (texts.stream().map(text -> text.substring(0, 8)).distinct().count() > 12
                || Long.parseLong(texts.get(0)) * ClockTime.SECOND
                    > ClockTime.date(yearMax + 1, 1, 1));
  }

  /** Whether the times look like a spreadsheet's date numbers, which other day counts do too. */
  public boolean looksLikeExcel() {
    return excelDates > dates;
  }

  public boolean hasLocalTimes() {
    return hasLocalTimes && counted() == null;
  }

  /** Whether some dates do not show their order. */
  public boolean needsOrder() {
    return unorderedDates > 0;
  }

  /** The orders that fit all dates: one if it is settled, none if the dates contradict. */
  public Set<DateOrder> orders() {
    Set<DateOrder> fitting = EnumSet.allOf(DateOrder.class);
    fitting.removeIf(
        order -> !spans.containsKey(order) || times(order).getCount() < unorderedDates);
    if (fitting.size() > 1 && fitting.stream().anyMatch(continuous::contains)) {
      fitting.retainAll(continuous);
    }
    // An unusual order remains a candidate if the usual ones would spread the rows over years.
    long shortest = fitting.stream().filter(usual::contains).mapToLong(this::span).min().orElse(-1);
    if (shortest >= 0) {
      fitting.removeIf(order ->
          !usual.contains(order)
              && (order != DateOrder.YEAR_FIRST
                  || (span(order) > shortest / SPAN_RATIO - 1 && !isLaterYearFirst(shortest))));
    }
    return fitting;
  }

  /**
   * Whether the rows are of one day, which is later if the year is first, and yet past: 21.04.08.
   * The current dates of a feed are never such.
   */
  private boolean isLaterYearFirst(long usualSpan) {
    long latest = times(DateOrder.YEAR_FIRST).getMax();
    return span(DateOrder.YEAR_FIRST) == usualSpan
        && latest < ClockTime.date(yearMax, 1, 1)
        && usual.stream().allMatch(order -> times(order).getMax() < latest - YEAR);
  }

  private long span(DateOrder order) {
    return times(order).getMax() - times(order).getMin();
  }

  private LongSummaryStatistics times(DateOrder order) {
    return spans.getOrDefault(order, new LongSummaryStatistics());
  }

  /** Whether the dates have the only order in which their form is commonly written. */
  public boolean isCustomary(DateOrder order) {
    return usual.equals(Set.of(order));
  }

  /** Whether some date means different days in different orders. */
  public boolean ordersDiffer() {
    return ordersDiffer;
  }

  /** A timestamp that does not show its order. */
  public String example() {
    return example;
  }

  /** The time formats that the dates could have, by their order. */
  public Map<DateOrder, String> patterns() {
    return patterns;
  }
}
