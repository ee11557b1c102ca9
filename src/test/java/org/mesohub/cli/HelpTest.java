package org.mesohub.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("long")
class HelpTest {
  @Test
  void every_command_is_in_exactly_one_group() {
    String overview = help("mesohub");
    List<String> grouped =
        matches("(?m)^[A-Z].*:\n((?:  [a-z]+ +[A-Z].*\n)+)", overview).stream()
            .flatMap(group -> matches("(?m)^  (\\w+)", group).stream())
            .toList();

    assertThat(grouped).containsExactlyInAnyOrderElementsOf(Cli.COMMANDS.keySet());
    assertThat(overview).contains("Exit codes:", "--version");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_command_has_examples_that_parse(String command) {
    List<String> examples = matches("(?m)^  (mesohub .*)", help(command));

    assertThat(examples).isNotEmpty().allMatch(example -> example.startsWith(command));
    for (String example : examples) {
      String[] args =
          matches("('[^']*'|\\S+)", example).stream()
              .skip(1)
              .map(word -> word.replace("'", ""))
              .toArray(String[]::new);
      List<CommandLine> path = parser(args[0]).parseArgs(args).asCommandLineList();
      assertThat(path.get(path.size() - 1).getSubcommands()).as(example).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_option_and_subcommand_is_listed_once(String command) {
    String[] words = command.split(" ");
    CommandLine line = parser(words[1]);
    for (int i = 1; i < words.length; i++) {
      line = line.getSubcommands().get(words[i]);
    }
    CommandSpec spec = line.getCommandSpec();
    String help = help(command);

    assertThat(options(help))
        .containsExactlyInAnyOrderElementsOf(
            spec.options().stream().filter(o -> !o.hidden()).map(OptionSpec::longestName).toList());
    spec.subcommands().keySet().forEach(name -> assertThat(help).contains("\n  " + name + " "));
    spec.positionalParameters()
        .forEach(p -> assertThat(help).containsPattern("\n +\\[?" + Pattern.quote(p.paramLabel())));
  }

  @Test
  void examples_and_main_options_come_first() {
    String help = help("mesohub get");

    assertThat(help).containsSubsequence("Examples:", "Main options:", "Other options:", "--as-of");
    assertThat(options(help)).startsWith("--station", "--network", "--from", "--to", "--var");
  }

  static Stream<String> commands() {
    return below(parser(""));
  }

  private static Stream<String> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(c -> Stream.concat(Stream.of(c.getCommandSpec().qualifiedName()), below(c)));
  }

  private static List<String> options(String help) {
    return matches("(?m)^  (?:-\\w, | {4})(?:--[\\w-]+, )*(--[\\w-]+)", help);
  }

  private static String help(String command) {
    var args = new ArrayList<>(List.of((command + " --help").split(" ")));
    args.remove(0);
    var out = new ByteArrayOutputStream();
    int code = Cli.commandLine(args.get(0), console(out)).execute(args.toArray(String[]::new));
    assertThat(code).as(command).isZero();
    return out.toString(UTF_8);
  }

  private static CommandLine parser(String command) {
    return Cli.commandLine(command, console(OutputStream.nullOutputStream()));
  }

  private static Console console(OutputStream out) {
    return new Console(
        InputStream.nullInputStream(), out, new PrintStream(out), false, false, false, Map.of());
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
