package org.mesohub.format.table.time;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/**
 * What the first timestamps of a table reveal about their syntax. The order of day and month is
 * settled by dates that are valid in one order only, or by a series that runs through midnight into
 * what is the next day in one order only.
 */
public final class TimeSample {
  private static final Pattern EPOCH = Pattern.compile("[0-9]{9,10}(?:[.,][0-9]+)?");
  private static final Pattern EPOCH_MS = Pattern.compile("[0-9]{13}(?:[.,]0+)?");
  private static final Pattern EXCEL = Pattern.compile("[1-6][0-9]{4}(?:[.,][0-9]+)?");

  private static final int SPAN_RATIO = 10;
  private static final long YEAR = 366 * Day.MICROS;

  private final Map<DateOrder, Integer> validDates = new EnumMap<>(DateOrder.class);
  private final Map<DateOrder, Long> previous = new EnumMap<>(DateOrder.class);
  private final Set<DateOrder> continuous = EnumSet.noneOf(DateOrder.class);
  private final Map<DateOrder, String> patterns = new EnumMap<>(DateOrder.class);
  private final Map<DateOrder, LongSummaryStatistics> spans = new EnumMap<>(DateOrder.class);
  private final Set<DateOrder> usual = EnumSet.noneOf(DateOrder.class);
  private final TimeScanner scanner;
  private final int yearMax;
  private int dates;
  private int unorderedDates;
  private int epochs;
  private int epochsMs;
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
    texts.forEach(this::add);
  }

  /** Whether a text may be a count of seconds or milliseconds since 1970. */
  public static boolean isEpoch(String text) {
    return EPOCH.matcher(text).matches() || EPOCH_MS.matcher(text).matches();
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
      epochs++;
    } else if (EPOCH_MS.matcher(text).matches()) {
      epochsMs++;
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
      validDates.merge(order, 1, Integer::sum);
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
    if (epochs > dates) {
      return CountedTimeSyntax.EPOCH;
    }
    return epochsMs > dates ? CountedTimeSyntax.EPOCH_MS : null;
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
    Set<DateOrder> fitting = EnumSet.noneOf(DateOrder.class);
    validDates.forEach(
        (order, valid) -> {
          if (valid == unorderedDates) {
            fitting.add(order);
          }
        });
    if (fitting.size() > 1 && fitting.stream().anyMatch(continuous::contains)) {
      fitting.retainAll(continuous);
    }
    // An unusual order remains a candidate if the usual ones would spread the rows over years.
    long shortest = fitting.stream().filter(usual::contains).mapToLong(this::span).min().orElse(-1);
    if (shortest >= 0) {
      fitting.removeIf(
          order ->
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
    long latest = Objects.requireNonNull(spans.get(DateOrder.YEAR_FIRST)).getMax();
    return span(DateOrder.YEAR_FIRST) == usualSpan
        && latest < ClockTime.date(yearMax, 1, 1)
        && usual.stream()
            .map(spans::get)
            .allMatch(times -> times == null || times.getMax() < latest - YEAR);
  }

  private long span(DateOrder order) {
    LongSummaryStatistics times = spans.getOrDefault(order, new LongSummaryStatistics());
    return times.getMax() - times.getMin();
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
