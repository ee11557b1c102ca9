package org.mesohub.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Writes the shell completion script to the file named by its argument; run by release builds. */
final class Completion {
  private Completion() {}

  public static void main(String[] args) throws IOException {
    Console console = Console.system();
    CommandLine root = new CommandLine(new Cli.Root());
    Cli.COMMANDS.forEach(
        (name, factory) ->
            root.addSubcommand(
                name,
                CommandSpec.forAnnotatedObject(factory.apply(console))
                    .mixinStandardHelpOptions(true)));
    Files.writeString(Path.of(args[0]), AutoComplete.bash("mesohub", root));
  }
}
