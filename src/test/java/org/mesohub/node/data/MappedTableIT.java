package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** The mapping that docs/formats/mappings.md shows, up to what clients ask for. */
class MappedTableIT {
  @TempDir Path folder;

  @Test
  void the_example_of_the_docs_fills_the_variables_that_everybody_asks_for() throws Exception {
    String docs = Files.readString(Path.of("docs/formats/mappings.md"));
    int from = docs.indexOf("# the logger on the roof");
    Path mapping =
        Files.writeString(
            folder.resolve("roof.map"),
            docs.substring(from, docs.indexOf("```", from)) + "wind_gust[km/h] = B\u00f6e\n");
    Path table =
        Files.writeString(
            folder.resolve("roof.csv"),
            "Datum;Zeit;Temp (\u00b0C);Wind;B\u00f6e\n16.03.2018;12:00;7,5;18;36\n");
    try (var node = new NodeFixture(folder.resolve("node"))) {
      var err = new ByteArrayOutputStream();
      var console =
          new Console(
              new ByteArrayInputStream(new byte[0]),
              new ByteArrayOutputStream(),
              new PrintStream(err, true),
              false,
              false,
              false,
              Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
      String[] put = {"put", "--mapping", mapping.toString(), table.toString()};
      assertThat(Cli.run(put, console)).as("%s", err).isZero();
      assertThat(err.toString()).isEqualTo("mesohub: " + table + ": read the text as UTF-8\n");

      assertThat(
              get(
                  node,
                  "/erddap/tabledap/observations.csv0?station,time,air_temperature,wind_speed,"
                      + "wind_speed_of_gust&station=%22ROOF%22"))
          .isEqualTo("ROOF,2018-03-16T11:00:00Z,7.5,5.0,10.0\n");
      assertThat(get(node, "/v2/stations/latest?stid=roof&vars=wind_gust"))
          .contains("\"wind_gust_value_1\":{\"value\":10.0,", "\"wind_gust\":\"m/s\"");
    }
  }

  private static String get(NodeFixture node, String path) throws Exception {
    URI url = URI.create("http://127.0.0.1:" + node.port() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
