package org.mesohub.cli.statistics;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.proto.v1.StatsRequest;
import picocli.CommandLine.Option;

/** The options that only {@code stats} has. The node validates them. */
final class StatsOptions {
  @Option(
      names = "--stat",
      paramLabel = "NAME",
      split = ",",
      description =
          "min, max, mean, count, sum, std, median, p90, min_time, max_time, first_time, last_time, run_start, run_end, mean_min, mean_max, days, hdd, cdd, gdd, chill_hours, trace, vector_speed, vector_direction, calms, rose (default: by variable).")
  List<String> statistics = new ArrayList<>();

  @Option(
      names = "--every",
      paramLabel = "PERIOD",
      description =
          "hour, day (the default), week, month, season, year, all, hour-of-day, or a duration such as 10min or 5d.")
  String every = "";

  @Option(
      names = "--min-coverage",
      paramLabel = "SHARE",
      description =
          "Drop periods with less data, as in 0.8 (default: 0; with --normals 0.8, for sums 0.95).")
  String minCoverage = "";

  @Option(names = "--empty", description = "Also list periods without values.")
  boolean empty;

  @Option(
      names = "--normals",
      description =
          "Average each day of the year, month or season over the years, and add its records.")
  boolean normals;

  @Option(
      names = "--base",
      paramLabel = "TEMPERATURE",
      description = "Base of degree days, as in 18C (default: 65F; for gdd 50F).")
  String base = "";

  @Option(
      names = "--cap",
      paramLabel = "TEMPERATURE",
      description = "Upper limit of modified growing degree days, as in 86F.")
  String cap = "";

  @Option(
      names = "--sectors",
      paramLabel = "N",
      description = "Sectors of the wind rose: 4, 8, 12, 16 (the default) or 36.")
  int sectors;

  @Option(
      names = "--speeds",
      paramLabel = "SPEED",
      split = ",",
      description = "Limits between the speed classes of the wind rose, in the unit of the result.")
  List<Double> speeds = new ArrayList<>();

  @Option(
      names = "--by",
      paramLabel = "GROUP",
      description =
          "station (the default), or network or all to aggregate over stations, each with equal weight.")
  String by = "";

  StatsRequest.Builder addTo(StatsRequest.Builder request) {
    return request
        .addAllStatistics(statistics)
        .setEvery(every)
        .setMinCoverage(minCoverage)
        .setEmpty(empty)
        .setNormals(normals)
        .setBase(base)
        .setCap(cap)
        .setSectors(sectors)
        .addAllSpeeds(speeds)
        .setBy(by);
  }
}
