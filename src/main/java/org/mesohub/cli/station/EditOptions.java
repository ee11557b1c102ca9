package org.mesohub.cli.station;

import java.time.ZoneId;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.ConnectionOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that commits edits. */
final class EditOptions {
  @Mixin ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why; stored with the author. A flag, an adjustment or an estimate requires it.")
  String reason = "";

  @Option(
      names = "--public",
      description =
          "Show the note and the reason outside the organisation: to visitors, to partners and in packages.")
  boolean isPublic;

  @Option(names = "--dry-run", description = "Only show what would change.")
  boolean dryRun;

  EditRun connect(Console console, ZoneId zone) {
    return new EditRun(
        console,
        connection.connect(console),
        new EditText(zone, console.outTerminal()),
        reason,
        isPublic,
        dryRun);
  }
}
