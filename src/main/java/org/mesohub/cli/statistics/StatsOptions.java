package org.mesohub.cli.statistics;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.option.BboxArgument;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.option.WhereArgument;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.StatsRequest;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code stats} that make up its request. The node validates them. */
final class StatsOptions {
  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      required = true,
      description =
          "Variables, by source name (TMPF) or dictionary id; also precipitation, wind and daily_temperature.")
  List<String> variables = new ArrayList<>();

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
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "Time zone of periods, --from and --to: UTC (the default), America/Denver, -07:00, station (from its station list), solar (by longitude), or fallbacks such as station,solar.")
  String zone = "";

  @Option(
      names = "--day-starts",
      paramLabel = "HH:MM",
      description = "Local time at which a day begins (default: 00:00).")
  String dayStarts = "";

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start, inclusive: 1991, 2018-03, 2018-03-16, ISO 8601, now-6h; in --zone unless it has an offset.")
  String from = "";

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End, exclusive; same formats as --from.")
  String to = "";

  @Option(names = "--from-start", description = "Count periods from --from, as for water years.")
  boolean fromStart;

  @Mixin StationOptions stations = new StationOptions();

  @Option(names = "--bbox", paramLabel = "W,S,E,N", description = "Bounding box, in degrees.")
  @Nullable String bbox;

  @Option(
      names = {"--where", "-w"},
      paramLabel = "CONDITION",
      description = "Aggregate only rows that match, as in 'TMPF>=90'. Repeatable.")
  List<String> where = new ArrayList<>();

  @Option(
      names = "--units",
      paramLabel = "UNITS",
      description =
          "source (each station's own, the default), metric or english; for single variables: metric,wind=km/h.")
  String units = "";

  @Option(
      names = "--qc",
      paramLabel = "MODE",
      description = "Values that fail a check: remove (the default) or keep.")
  Mode qc = Mode.remove;

  @Option(
      names = "--derive",
      description = "Derive dew point, humidity and pressures where they were not observed.")
  boolean derive;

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

  enum Mode {
    remove,
    keep
  }

  StatsRequest.Builder request() {
    var request =
        StatsRequest.newBuilder()
            .addAllVariables(variables)
            .addAllStatistics(statistics)
            .setEvery(every)
            .setZone(zone)
            .setDayStarts(dayStarts)
            .setLocalFrom(from)
            .setLocalTo(to)
            .setFromStart(fromStart)
            .setUnits(units)
            .setQuality(qc == Mode.keep ? Quality.QUALITY_KEEP : Quality.QUALITY_REMOVE)
            .setDerive(derive)
            .setMinCoverage(minCoverage)
            .setCadence(cadence)
            .setEmpty(empty)
            .setNormals(normals)
            .setBase(base)
            .setCap(cap)
            .setSectors(sectors)
            .addAllSpeeds(speeds);
    var selection = stations.selection();
    if (bbox != null) {
      selection.setBbox(BboxArgument.parse(bbox));
    }
    where.forEach(text -> selection.addWhere(WhereArgument.parse(text)));
    return request.setSelection(selection);
  }
}
