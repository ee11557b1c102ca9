package org.mesohub.grpc.wire;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the {@code grpc-timeout} header: the client's deadline, relative to its
 * request.
 */
public final class GrpcTimeout {
  public static final String HEADER = "grpc-timeout";

  /** Largest number in the header, which allows eight digits. */
  private static final long VALUE_MAX = 99_999_999;

  private GrpcTimeout() {}

  /** Parses a header to nanoseconds; {@link Long#MAX_VALUE} if it is absent or malformed. */
  public static long nanos(@Nullable String header) {
    if (header == null || header.length() < 2 || header.length() > 9) {
      return Long.MAX_VALUE;
    }
    int last = header.length() - 1;
    long value = 0;
    for (int i = 0; i < last; i++) {
      int digit = header.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return Long.MAX_VALUE;
      }
      value = value * 10 + digit;
    }
    return switch (header.charAt(last)) {
      case 'H' -> TimeUnit.HOURS.toNanos(value);
      case 'M' -> TimeUnit.MINUTES.toNanos(value);
      case 'S' -> TimeUnit.SECONDS.toNanos(value);
      case 'm' -> TimeUnit.MILLISECONDS.toNanos(value);
      case 'u' -> TimeUnit.MICROSECONDS.toNanos(value);
      case 'n' -> value;
      default -> Long.MAX_VALUE;
    };
  }

  /** Formats a timeout, rounded up to the precision of the header. */
  public static String header(long nanos) {
    long micros = Math.max(1, (nanos + 999) / 1_000);
    if (micros <= VALUE_MAX) {
      return micros + "u";
    }
    long millis = (micros + 999) / 1_000;
    return millis <= VALUE_MAX ? millis + "m" : Math.min(VALUE_MAX, (millis + 999) / 1_000) + "S";
  }
}
