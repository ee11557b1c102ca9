package org.mesohub.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.cli.option.ConnectionOptions;
import picocli.CommandLine;

class ArgumentsTest {

  @Test
  void no_arguments_mean_serve() {
    assertThat(Arguments.commandFirst(new String[0])).containsExactly("serve");
  }

  @Test
  void global_options_move_behind_the_command() {
    assertThat(order("--node", "a:1", "--timeout=3s", "get", "--limit", "1"))
        .containsExactly("get", "--limit", "1", "--node", "a:1", "--timeout=3s");
    assertThat(order("--ca", "a.pem", "--node", "a:1", "peer", "status"))
        .containsExactly("peer", "status", "--ca", "a.pem", "--node", "a:1");
    assertThat(order("--token", "t", "get", "--", "-x"))
        .containsExactly("get", "--token", "t", "--", "-x");
  }

  @Test
  void every_command_takes_connection_options_in_any_position() {
    CommandLine root = Cli.commandLine("--help", Console.system());
    root.getCommandSpec().parser().collectErrors(true);
    List<CommandLine> clients =
        below(root).filter(one -> one.getCommandSpec().findOption("--node") != null).toList();
    assertThat(clients)
        .extracting(one -> one.getCommandSpec().qualifiedName())
        .contains("mesohub get", "mesohub station show", "mesohub peer status");
    for (CommandLine client : clients) {
      client.getCommandSpec().parser().collectErrors(true); // required arguments are missing
      List<String> words =
          Stream.of(client.getCommandSpec().qualifiedName().split(" ")).skip(1).toList();
      for (var option : new CommandLine(new ConnectionOptions()).getCommandSpec().options()) {
        String name = option.longestName();
        for (int at = 0; at <= words.size(); at++) {
          for (List<String> typed : List.of(List.of(name, "show"), List.of(name + "=show"))) {
            var line = new ArrayList<>(words);
            line.addAll(at, typed);
            root.parseArgs(
                Arguments.commandFirst(line.toArray(String[]::new)).toArray(String[]::new));
            assertThat(client.getParseResult().matchedOptionValue(name, ""))
                .as("%s", line)
                .isEqualTo("show");
            assertThat(root.getParseResult().asCommandLineList())
                .endsWith(client)
                .allMatch(one -> one.getUnmatchedArguments().isEmpty());
          }
        }
      }
    }
  }

  private static Stream<CommandLine> below(CommandLine command) {
    return command.getSubcommands().values().stream()
        .flatMap(one -> Stream.concat(Stream.of(one), below(one)));
  }

  @Test
  void everything_else_stays_as_it_is() {
    assertThat(order("get", "--node", "a:1")).containsExactly("get", "--node", "a:1");
    assertThat(order("--help")).containsExactly("--help");
    assertThat(order("--nodes", "get")).containsExactly("--nodes", "get");
    assertThat(order("--node", "get")).containsExactly("--node", "get");
  }

  private static java.util.List<String> order(String... args) {
    return Arguments.commandFirst(args);
  }
}
