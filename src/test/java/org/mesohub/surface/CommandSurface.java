package org.mesohub.surface;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Locale;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands with their flags and positional parameters, hidden ones too, and the exit codes. */
final class CommandSurface {
  private final Surface surface = new Surface();

  private CommandSurface() {}

  static Surface read() throws ReflectiveOperationException {
    var reader = new CommandSurface();
    // For a word that is no command, the parser has all commands.
    Method parser = Cli.class.getDeclaredMethod("commandLine", String.class, Console.class);
    parser.setAccessible(true);
    var root = (CommandLine) parser.invoke(null, "--help", Console.system());
    reader.describe(root.getCommandName(), root.getCommandSpec());
    for (Field code : ExitCode.class.getFields()) {
      if (code.getInt(null) == ExitCode.STILL_RUNNING) {
        continue;
      }
      reader.surface.add("exit codes", code.get(null) + " " + code.getName());
    }
    return reader.surface;
  }

  private void describe(String command, CommandSpec spec) {
    surface.add(command);
    for (OptionSpec option : spec.options()) {
      describe(command, option.longestName(), option);
      for (String name : option.names()) {
        if (!name.equals(option.longestName())) {
          surface.add(command, name + " is " + option.longestName());
        }
        // A new alias may become the longest name.
        surface.satisfy(command, name + arity(option));
        for (String other : option.names()) {
          surface.satisfy(command, name + " is " + other);
        }
      }
      if (option.negatable()) {
        surface.add(command, option.longestName() + " negatable");
      }
    }
    spec.positionalParameters()
        .forEach(parameter -> describe(command, "parameter " + parameter.index(), parameter));
    spec.subcommands()
        .forEach((name, line) -> describe(command + " " + name, line.getCommandSpec()));
  }

  private void describe(String command, String name, ArgSpec argument) {
    surface.add(command, name + arity(argument));
    surface.satisfy(command, name + " required");
    if (argument.required() && argument.group() == null) {
      surface.require(command, name + " required");
    }
    for (Class<?> type : argument.auxiliaryTypes()) {
      for (Object value : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
        surface.add(command, name + " = " + value.toString().toLowerCase(Locale.ROOT));
      }
    }
  }

  private static String arity(ArgSpec argument) {
    return " takes "
        + argument.arity()
        + (argument.isMultiValue() ? ", repeatable" : "")
        + (argument.splitRegex().isEmpty() ? "" : ", split at " + argument.splitRegex());
  }
}
