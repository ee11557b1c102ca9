package org.mesohub.cli.overview;

import org.mesohub.cli.Console;
import picocli.CommandLine.Command;

/** SKELETON. */
@Command(name = "overview")
public final class OverviewCommand {
  public OverviewCommand(Console console) {}
}
