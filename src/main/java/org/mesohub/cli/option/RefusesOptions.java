package org.mesohub.cli.option;

import java.util.Map;
import org.mesohub.cli.terminal.CliException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** A command to which some options of its mixins cannot apply. */
public interface RefusesOptions {
  /** The reason for each such option, by its long name. */
  Map<String, String> refusedOptions();

  /** Hides those options from the help, and makes the parser refuse them with their reasons. */
  default void refuseIn(CommandSpec command) {
    refusedOptions()
        .forEach((name, reason) -> {
          OptionSpec shared = command.findOption(name);
          command.remove(shared);
          command.addOption(
              shared.toBuilder()
                  .hidden(true)
                  .defaultValue(null) // a default would pass through the preprocessor too
                  .preprocessor((args, spec, option, info) -> {
                    throw new ParameterException(
                        spec.commandLine(), name + " does not apply: " + reason);
                  })
                  .build());
        });
  }

  /** Refuses options that do not apply to one mode of a command, after parsing. */
  static void refuseGiven(CommandSpec command, String reason, String... names) {
    for (String name : names) {
      if (command.commandLine().getParseResult().hasMatchedOption(name)) {
        throw CliException.usage(name + " does not apply: " + reason);
      }
    }
  }
}
