package org.mesohub.cli.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.statistics.index.IndexColumn;
import org.mesohub.statistics.index.IndexRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads climate indices. */
@Command(
    name = "indices",
    description =
        "Climate indices of each station by period: ETCCDI's, frost dates, degree days, ET0, your own thresholds, and their normals.")
public final class IndicesCommand implements Callable<Integer>, RefusesOptions {
  private static final String NO_PERIOD =
      "no station has values of the indices' variables on a finished day of the range; widen it";

  @Option(
      names = {"--index", "-i"},
      paramLabel = "INDEX",
      split = ",",
      description =
          "all for ETCCDI's 27, or names such as FD, CDD, Rx5day, TX90p, FirstFrost, LastFrost, Chill, GDD10C, ET0, TX, TN, TM, RR; or an expression such as 'count(TX>=30)' or 'spell(RR<0.2)'.")
  List<String> indices = new ArrayList<>();

  @Option(
      names = "--every",
      paramLabel = "PERIOD",
      description =
          "year (the default), season, month, week, day, all for the whole range; for ET0 also hour.")
  String every = "";

  @Option(names = "--departure", description = "Add the normal of each index, and the difference.")
  boolean departure;

  @Option(names = "--normals", description = "Show only the normals, by WMO's rules.")
  boolean normals;

  @Option(
      names = "--base-period",
      paramLabel = "YEARS",
      description = "Years of normals and percentiles (default: 1991-2020).")
  String basePeriod = "";

  @Option(
      names = "--accumulate",
      description = "Running totals: count each period from --from, or from 1 January.")
  boolean accumulate;

  @Option(
      names = "--max-missing",
      paramLabel = "MONTH,YEAR",
      description = "Days that a month and a year may lack (default: 3,15).")
  String maxMissing = "";

  @Option(
      names = "--min-coverage",
      paramLabel = "SHARE",
      description = "Share of its reports that a day needs (default: 0.8, for sums 0.95).")
  String minCoverage = "";

  @Option(
      names = "--wind-height",
      paramLabel = "METRES",
      description = "Height of the anemometer for ET0 (default: as recorded, else 10).")
  double windHeight;

  @Mixin StatsRead call;

  public IndicesCommand(Console console) {
    this.call = new StatsRead(console);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of(
        "--headings", "columns are named after the indices",
        "--var", "name the variable in --index, as in 'max(wind_speed.max)'",
        "--where", "write the threshold in --index, as in 'count(TX>=30)'");
  }

  @Override
  public Integer call() {
    if (indices.isEmpty()) {
      throw CliException.usage("--index is required, as in --index FD,CDD,Rx5day or --index all");
    }
    StatsRequest request =
        call.request()
            .addAllIndices(indices)
            .setEvery(every)
            .setDeparture(departure)
            .setNormals(normals)
            .setBasePeriod(basePeriod)
            .setAccumulate(accumulate)
            .setMaxMissing(maxMissing)
            .setMinCoverage(minCoverage)
            .setWindHeightM(windHeight)
            .build();
    return call.run(request, columns(request), NO_PERIOD);
  }

  private static List<IndexColumn> columns(StatsRequest request) {
    try {
      return new IndexRequest(StatisticsCodec.options(request), SelectionOptions.nowMicros())
          .columns();
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }
}
