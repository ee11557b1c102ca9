package org.mesohub.cli;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.cli.terminal.CliException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints what {@code --help} does, or the list of all commands. */
@Command(
    name = "help",
    description = "Show the common commands, or a command's examples and options.")
final class HelpCommand implements Runnable {
  private final Console console;

  @Parameters(paramLabel = "COMMAND", description = "Such as get, or station set.")
  List<String> words = new ArrayList<>();

  @Option(names = "--all", description = "List all commands by task, and the exit codes.")
  boolean all;

  HelpCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    if (all && words.isEmpty()) {
      console.print(Help.allCommands());
      return;
    }
    CommandLine command = Cli.commandLine(words.isEmpty() ? "help" : words.get(0), console);
    for (String word : words) {
      CommandLine below = command.getSubcommands().get(word);
      if (below == null) {
        throw CliException.usage(UnknownWords.command(command.getCommandSpec(), word));
      }
      command = below;
    }
    console.print(command.getUsageMessage(CommandLine.Help.Ansi.OFF));
  }
}
