package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.HttpProbe;

/** The command line and HTTP with one token; an empty one for none. */
public record Client(int port, String token, List<String> options) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  record Result(int code, String out, String err) {}

  public Client(int port, String token) {
    this(port, token, List.of());
  }

  Result run(String command, String input) {
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--node=127.0.0.1:" + port);
    words.addAll(options);
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            token.isEmpty() ? Map.of() : Map.of("MESOHUB_TOKEN", token));
    return new Result(
        Cli.run(words.toArray(String[]::new), console), out.toString(UTF_8), err.toString(UTF_8));
  }

  public String ok(String command) {
    return ok(command, "");
  }

  public String ok(String command, String input) {
    Result result = run(command, input);
    assertThat(result.code).as("%s: %s", command, result).isZero();
    return result.out;
  }

  /** As {@link #ok}, with the warnings. */
  public String said(String command, String input) {
    Result result = run(command, input);
    assertThat(result.code).as("%s: %s", command, result).isZero();
    return result.out + result.err;
  }

  public String refused(String command, String input) {
    Result result = run(command, input);
    assertThat(result.code).as("%s: %s", command, result).isNotZero();
    return result.err;
  }

  HttpProbe.Reply get(String path) {
    return send(new HttpProbe(port, HTTP).request(path));
  }

  HttpProbe.Reply post(String path, String body) {
    return send(
        new HttpProbe(port, HTTP)
            .request(path, "content-type", body.startsWith("{") ? "application/json" : "text/csv")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpProbe.Reply send(HttpRequest.Builder request) {
    return new HttpProbe(port, HTTP)
        .send(token.isEmpty() ? request : request.header("authorization", "Bearer " + token));
  }
}
