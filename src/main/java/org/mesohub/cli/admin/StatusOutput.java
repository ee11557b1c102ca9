package org.mesohub.cli.admin;

import org.mesohub.cli.Console;
import org.mesohub.cli.option.Formats;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.http.wire.table.OutputFormat;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The output options of the commands that show a status. */
final class StatusOutput {
  @Mixin OutputOption target = new OutputOption(Formats.STATUS);

  @Option(names = "--json", description = "The same as --format json: one JSON object.")
  boolean json;

  boolean isJson(Console console) {
    target.applyJson(json);
    return target.format(console) == OutputFormat.json;
  }
}
