package org.mesohub.storage.scan.oracle;

/** The times from one, up to but excluding another. */
public record Span(long from, long to) {
  static final long MINUTE = 60_000_000L;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;

  boolean contains(long time) {
    return from <= time && time < to;
  }
}
