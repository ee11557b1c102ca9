package org.mesohub.cli;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Resources;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders {@code --help} from a command's annotations and its section of {@code help.txt}. */
final class Help {
  private Help() {}

  static String page(CommandLine.Help help) {
    CommandSpec command = help.commandSpec();
    MatchResult section = section(command.qualifiedName());
    List<OptionSpec> main =
        Stream.of(section.group(1).split(" ")).skip(1).map(command::findOption).toList();
    List<OptionSpec> other =
        command.options().stream().filter(o -> !o.hidden() && !main.contains(o)).toList();
    return ("Usage: " + help.abbreviatedSynopsis() + help.description())
        + part("", section.group(2).stripTrailing() + "\n")
        + part("Commands:\n", command.parent() == null ? "" : help.commandList())
        + part("Arguments:\n", help.parameterList())
        + part(
            "Main options:\n",
            help.optionListExcludingGroups(
                main, help.createDefaultLayout(), null, help.parameterLabelRenderer()))
        + part(
            main.isEmpty() ? "Options:\n" : "Other options:\n",
            help.optionListExcludingGroups(other));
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
