package org.mesohub.node.model.oracle;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.IntStream;

/**
 * A range of slots. Slots are three hours apart, on four days around the end of a month.
 *
 * @param to exclusive
 */
public record Span(int from, int to) {
  public static final int SLOTS_PER_DAY = 8;

  /** The slot that stands for the present, shortly after the last possible row. */
  public static final int NOW = 4 * SLOTS_PER_DAY;

  /** The slots that can have rows. */
  public static final Span ROWS = new Span(1, NOW);

  /** All times; slot 0 stands for those before the first row. */
  public static final Span ALWAYS = new Span(0, NOW + 1);

  private static final Instant START = Instant.parse("2024-05-30T00:00:00Z");

  public static Instant time(int slot) {
    return START.plus(Duration.ofDays(slot).dividedBy(SLOTS_PER_DAY));
  }

  public static long micros(int slot) {
    return time(slot).toEpochMilli() * 1_000;
  }

  /** In UTC, and also in the zone of every {@link Place}. */
  public static String date(int slot) {
    return LocalDate.ofInstant(time(slot), ZoneOffset.UTC).toString();
  }

  /** The shortest span that contains some slots. */
  static Span around(IntStream slots) {
    var bounds = slots.summaryStatistics();
    return bounds.getCount() == 0 ? new Span(0, 0) : new Span(bounds.getMin(), bounds.getMax() + 1);
  }

  public boolean isEmpty() {
    return from >= to;
  }

  public boolean contains(int slot) {
    return from <= slot && slot < to;
  }

  public IntStream slots() {
    return IntStream.range(from, to);
  }

  Span wholeDays() {
    return new Span(from - from % SLOTS_PER_DAY, to + Math.floorMod(-to, SLOTS_PER_DAY));
  }
}
