package org.mesohub.cli.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StatsRequest;
import picocli.CommandLine.Option;

/** The options that only {@code stats} has. The node validates them. */
final class StatsOptions {
  @Option(
      names = "--stat",
      paramLabel = "NAME",
      split = ",",
      description =
          "min, max, mean, count, sum, std, median, p90, min_time, max_time, first_time, last_time, mean_min, mean_max, days, hdd, cdd, gdd, trace, vector_speed, vector_direction, calms, rose (default: by variable).")
  List<String> statistics = new ArrayList<>();

  @Option(
      names = "--every",
      paramLabel = "PERIOD",
      description =
          "hour, day (the default), week, month, season, year, all, or a duration such as 10min or 5d.")
  String every = "";

  @Option(
      names = "--day-starts",
      paramLabel = "HH:MM",
      description = "Local time at which a day begins (default: 00:00).")
  String dayStarts = "";

  @Option(names = "--from-start", description = "Count periods from --from, as for water years.")
  boolean fromStart;

  @Option(
      names = "--min-coverage",
      paramLabel = "SHARE",
      description =
          "Drop periods with less data, as in 0.8 (default: 0; with --normals 0.8, for sums 0.95).")
  String minCoverage = "";

  @Option(
      names = "--cadence",
      paramLabel = "DURATION",
      description = "Expected time between reports, for the coverage (default: detected).")
  String cadence = "";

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

  /**
   * @param rows the shared options but for the range
   * @param keys the range, which the node resolves in each station's zone
   */
  StatsRequest request(QueryRequest rows, SelectionOptions keys) {
    return StatsRequest.newBuilder()
        .setSelection(rows.getSelection())
        .addAllVariables(rows.getVariablesList())
        .setUnits(rows.getUnits())
        .setQuality(rows.getQuality())
        .setDerive(rows.getDerive())
        .setRaw(rows.getRaw())
        .setMaxStalenessMs(rows.getMaxStalenessMs())
        .setAsOfCommit(rows.getAsOfCommit())
        .setScope(rows.getScope())
        .setZone(keys.zone)
        .setLocalFrom(Objects.requireNonNullElse(keys.from, ""))
        .setLocalTo(Objects.requireNonNullElse(keys.to, ""))
        .addAllStatistics(statistics)
        .setEvery(every)
        .setDayStarts(dayStarts)
        .setFromStart(fromStart)
        .setMinCoverage(minCoverage)
        .setCadence(cadence)
        .setEmpty(empty)
        .setNormals(normals)
        .setBase(base)
        .setCap(cap)
        .setSectors(sectors)
        .addAllSpeeds(speeds)
        .build();
  }
}
