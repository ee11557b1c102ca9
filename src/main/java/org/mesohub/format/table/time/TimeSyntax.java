package org.mesohub.format.table.time;

import java.nio.charset.StandardCharsets;

/** A way of writing timestamps. Not thread-safe. */
public interface TimeSyntax {
  /** Parses a text without surrounding blanks into {@code out}; false if it is no timestamp. */
  boolean parse(byte[] b, int from, int to, ClockTime out);

  /** Parses a text, which may be empty. */
  default boolean parse(String text, ClockTime out) {
    byte[] b = text.getBytes(StandardCharsets.UTF_8);
    return b.length > 0 && parse(b, 0, b.length, out);
  }

  /** What is expected, to complete "time 'x' is not ...". */
  String expected();
}
