package org.mesohub.format;

import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * The sender's settings for reading a file, besides its zone, date and mapping.
 *
 * @param station station of rows that name none; empty when not given
 * @param timeFormat pattern of a table's timestamps; empty to detect it
 * @param decimal decimal mark of a table, {@code .} or {@code ,}; empty to detect it
 * @param intervalSeconds interval of a logger table's averages and totals; 0 to detect it
 * @param contextBytes length of the leading input that was stored before, and is sent again only
 *     for its header
 * @param replace whether the input replaces what earlier puts of its file stored
 * @param sheets names of the sheets to read, separated by {@code /}; empty for all visible ones
 * @param replaceAll whether a replacement takes every put of the source for one of this file
 * @param encoding of a text; null to detect it
 */
public record ReadSettings(
    String station,
    String timeFormat,
    String decimal,
    int intervalSeconds,
    long contextBytes,
    boolean replace,
    String sheets,
    boolean replaceAll,
    @Nullable Charset encoding) {
  public static final ReadSettings NONE = new ReadSettings("", "", "", 0, 0, false);

  public ReadSettings {}

  /** For all visible sheets. */
  public ReadSettings(
      String station,
      String timeFormat,
      String decimal,
      int intervalSeconds,
      long contextBytes,
      boolean replace) {
    this(station, timeFormat, decimal, intervalSeconds, contextBytes, replace, "", false, null);
  }

  public ReadSettings withStation(String id) {
    return new ReadSettings(
        id,
        timeFormat,
        decimal,
        intervalSeconds,
        contextBytes,
        replace,
        sheets,
        replaceAll,
        encoding);
  }

  public ReadSettings withTimeFormat(String pattern) {
    return new ReadSettings(
        station,
        pattern,
        decimal,
        intervalSeconds,
        contextBytes,
        replace,
        sheets,
        replaceAll,
        encoding);
  }

  public ReadSettings withDecimal(String mark) {
    return new ReadSettings(
        station,
        timeFormat,
        mark,
        intervalSeconds,
        contextBytes,
        replace,
        sheets,
        replaceAll,
        encoding);
  }

  public ReadSettings withInterval(int seconds) {
    return new ReadSettings(
        station, timeFormat, decimal, seconds, contextBytes, replace, sheets, replaceAll, encoding);
  }

  public ReadSettings withContextBytes(long bytes) {
    return new ReadSettings(
        station,
        timeFormat,
        decimal,
        intervalSeconds,
        bytes,
        replace,
        sheets,
        replaceAll,
        encoding);
  }
}
