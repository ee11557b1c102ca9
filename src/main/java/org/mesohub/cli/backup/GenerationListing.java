package org.mesohub.cli.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.format.FormulaGuard;
import org.mesohub.node.backup.folder.BackupLabel;
import org.mesohub.node.backup.folder.Generation;
import org.mesohub.node.backup.folder.Generations;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The option {@code --list} of {@code backup} and {@code restore}. */
final class GenerationListing {
  @Option(names = "--list", description = "Only list the folder's generations; needs no node.")
  boolean list;

  @Mixin OutputOption output = new OutputOption();

  boolean isRequested() {
    if ((output.given() != null || output.path() != null) && !list) {
      throw CliException.usage((output.given() != null ? "--format" : "-o") + " requires --list");
    }
    return list;
  }

  /** Returns the exit code. */
  int print(Console console, Path folder) {
    var generations =
        new ListOutput(
            output.format(console),
            "generation:number,taken:time,cluster,commit:number,chunks:number,bytes:number,complete:bool");
    int exitCode = ExitCode.OK;
    try {
      for (Generations.Entry entry : Generations.readExisting(folder).all()) {
        if (entry.content() == null) {
          console.message("generation " + entry.number() + " is damaged: " + entry.fault());
          exitCode = ExitCode.USAGE;
        } else {
          add(generations, entry.generation());
        }
      }
    } catch (IOException e) {
      throw CliException.usage(folder + ": cannot be read: " + e);
    }
    output.write(console, generations, FormulaGuard.ON);
    return exitCode;
  }

  private static void add(ListOutput output, Generation generation) {
    BackupLabel label = generation.label();
    output.row(
        Long.toString(generation.number()),
        generation.taken().truncatedTo(ChronoUnit.SECONDS).toString(),
        label.cluster(),
        Long.toString(label.commit()),
        Long.toString(label.chunks()),
        output.isTable() ? Numbers.bytes(label.bytes()) : Long.toString(label.bytes()),
        Boolean.toString(generation.leftOut().isEmpty()));
  }
}
