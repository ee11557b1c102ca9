package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;

/** Asks the node at a local port by command line and over HTTP. */
record NodeClient(int port) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The output of a command that succeeds. */
  String mesohub(String... command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + port));
    assertThat(Cli.run(command, console)).as("%s: %s", command[0], err).isZero();
    return out.toString(StandardCharsets.UTF_8);
  }

  String get(String path) {
    String escaped = path.replace(">", "%3E").replace("<", "%3C").replace("\"", "%22");
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + escaped)).build();
    try {
      return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The rows of a network's table, without a heading. */
  List<String> table(String network, String query) {
    return get("/erddap/tabledap/network_" + network + ".csv0?" + query).lines().toList();
  }
}
