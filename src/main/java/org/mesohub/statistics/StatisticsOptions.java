package org.mesohub.statistics;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.query.Quality;
import org.mesohub.query.Selection;

/** The options of a request as users write them. Empty texts and lists choose the defaults. */
public final class StatisticsOptions {
  /** Its range is absolute, and applies beside {@link #from} and {@link #to}. */
  public Selection selection = Selection.ALL;

  /** In the zone, unless it has an offset. */
  public String from = "";

  public String to = "";
  public List<String> variables = List.of();
  public List<String> statistics = List.of();
  public String every = "";
  public String zone = "";
  public String dayStarts = "";

  /** Whether periods count from the start of the range, as water years do. */
  public boolean fromStart;

  public String units = "";
  public Quality quality = Quality.REMOVE;
  public boolean derive;

  /** A fraction or a percentage. */
  public String minCoverage = "";

  /** The expected time between reports. */
  public String cadence = "";

  /** Whether periods without values are listed. */
  public boolean empty;

  public boolean normals;
  public String base = "";
  public String cap = "";

  /** 0 for the default. */
  public int sectors;

  public List<Double> speeds = List.of();

  /** 0 for the latest. */
  @Internal(shared = true)
  public long asOfCommit;

  /** Whether flags and adjustments are ignored. */
  @Internal(shared = true)
  public boolean raw;

  /** {@code network} or {@code all} to aggregate over stations. */
  @Internal(shared = true)
  public String by = "";

  /** With any, the result has these indices instead of statistics; the next options need them. */
  @Internal(shared = true)
  public List<String> indices = List.of();

  /** The years of normals and percentiles, as in {@code 1991-2020}. */
  @Internal(shared = true)
  public String basePeriod = "";

  /** Whether each index comes with its normal and the difference. */
  @Internal(shared = true)
  public boolean departure;

  /** Whether each period counts from the start of the range or of its year. */
  @Internal(shared = true)
  public boolean accumulate;

  /** The days that a month and a year may lack, as in {@code 3,15}. */
  @Internal(shared = true)
  public String maxMissing = "";

  /** Metres; 0 for the recorded height. */
  @Internal(shared = true)
  public double windHeight;
}
