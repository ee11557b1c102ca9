package org.mesohub.cli.statistics;

import java.util.Map;
import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.index.IndexRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reads climate indices. */
@Command(
    name = "indices",
    description =
        "Climate indices of each station by period: ETCCDI's, frost dates, degree days, ET0, your own thresholds, and their normals.")
public final class IndicesCommand implements Callable<Integer>, RefusesOptions {
  private static final String NO_PERIOD =
      "no station has values of the indices' variables on a finished day of the range; widen it";

  @Mixin StatsRead call;

  public IndicesCommand(Console console) {
    this.call = new StatsRead(console, true);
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
    StatsRequest request = call.request();
    if (request.getIndicesCount() == 0) {
      throw CliException.usage("--index is required, as in --index FD,CDD,Rx5day or --index all");
    }
    try {
      // Validated here, because a malformed index has the exit code of a usage error.
      var unused = new IndexRequest(StatisticsCodec.options(request), SelectionOptions.nowMicros());
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
    return call.run(request, NO_PERIOD);
  }
}
