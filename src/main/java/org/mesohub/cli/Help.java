package org.mesohub.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.Resources;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders {@code --help} from a command's annotations and its section of {@code help.txt}. */
final class Help {
  /** Where the text of an option begins. */
  private static final int TEXT_COLUMN = 26;

  /** The commands of the first screen, in the order in which a new user needs them. */
  private static final List<String> COMMON =
      List.of(
          "serve",
          "put",
          "watch",
          "get",
          "latest",
          "stats",
          "report",
          "stations",
          "overview",
          "check",
          "status",
          "backup");

  private Help() {}

  /** All commands by task, and the exit codes. */
  static String allCommands() {
    return section("all").group(2).stripTrailing() + "\n";
  }

  private static String commonCommands() {
    List<String> lines = allCommands().lines().toList();
    return COMMON.stream()
        .flatMap(name -> lines.stream().filter(line -> line.startsWith("  " + name + " ")))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  static String page(CommandLine.Help help) {
    CommandSpec command = help.commandSpec();
    MatchResult section = section(command.qualifiedName());
    List<OptionSpec> main =
        Stream.of(section.group(1).split(" ")).skip(1).map(command::findOption).toList();
    List<OptionSpec> other =
        command.options().stream()
            .filter(o -> !o.hidden() && !main.contains(o))
            .sorted(help.createDefaultOptionSort())
            .toList();
    int width = command.usageMessage().width();
    String description = String.join(" ", command.usageMessage().description());
    return ("Usage: " + help.abbreviatedSynopsis() + wrap(description, 0, width))
        + part("Common commands:\n", command.parent() == null ? commonCommands() : "")
        + part("", section.group(2).stripTrailing() + "\n")
        + part("Commands:\n", command.parent() == null ? "" : help.commandList())
        + part("Arguments:\n", arguments(help, width))
        + part("Main options:\n", options(help, main, width))
        + part(main.isEmpty() ? "Options:\n" : "Other options:\n", options(help, other, width));
  }

  private static String arguments(CommandLine.Help help, int width) {
    var renderer = help.createDefaultParameterRenderer();
    return help.commandSpec().positionalParameters().stream()
        .filter(one -> !one.hidden())
        .map(one ->
            entry(renderer.render(one, help.parameterLabelRenderer(), help.colorScheme()), width))
        .collect(Collectors.joining());
  }

  private static String options(CommandLine.Help help, List<OptionSpec> options, int width) {
    var renderer = help.createDefaultOptionRenderer();
    return options.stream()
        .map(one ->
            entry(renderer.render(one, help.parameterLabelRenderer(), help.colorScheme()), width))
        .collect(Collectors.joining());
  }

  /**
   * Lays out an option or argument. Picocli's own layout would also break lines within words, such
   * as {@code -07:00}.
   *
   * @param rows whose cells are a marker, the short name, a comma, the other names and the text
   */
  private static String entry(Text[][] rows, int width) {
    Text[] cells = rows[0];
    Text names = cells[1].concat(cells[2]).concat(" ").concat(cells[3]);
    int shortLength = cells[1].plainString().length() + cells[2].plainString().length();
    String indent = " ".repeat(Math.max(2, "  -s,".length() - shortLength));
    int end = indent.length() + names.plainString().length();
    String gap =
        end + 2 <= TEXT_COLUMN ? " ".repeat(TEXT_COLUMN - end) : "\n" + " ".repeat(TEXT_COLUMN);
    String text = Stream.of(rows).map(row -> row[4].plainString()).collect(Collectors.joining(" "));
    return indent + names + gap + wrap(text, TEXT_COLUMN, width);
  }

  /** Breaks a text that begins in a column at blanks, and indents its further lines to there. */
  private static String wrap(String text, int column, int width) {
    var lines = new StringBuilder();
    int length = 0;
    for (String word : text.strip().split(" +", -1)) {
      if (length > 0) {
        boolean fits = column + length + 1 + word.length() < width;
        lines.append(fits ? " " : "\n" + " ".repeat(column));
        length = fits ? length + 1 : 0;
      }
      lines.append(word);
      length += word.length();
    }
    return lines + "\n";
  }

  private static String part(String heading, String text) {
    return text.isEmpty() ? "" : "\n" + heading + text;
  }

  /** Matches a command's section: group 1 is a blank before each main option, group 2 the text. */
  private static MatchResult section(String command) {
    String text = Resources.text(Help.class, "help.txt");
    var section = Pattern.compile("(?s)\n\\[" + command + "](.*?)\n(.*?)(\n\\[|$)").matcher(text);
    return section.results().findFirst().orElseThrow();
  }
}
