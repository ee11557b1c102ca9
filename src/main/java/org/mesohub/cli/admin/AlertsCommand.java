package org.mesohub.cli.admin;

import org.mesohub.cli.Console;
import picocli.CommandLine.Command;

/** SKELETON. */
@Command(name = "alerts")
public final class AlertsCommand {
  public AlertsCommand(Console console) {}
}
