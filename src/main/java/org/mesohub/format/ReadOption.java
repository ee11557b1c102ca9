package org.mesohub.format;

import org.mesohub.Internal;

/**
 * An option that supplies what a file does not state. A reader reports each one that it uses
 * ({@link RowSink#applied}); one that was given and never used fails the input.
 */
public enum ReadOption {
  ZONE("--zone", "its timestamps state their time zone, or its format defines it"),
  DATE("--date", "its timestamps state their year and month"),
  MAPPING("--mapping", "it is not a table"),
  STATION("--station", "its rows name their stations"),
  NETWORK("--network", "its rows name their networks"),
  TIME_FORMAT("--time-format", "its format defines how times are written"),
  DECIMAL("--decimal", "its format defines how numbers are written"),
  INTERVAL("--table-interval", "it is not a logger table with averages, extremes or totals"),
  ENCODING("--encoding", "it is not a text file"),
  @Internal
  SHEET("--sheet", "it is not a workbook");

  private final String flag;
  private final String whyUnused;

  ReadOption(String flag, String whyUnused) {
    this.flag = flag;
    this.whyUnused = whyUnused;
  }

  /** The command-line flag. */
  public String flag() {
    return flag;
  }

  /** Its name in the URL of an upload, and in a {@link Question}. */
  @Internal
  public String parameter() {
    return flag.substring("--".length());
  }

  /** Why an input has no use for the option, as a clause about "it". */
  public String whyUnused() {
    return whyUnused;
  }
}
