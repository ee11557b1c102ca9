package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** The days {@code from} to {@code to - 1} since 1970; in an hourly result, hours. */
record Span(int from, int to) {
  static Span of(LocalDate first, LocalDate end) {
    return new Span((int) first.toEpochDay(), (int) end.toEpochDay());
  }

  static Span ofYears(int first, int last) {
    return of(LocalDate.of(first, 1, 1), LocalDate.of(last + 1, 1, 1));
  }

  int length() {
    return to - from;
  }

  boolean contains(Span other) {
    return from <= other.from && other.to <= to;
  }

  LocalDate first() {
    return LocalDate.ofEpochDay(from);
  }

  LocalDate last() {
    return LocalDate.ofEpochDay(to - 1L);
  }

  private LocalDate end() {
    return LocalDate.ofEpochDay(to);
  }

  boolean isWholeMonths() {
    return first().getDayOfMonth() == 1 && end().getDayOfMonth() == 1;
  }

  boolean isCalendarYear() {
    return first().getDayOfYear() == 1 && end().equals(first().plusYears(1));
  }

  /** The same dates in other months. A common year has 28 February in place of the 29th. */
  Span plusMonths(long months) {
    return of(
        first().plusMonths(months),
        isWholeMonths() ? end().plusMonths(months) : last().plusMonths(months).plusDays(1));
  }

  /** The same dates, ending in another year. */
  Span endingIn(int year) {
    return plusMonths(12L * (year - last().getYear()));
  }

  /** Its parts in each calendar month. */
  List<Span> byMonth() {
    var parts = new ArrayList<Span>();
    for (int day = from, end; day < to; day = end) {
      LocalDate date = LocalDate.ofEpochDay(day);
      end = Math.min(to, day + date.lengthOfMonth() - date.getDayOfMonth() + 1);
      parts.add(new Span(day, end));
    }
    return parts;
  }
}
