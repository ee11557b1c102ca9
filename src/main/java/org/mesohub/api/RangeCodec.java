package org.mesohub.api;

import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.Selection;

/**
 * Converts time ranges to and from requests. A request has the plain fields {@code from_us} and
 * {@code to_us}, in which 0 may be 1970 or an omitted bound, and {@code range}, which replaces
 * them. A deletion needs the plain fields, so the writers always state the range in those, and add
 * {@code range} only where one of them is 0.
 */
public final class RangeCodec {
  /** An empty range that the plain fields cannot mistake for an open one. */
  private static final TimeRange EMPTY = new TimeRange(1, 1);

  private RangeCodec() {}

  public static TimeRange read(Selection request) {
    return request.hasRange()
        ? read(request.getRange())
        : readPlain(request.getFromUs(), request.getToUs());
  }

  public static TimeRange read(DaysRequest request) {
    return request.hasRange()
        ? read(request.getRange())
        : readPlain(request.getFromUs(), request.getToUs());
  }

  public static TimeRange read(Selection.Range range) {
    return new TimeRange(
            range.hasFromUs() ? range.getFromUs() : Long.MIN_VALUE,
            range.hasToUs() ? range.getToUs() : Long.MAX_VALUE)
        .intersect(TimeRange.ALL);
  }

  /** Two zeros mean all times; a positive start with an end of 0 is open-ended. */
  public static TimeRange readPlain(long fromMicros, long toMicros) {
    if (fromMicros == 0 && toMicros == 0) {
      return TimeRange.ALL;
    }
    boolean open = fromMicros > 0 && toMicros == 0;
    return new TimeRange(fromMicros, open ? Long.MAX_VALUE : toMicros).intersect(TimeRange.ALL);
  }

  /** Replaces the range of a request, and returns the request. */
  public static Selection.Builder write(TimeRange range, Selection.Builder request) {
    TimeRange plain = plain(range);
    request.setFromUs(plain.fromMicros()).setToUs(plain.toMicros());
    return hasZero(plain) ? request.setRange(exact(plain)) : request.clearRange();
  }

  public static DaysRequest.Builder write(TimeRange range, DaysRequest.Builder request) {
    TimeRange plain = plain(range);
    request.setFromUs(plain.fromMicros()).setToUs(plain.toMicros());
    return hasZero(plain) ? request.setRange(exact(plain)) : request.clearRange();
  }

  public static ListObjectsRequest.Builder write(
      TimeRange range, ListObjectsRequest.Builder request) {
    TimeRange plain = plain(range);
    request.setFromUs(plain.fromMicros()).setToUs(plain.toMicros());
    return hasZero(plain) ? request.setRange(exact(plain)) : request.clearRange();
  }

  private static TimeRange plain(TimeRange range) {
    return range.isEmpty() && hasZero(range) ? EMPTY : range;
  }

  private static boolean hasZero(TimeRange range) {
    return range.fromMicros() == 0 || range.toMicros() == 0;
  }

  private static Selection.Range exact(TimeRange range) {
    return Selection.Range.newBuilder()
        .setFromUs(range.fromMicros())
        .setToUs(range.toMicros())
        .build();
  }
}
