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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("long")
class HelpTest {
  @Test
  void every_command_is_in_exactly_one_group() {
    String overview = run(0, "help --all");
    List<String> grouped =
        matches("(?m)^[A-Z].*:\n((?:  [a-z]+ +[A-Z].*\n)+)", overview).stream()
            .flatMap(group -> matches("(?m)^  (\\w+)", group).stream())
            .toList();

    assertThat(grouped).containsExactlyInAnyOrderElementsOf(Cli.COMMANDS.keySet());
    assertThat(overview).contains("Exit codes:");
  }

  @Test
  void the_first_screen_has_a_dozen_commands_and_leads_to_the_others() {
    String first = run(0, "help");

    assertThat(first).isEqualTo(help("mesohub")).contains("mesohub help --all", "--version");
    assertThat(matches("(?m)^  ([a-z]+) ", first)).hasSize(12).contains("serve", "put", "get");
    assertThat(first.lines()).hasSizeLessThan(24);
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "station set", "help"})
  void help_with_a_command_is_its_page(String command) {
    assertThat(run(0, "help " + command)).isEqualTo(help("mesohub " + command));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          gte -s JFK            | unknown command 'gte'; did you mean get?
          --node a:1 gte        | unknown command 'gte'; did you mean get?
          help gte              | unknown command 'gte'; did you mean get?
          xyzzy                 | unknown command 'xyzzy'
          station shwo          | unknown command 'shwo'; did you mean show?
          help station shwo     | unknown command 'shwo'; did you mean show?
          get --form=2020       | unknown option '--form'; did you mean --format or --from?
          get --xyzzy           | unknown option '--xyzzy'
          get JFK               | unexpected argument 'JFK'; to select a station, write -s JFK
          stats -v temp JFK     | unexpected argument 'JFK'; to select a station, write -s JFK
          formats JFK           | unexpected argument 'JFK'
          """)
  void an_unknown_word_is_explained(String line, String message) {
    assertThat(run(2, line)).startsWith("mesohub: " + message + "\n");
  }

  /** Both output streams. */
  private static String run(int exitCode, String line) {
    var out = new ByteArrayOutputStream();
    String[] args = Arguments.commandFirst(line.split(" ")).toArray(String[]::new);
    assertThat(Cli.commandLine(args[0], console(out)).execute(args))
        .as("%s", out)
        .isEqualTo(exitCode);
    return out.toString(UTF_8);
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "get | --units | source",
        "check | --units | dictionary",
        "indices | --units | metric",
        "report | --units | metric",
        "stats | --zone | station",
        "indices | --zone | station",
        "workbook | --zone | station",
        "get | --qc | remove, or keep with --raw, --history or --format mesowest",
        "stats | --qc | remove, or keep with --raw",
        "get | --var | all",
        "export | --format | parquet",
      })
  void a_shared_option_states_the_default_of_its_command(
      String command, String option, String value) {
    assertThat(matches("\\(default: (.*?)\\)", entry(command, option))).containsExactly(value);
  }

  @Test
  void a_shared_option_lists_only_the_values_of_its_command() {
    assertThat(entry("stats", "--var")).contains("(required)").doesNotContain("default");
    assertThat(entry("stats", "--qc")).doesNotContain("mark");
    assertThat(entry("stats", "--format")).contains("xlsx").doesNotContain("wis2box");
    assertThat(entry("indices", "--units")).doesNotContain("source");
    assertThat(entry("put", "--zone")).doesNotContain("solar");
  }

  @Test
  void lines_break_only_at_blanks() {
    for (int width = 55; width <= 100; width++) {
      String page =
          parser("stats")
              .getSubcommands()
              .get("stats")
              .setUsageHelpAutoWidth(false)
              .setUsageHelpWidth(width)
              .getUsageMessage();

      assertThat(page).contains(" -07:00", " ID.max,", " metric,air_temperature=degF,SKNT=km/h");
    }
  }

  /** The help of one option, on one line. */
  private static String entry(String command, String option) {
    String regex = "(?m)^ {2}(?:-\\w, | {4})" + option + "=(.*(?:\\n {8,}.*)*)";
    return matches(regex, help("mesohub " + command)).get(0).replaceAll("\\s+", " ");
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
