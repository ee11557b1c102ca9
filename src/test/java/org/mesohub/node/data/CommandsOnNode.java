package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** One node with tokens for all tests of a class, and its command line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CommandsOnNode {
  Path folder;
  NodeFixture node;
  String ops = "";

  record Run(int code, String out, String err) {}

  @BeforeAll
  void start(@TempDir Path temporary) {
    folder = temporary;
    node = new NodeFixture(folder.resolve("data"));
    ops = ok("token create ops --rights read,put,delete,curate,admin", "").out.strip();
  }

  @AfterAll
  void stop() {
    node.close();
  }

  /** In the command, ~ is a blank within an argument. */
  Run run(String token, String command, String input, boolean terminal) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            out,
            new PrintStream(err, true, UTF_8),
            terminal,
            terminal,
            terminal,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port(), "MESOHUB_TOKEN", token));
    int code =
        Cli.run(
            Stream.of(command.split(" "))
                .map(word -> word.replace("~", " "))
                .toArray(String[]::new),
            console);
    return new Run(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  Run ok(String command, String input) {
    Run run = run(ops, command, input, false);
    assertThat(run.code).as(run.err).isZero();
    return run;
  }

  String ok(String command) {
    return ok(command, "").out;
  }

  Run put(String network, String options, String table) {
    return ok("put - --network %s --station X %s".formatted(network, options).strip(), table);
  }

  /** Each stored value as TIME LABEL=VALUE. */
  List<String> values(String selection) {
    List<String> lines = ok("get --from 2000 --to 2100 " + selection).lines().toList();
    String[] labels = lines.get(0).split(",", -1);
    List<String> values = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] cells = line.split(",", -1);
      IntStream.range(3, cells.length)
          .filter(i -> !cells[i].isEmpty() && !cells[i].equals("-9999.00"))
          .forEach(i -> values.add(cells[2].substring(0, 16) + " " + labels[i] + "=" + cells[i]));
    }
    return values;
  }

  String commitOf(String report) {
    return report.replaceFirst("(?s).*commit (\\d+).*", "$1");
  }

  void post(String path, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path))
            .header("Authorization", "Bearer " + ops)
            .POST(HttpRequest.BodyPublishers.ofString(body));
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
  }
}
