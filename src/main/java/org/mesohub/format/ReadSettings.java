package org.mesohub.format;

/**
 * The sender's settings for reading a file, besides its zone, date and mapping.
 *
 * @param station station of rows that name none; empty when not given
 * @param timeFormat pattern of a table's timestamps; empty to detect it
 * @param decimal decimal mark of a table, {@code .} or {@code ,}; empty to detect it
 * @param intervalSeconds interval of a logger table's averages and totals; 0 to detect it
 * @param contextBytes length of the leading input that was stored before, and is sent again only
 *     for its header
 * @param replace whether the input replaces everything that its source stored before
 */
public record ReadSettings(
    String station,
    String timeFormat,
    String decimal,
    int intervalSeconds,
    long contextBytes,
    boolean replace) {
  public static final ReadSettings NONE = new ReadSettings("", "", "", 0, 0, false);

  public ReadSettings withStation(String id) {
    return new ReadSettings(id, timeFormat, decimal, intervalSeconds, contextBytes, replace);
  }

  public ReadSettings withTimeFormat(String pattern) {
    return new ReadSettings(station, pattern, decimal, intervalSeconds, contextBytes, replace);
  }

  public ReadSettings withDecimal(String mark) {
    return new ReadSettings(station, timeFormat, mark, intervalSeconds, contextBytes, replace);
  }

  public ReadSettings withInterval(int seconds) {
    return new ReadSettings(station, timeFormat, decimal, seconds, contextBytes, replace);
  }

  public ReadSettings withContextBytes(long bytes) {
    return new ReadSettings(station, timeFormat, decimal, intervalSeconds, bytes, replace);
  }
}
