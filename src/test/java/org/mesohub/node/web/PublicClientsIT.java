package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;

/** What a node writes, read by DuckDB, erddapy and public clients out of the npm registry. */
@Tag("long")
class PublicClientsIT {
  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("data"));
    var rows = new StringBuilder("network,station,time,SLAT,SLON,SELV,TMPF\n");
    for (int i = 0; i < 20_000; i++) {
      rows.append(
          "%d,S%d,2018-03-%02dT%02d:%02d:00Z,40.%d,-111.5,1288.00,%s\n"
              .formatted(
                  1 + i % 3,
                  i % 70,
                  1 + i / 1_440,
                  i / 60 % 24,
                  i % 60,
                  i % 70,
                  i % 11 == 0 ? "" : (i % 997) / 10.0));
    }
    assertThat(node.put(rows.toString().getBytes(UTF_8)).getStored()).isEqualTo(20_000);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @Test
  void arrowParquetNetcdfAndGeojsonReadersSeeTheRowsOfTheCsv() throws Exception {
    String query =
        URLEncoder.encode(
            "network,station,time,latitude,longitude,altitude,air_temperature"
                + "&orderBy(\"network,station,time\")",
            UTF_8);
    String output = runJavaScript("check.mjs", base(node), query);
    assertThat(output)
        .contains(
            "apache-arrow: 20000 rows", "hyparquet: 20000 rows", "netcdfjs:", "check-geojson:");
  }

  @Test
  void erddapyPandasAndXarraySeeTheSameRows() throws Exception {
    assertThat(ClientPrograms.python(folder, "erddapy", "check.py", base(node)))
        .contains("pandas: ", "xarray: ");
  }

  @Test
  void gRpcWebOfConnectAndGoogleSeesTheRowsAndWhatIsWrong() throws Exception {
    Path descriptors = folder.resolve("protos");
    Files.write(
        descriptors,
        FileDescriptorSet.newBuilder()
            .addFile(QueryRequest.getDescriptor().getFile().toProto())
            .build()
            .toByteArray());
    assertThat(runJavaScript("grpcweb.mjs", base(node), descriptors.toString()))
        .contains("connect: 96 rows", "TMPX", "grpc-web: ");
  }

  /** The client comes back by itself, with the id that it heard last. */
  @Test
  @Timeout(120)
  void anEventSourceWhoseConnectionBreaksHearsEachRowOnce() throws Exception {
    try (var own = new NodeFixture(folder.resolve("events"))) {
      own.put("network,station,time\n1,KSLC,2018-03-16T22:00:00Z\n".getBytes(UTF_8));
      Process listener =
          new ProcessBuilder(
                  ClientPrograms.javaScript(
                      folder, "events.mjs", base(own) + "/events?station,time&.since=0"))
              .redirectErrorStream(true)
              .start();
      try (BufferedReader heard = listener.inputReader(UTF_8)) {
        assertThat(heard.readLine()).contains("KSLC");
        assertThat(heard.readLine()).startsWith("commit ");
        own.put("network,station,time\n1,KPVU,2018-03-16T22:00:00Z\n".getBytes(UTF_8));
        assertThat(heard.readLine()).contains("KPVU");
        assertThat(heard.readLine()).startsWith("commit ");
      } finally {
        listener.destroyForcibly();
      }
    }
  }

  @Test
  void duckdbReadsTheSameFromParquetAsFromCsv() throws Exception {
    try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duckdb.createStatement()) {
      statement.execute("SET autoinstall_known_extensions = false"); // it would download them
      String table = "http://127.0.0.1:" + node.port() + "/erddap/tabledap/observations.";
      var files = new ArrayList<Path>();
      for (String type : List.of("parquet", "csvp")) {
        Path file = folder.resolve("rows." + type);
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(table + type)).build(),
                HttpResponse.BodyHandlers.ofFile(file));
        files.add(file);
      }
      String sums =
          "SELECT count(*), count(DISTINCT station), count(%1$s), sum(%1$s), min(%2$s), max(%2$s)"
              + " FROM %3$s";
      String parquet =
          row(
              statement,
              sums.formatted(
                  "air_temperature", "epoch(time)", "read_parquet('" + files.get(0) + "')"));
      String csv =
          row(
              statement,
              sums.formatted(
                  "nullif(\"air_temperature (degree_C)\", 'NaN'::DOUBLE)",
                  "epoch(\"time (UTC)\")",
                  "read_csv('" + files.get(1) + "')"));
      assertThat(parquet).isEqualTo(csv).startsWith("20000 70 18181 ");
    }
  }

  private static String row(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      var text = new StringBuilder();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        double number = rows.getDouble(i);
        text.append(
            number == Math.rint(number) ? "%.0f ".formatted(number) : "%.6f ".formatted(number));
      }
      return text.toString();
    }
  }

  private static String base(NodeFixture node) {
    return "http://127.0.0.1:" + node.port();
  }

  private static String runJavaScript(String script, String... arguments) throws IOException {
    return ClientPrograms.run(folder, ClientPrograms.javaScript(folder, script, arguments));
  }
}
