package org.mesohub.weather.statistics;

import java.util.List;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.StatisticsOption.Declared;

/** The options of a request as users write them. Zeros and empty values choose the defaults. */
public final class StatisticsOptions {
  /** Its range is absolute, and applies beside {@link #from} and {@link #to}. */
  public Selection selection = Selection.ALL;

  public Quality quality = Quality.REMOVE;

  @Declared(
      name = "from",
      proto = "localFrom",
      common = true,
      help = "Start, in the zone unless it has an offset.")
  public String from = "";

  @Declared(name = "to", proto = "localTo", common = true, help = "End, excluded.")
  public String to = "";

  @Declared(
      name = "var",
      common = true,
      required = "air_temperature",
      stats = "Variables, or precipitation, wind, daily_temperature.")
  public List<String> variables = List.of();

  @Declared(name = "stat", label = "NAME", stats = "{measures} (default: by variable).")
  public List<String> statistics = List.of();

  @Declared(
      name = "every",
      label = "PERIOD",
      stats =
          "hour, day (the default), week, month, season, year, all, hour-of-day, or a duration such as 10min or 5d.",
      indices =
          "year (the default), season, month, week, day, all for the whole range; for ET0 also hour.")
  public String every = "";

  @Declared(
      name = "zone",
      common = true,
      help = "station (the default: each station's own days), UTC, a name, an offset or solar.")
  public String zone = "";

  @Declared(
      name = "day-starts",
      label = "HH:MM",
      help = "Local time at which a day begins (default: 00:00).")
  public String dayStarts = "";

  @Declared(
      name = "from-start",
      help = "Count periods from the start of the range, as for water years.")
  public boolean fromStart;

  @Declared(
      name = "units",
      common = true,
      stats = "source (the default), metric, metric-kmh, english, english-mph, or VARIABLE=UNIT.",
      indices = "metric (the default), metric-kmh, english or english-mph.")
  public String units = "";

  @Declared(name = "derive", common = true, help = "Derive variables in rows that lack them.")
  public boolean derive;

  @Declared(
      name = "min-coverage",
      label = "SHARE",
      stats =
          "Drop periods with less data, as in 0.8 (default: 0; with normals 0.8, for sums 0.95).",
      indices = "Share of its reports that a day needs (default: 0.8, for sums 0.95).")
  public String minCoverage = "";

  @Declared(
      name = "cadence",
      label = "DURATION",
      help = "Expected time between reports, as in 5min, for the coverage (default: detected).")
  public String cadence = "";

  @Declared(name = "empty", stats = "Also list periods without values.")
  public boolean empty;

  @Declared(
      name = "normals",
      stats = "Average each day of the year, month or season over the years, and add its records.",
      indices = "Show only the normals, by WMO's rules.")
  public boolean normals;

  @Declared(
      name = "base",
      label = "TEMPERATURE",
      stats =
          "Base of degree days, as in 15C (default: 18C, or 65F for a result in °F; for gdd 10C or 50F).")
  public String base = "";

  @Declared(
      name = "cap",
      label = "TEMPERATURE",
      stats = "Upper limit of modified growing degree days, as in 86F.")
  public String cap = "";

  @Declared(
      name = "sectors",
      label = "N",
      choices = {"4", "8", "12", "16", "36"},
      stats = "Sectors of the wind rose: 4, 8, 12, 16 (the default) or 36.")
  public int sectors;

  @Declared(
      name = "speeds",
      label = "SPEED",
      stats = "Limits between the speed classes of the wind rose, in the unit of the result.")
  public List<Double> speeds = List.of();

  @Declared(
      name = "as-of",
      common = true,
      help = "Read what this cluster had at a commit or a time.")
  public long asOfCommit;

  @Declared(
      name = "raw",
      common = true,
      help = "Ignore flags, adjustments and, unless qc is given, checks.")
  public boolean raw;

  @Declared(
      name = "by",
      label = "GROUP",
      stats =
          "station (the default), or network, all or an attribute such as county to aggregate over stations, each with equal weight.")
  public String by = "";

  @Declared(
      name = "index",
      label = "INDEX",
      aliases = "-i",
      required = "TXx",
      indices =
          "all for ETCCDI's 27, or names such as FD, CDD, Rx5day, TX90p, FirstFrost, LastFrost, Chill, GDD10C, ET0, TX, TN, TM, RR; or an expression such as 'count(TX>=30)' or 'spell(RR<0.2)'.")
  public List<String> indices = List.of();

  @Declared(
      name = "base-period",
      label = "YEARS",
      indices = "Years of normals and percentiles (default: 1991-2020).")
  public String basePeriod = "";

  @Declared(name = "departure", indices = "Add the normal of each index, and the difference.")
  public boolean departure;

  @Declared(
      name = "accumulate",
      indices = "Running totals: count each period from the start of the range, or from 1 January.")
  public boolean accumulate;

  @Declared(
      name = "max-missing",
      label = "MONTH,YEAR",
      indices = "Days that a month and a year may lack (default: 3,15).")
  public String maxMissing = "";

  @Declared(
      name = "wind-height",
      proto = "windHeightM",
      label = "METRES",
      indices = "Height of the anemometer for ET0, in metres (default: as recorded, else 10).")
  public double windHeight;
}
