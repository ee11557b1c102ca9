package org.mesohub.format.table.time;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** Reads the forms of {@link TimeScanner}, with one order for the dates that do not show theirs. */
public final class CommonTimeSyntax implements TimeSyntax {
  private static final int ISO_DATE_CHARS = 10;

  private final TimeScanner scanner;
  private final @Nullable DateOrder order;
  private final int yearMax;

  /**
   * @param order null if unknown, which leaves ambiguous dates unreadable
   * @param yearMax the latest year that two digits may stand for
   * @param american whether the source is known to use North American zone abbreviations
   */
  public CommonTimeSyntax(@Nullable DateOrder order, int yearMax, boolean american) {
    this.scanner = new TimeScanner(american);
    this.order = order;
    this.yearMax = yearMax;
  }

  @Override
  public boolean parse(byte[] b, int from, int to, ClockTime out) {
    if (parseIso(b, from, to, out)) {
      return true;
    }
    if (!scanner.scan(b, from, to)) {
      return false;
    }
    DateOrder ofTable = order;
    if (ofTable == null) {
      var allowed = scanner.usualOrders();
      if (allowed.size() > 1) {
        return false;
      }
      ofTable = allowed.iterator().next();
    }
    DateOrder used = scanner.order(ofTable);
    out.shownMicros = scanner.shownMicros(used, yearMax);
    out.offsetSeconds = scanner.offsetSeconds();
    out.hasShortYear = scanner.hasShortYear(used);
    out.hasHour24 = scanner.hasHour24();
    return out.shownMicros != Timestamps.INVALID;
  }

  /** The fast path: ISO 8601 in UTC or without an offset. */
  private static boolean parseIso(byte[] b, int from, int to, ClockTime out) {
    for (int i = Math.max(from + ISO_DATE_CHARS, to - 6); i < to; i++) {
      if (b[i] == '+' || b[i] == '-') {
        return false;
      }
    }
    out.shownMicros = Timestamps.parse(b, from, to - from);
    if (out.shownMicros == Timestamps.INVALID) {
      return false;
    }
    out.offsetSeconds = (b[to - 1] | 0x20) == 'z' ? 0 : ClockTime.NO_OFFSET;
    out.hasShortYear = false;
    out.hasHour24 =
        out.shownMicros % Day.MICROS == 0
            && to - from > ISO_DATE_CHARS + 1
            && b[from + ISO_DATE_CHARS + 1] == '2';
    return true;
  }

  @Override
  public String expected() {
    return order == null || order == DateOrder.YEAR_FIRST
        ? "a date yyyy-MM-dd HH:mm:ss; check it, or state its time format"
        : "a date in the order " + order.description() + ", like the others";
  }
}
