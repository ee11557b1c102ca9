package org.mesohub.manual;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.mesohub.cli.ManualPage;

/** The help of each command, with the options that many share moved to one list. */
final class CommandsPage {
  private static final int SHARED_BY_MIN = 4;

  /** The entry of an option in the help, with its further lines. Group 1 is the long name. */
  private static final Pattern OPTION =
      Pattern.compile("(?m)^  (?:-\\w,|   ) (--[\\w\\[\\]-]*\\w).*\n(?: {26}.*\n)*");

  private CommandsPage() {}

  static String text() {
    Map<String, String> helps = ManualPage.commandHelp();
    Map<String, String> shared = sharedOptions(String.join("", helps.values()));
    return """
    # Commands

    This is what `mesohub help --all` and `mesohub help COMMAND` print. [Options that many commands share](#shared-options) are listed once.
    [The command line](cli.md) explains conventions, conditions and output formats.

    %s
    ## Shared options

    %s
    %s\
    """
        .formatted(
            block(ManualPage.commandList()),
            block(String.join("", shared.values())),
            helps.entrySet().stream()
                .map(help -> section(help.getKey(), help.getValue(), shared))
                .collect(joining("\n")));
  }

  /** By name, the entry of each option that many commands have, and most of them alike. */
  private static Map<String, String> sharedOptions(String helps) {
    List<MatchResult> options = OPTION.matcher(helps).results().toList();
    Map<String, Long> byName = options.stream().collect(groupingBy(o -> o.group(1), counting()));
    Map<String, Long> byText = options.stream().collect(groupingBy(o -> o.group(), counting()));
    Map<String, String> shared = new TreeMap<>();
    for (MatchResult option : options) {
      long alike = byText.get(option.group());
      if (alike >= SHARED_BY_MIN && 2 * alike > byName.get(option.group(1))) {
        shared.put(option.group(1), option.group());
      }
    }
    return shared;
  }

  private static String section(String command, String help, Map<String, String> shared) {
    String own = help;
    List<String> names = new ArrayList<>();
    for (MatchResult option : OPTION.matcher(help).results().toList()) {
      if (shared.containsValue(option.group())) {
        own = own.replace(option.group(), "");
        names.add(option.group(1));
      }
    }
    own = own.replaceAll("\n(Main o|Other o|O)ptions:\n(?! )", ""); // headings without options
    return "## %s\n\n%s%s"
        .formatted(
            command,
            block(own),
            names.isEmpty() ? "" : "\nShared options: " + Markdown.codes(names) + ".\n");
  }

  private static String block(String text) {
    return "```text\n" + text + "```\n";
  }
}
