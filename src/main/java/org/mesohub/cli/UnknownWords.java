package org.mesohub.cli;

import java.util.Collection;
import java.util.List;
import org.mesohub.storage.scan.Suggestions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Explains a word of the command line that the parser could not match. */
final class UnknownWords {
  private UnknownWords() {}

  /**
   * @param command the one among whose arguments the word is
   */
  static String explain(CommandSpec command, String word) {
    if (word.matches("--?\\p{Alpha}.*")) {
      return option(command, word.replaceFirst("=.*", ""));
    }
    if (!command.subcommands().isEmpty()) {
      return command(command, word);
    }
    OptionSpec station = command.findOption("--station");
    return "unexpected argument '%s'".formatted(word)
        + (station == null || !command.positionalParameters().isEmpty()
            ? ""
            : "; to select a station, write %s %s".formatted(station.shortestName(), word));
  }

  /** For a word that is none of the commands below another. */
  static String command(CommandSpec parent, String word) {
    // The parser may have been built with one command only.
    Collection<String> known =
        parent.parent() == null ? Cli.COMMANDS.keySet() : parent.subcommands().keySet();
    return "unknown command '%s'%s".formatted(word, offer("", Suggestions.similar(word, known)));
  }

  /** Names are compared without their dashes, so that {@code -station} finds {@code --station}. */
  private static String option(CommandSpec command, String typed) {
    List<String> known =
        command.options().stream()
            .filter(option -> !option.hidden())
            .flatMap(option -> List.of(option.names()).stream())
            .filter(name -> name.startsWith("--"))
            .map(name -> name.substring(2))
            .toList();
    List<String> similar = Suggestions.similar(typed.replaceFirst("--?", ""), known);
    return "unknown option '%s'%s".formatted(typed, offer("--", similar));
  }

  private static String offer(String prefix, List<String> names) {
    return names.isEmpty()
        ? ""
        : "; did you mean " + prefix + String.join(" or " + prefix, names) + "?";
  }
}
