package org.mesohub.cli.statistics;

import java.util.Map;
import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.RefusesOptions;
import org.mesohub.cli.terminal.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reads statistics. */
@Command(
    name = "stats",
    description =
        "Statistics of each station by period: extremes, means, rain totals, degree days, wind, normals.")
public final class StatsCommand implements Callable<Integer>, RefusesOptions {
  private static final String NO_PERIOD =
      "no period has enough values, or periods are shorter than the reported amounts; try a longer"
          + " --every, a lower --min-coverage, or --raw to use flagged and failed values too";

  @Mixin StatsRead call;

  public StatsCommand(Console console) {
    this.call = new StatsRead(console, false);
  }

  @Override
  public Map<String, String> refusedOptions() {
    return Map.of("--headings", "statistics always name variables as the dictionary does");
  }

  @Override
  public Integer call() {
    if (call.read.filter.variables().isEmpty()) {
      throw CliException.usage("--var is required, as in --var air_temperature,precipitation,wind");
    }
    return call.run(call.request(), NO_PERIOD);
  }
}
