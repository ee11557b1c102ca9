package org.mesohub.cli.terminal;

import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.web.table.OutputFormat;
import org.mesohub.web.table.OutputFormat.Trait;
import picocli.CommandLine.Option;

/** The option {@code --format} of the commands that list. */
public final class ListFormat {
  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description =
          "Of the list: table (the default on a terminal), csv (the default elsewhere), json,"
              + " ndjson, or another format of stats.")
  public @Nullable OutputFormat given;

  /** Applies the option {@code --json}. */
  public void applyJson(boolean json) {
    if (json && given != null && given != OutputFormat.json) {
      throw CliException.usage("--json contradicts --format " + given + "; use one of them");
    }
    given = json ? OutputFormat.json : given;
  }

  /** The format that was typed, or else the one that suits standard output. */
  public OutputFormat value(Console console) {
    if (given == null) {
      return console.outTerminal() ? OutputFormat.table : OutputFormat.csv;
    }
    if (given.has(Trait.FIXED)) {
      throw CliException.usage("--format " + given + " holds only observations; use csv");
    }
    if (given.has(Trait.BINARY) && console.outTerminal()) {
      throw CliException.usage("--format " + given + " is binary; redirect the output to a file");
    }
    return given;
  }
}
