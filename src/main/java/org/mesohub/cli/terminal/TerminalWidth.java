package org.mesohub.cli.terminal;

import org.mesohub.cli.Console;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The number of characters in a line of standard output. */
public final class TerminalWidth {
  /** Of a file or a pipe. */
  public static final int UNLIMITED = Integer.MAX_VALUE;

  private TerminalWidth() {}

  /** {@code COLUMNS}, or else what the terminal reports to picocli, which runs a program for it. */
  public static int of(Console console) {
    if (!console.outTerminal()) {
      return UNLIMITED;
    }
    String columns = console.environment().getOrDefault("COLUMNS", "");
    return columns.matches("[1-9][0-9]{0,5}")
        ? Integer.parseInt(columns)
        : new UsageMessageSpec().autoWidth(true).width();
  }
}
