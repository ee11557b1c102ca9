package org.mesohub.cli.option;

import picocli.CommandLine.Option;

/** Mixed into the commands that can derive variables. */
public final class DeriveOption {
  @Option(
      names = "--derive",
      description =
          "Compute dew point, humidity, wet bulb, heat index, wind chill, pressures and wind components where they were not observed: those in --var, or all. The column 'derived' names them.")
  public boolean value;
}
