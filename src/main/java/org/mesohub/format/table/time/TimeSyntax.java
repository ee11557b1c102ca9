package org.mesohub.format.table.time;

/** A way of writing timestamps. Not thread-safe. */
public interface TimeSyntax {
  /** Parses a text without surrounding blanks into {@code out}; false if it is no timestamp. */
  boolean parse(byte[] b, int from, int to, ClockTime out);

  /** What is expected, to complete "time 'x' is not ...". */
  String expected();
}
