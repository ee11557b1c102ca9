package org.mesohub.cli.option;

import org.mesohub.api.config.Units;
import org.mesohub.cli.terminal.CliException;
import picocli.CommandLine.Option;

/** The option that bounds the staleness of a read; mixed into commands that read. */
public final class StaleOption {
  @Option(
      names = "--max-stale",
      paramLabel = "DURATION",
      defaultValue = "0s",
      description =
          "Allow a stale read from any node that lags by at most this duration, such as 5s"
              + " (default: 0s, a linearizable read).")
  String maxStale = "0s";

  public long millis() {
    return Units.duration(maxStale)
        .orElseThrow(() ->
            CliException.usage(
                "--max-stale '" + maxStale + "': expected a duration such as 500ms or 5s"))
        .toMillis();
  }
}
