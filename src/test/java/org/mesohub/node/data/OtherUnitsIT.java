package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.PutResponse;

/** A value that its source doubts is corrected by a file with other units: all answers tell so. */
class OtherUnitsIT {
  private static final String DOUBTED =
      """
      network,station,time,SLAT,SLON,SELV,TMPF,air_temperature_qc[]!text
      default,WBB,2018-03-16T22:50:00Z,40.77,-111.85,1465.00,77.00,X
      """;

  private static final String CORRECTED =
      """
      # STATION: WBB
      # STATION NAME: William Browning Building
      # LATITUDE: 40.77
      # LONGITUDE: -111.85
      # ELEVATION [ft]: 4806
      # STATE: UT
      Station_ID,Date_Time,air_temp_set_1
      ,,Celsius
      WBB,2018-03-16T22:50:00Z,10.0
      """;

  @TempDir Path folder;

  @Test
  void the_correction_is_what_everybody_sees() throws Exception {
    try (var node = new NodeFixture(folder)) {
      node.put(DOUBTED.getBytes(StandardCharsets.UTF_8));
      tells(node, "77.00", 25, false);

      PutResponse corrected = node.put(CORRECTED.getBytes(StandardCharsets.UTF_8));

      assertThat(corrected.getCorrected()).isOne();
      tells(node, "", 10, true);
      assertThat(mesohub(node, "get", "--var", "air_temperature", "--raw", "--as-of", "1"))
          .contains("Z,77.00,");
      assertThat(mesohub(node, "get", "--where", "TMPF > 60")).doesNotContain("WBB");
      assertThat(node.put(CORRECTED.getBytes(StandardCharsets.UTF_8)).getUnchanged()).isOne();
      assertThat(node.compact()).isNotNull();
      tells(node, "", 10, true);

      node.put(DOUBTED.getBytes(StandardCharsets.UTF_8));
      tells(node, "77.00", 25, false);
    }
  }

  @Test
  void an_equal_value_in_another_unit_changes_nothing_and_leaves_the_doubt() throws Exception {
    byte[] fahrenheit = DOUBTED.getBytes(StandardCharsets.UTF_8);
    byte[] celsius = CORRECTED.replace("10.0", "25.0").getBytes(StandardCharsets.UTF_8);
    try (var node = new NodeFixture(folder)) {
      node.put(fahrenheit);
      for (int round = 0; round < 3; round++) {
        assertThat(node.put(celsius).getUnchanged()).as("round %d", round).isOne();
        assertThat(node.put(fahrenheit).getUnchanged()).as("round %d", round).isOne();
      }
      tells(node, "77.00", 25, false);
    }
  }

  @Test
  void single_precision_is_told_and_found_as_the_decimals_it_means() throws Exception {
    String rows =
        """
        network,station,time,air_temperature[K]!float32
        1,WBB,2018-03-16T22:50:00Z,273.15
        """;
    try (var node = new NodeFixture(folder)) {
      node.put(rows.getBytes(StandardCharsets.UTF_8));
      assertThat(contract(node).split(",")[6]).startsWith("32.0");
      assertThat(mesohub(node, "get", "-f", "mesowest")).contains("32.00");
      String table = "/erddap/tabledap/observations.csv0?time,air_temperature&air_temperature";
      for (String condition : List.of("%3E=0", "%3C=0", "=0", "=~%220.0%7C1.0%22")) {
        assertThat(get(node, table + condition))
            .as(condition)
            .isEqualTo("2018-03-16T22:50:00Z,0.0\n");
      }
    }
  }

  /**
   * @param fahrenheit as it is stored; empty when it is in another unit
   * @param celsius the temperature
   * @param isGood whether its source does not doubt it
   */
  private static void tells(NodeFixture node, String fahrenheit, double celsius, boolean isGood)
      throws Exception {
    assertThat(last(mesohub(node, "get", "--units", "metric", "--var", "TMPF", "--raw")))
        .isEqualTo(celsius);
    assertThat(
            last(
                mesohub(
                    node, "latest", "--units", "metric", "--var", "TMPF", "--raw", "-f", "csv")))
        .isEqualTo(celsius);
    double left = last(mesohub(node, "get", "--units", "metric", "--var", "TMPF"));
    assertThat(Double.isNaN(left)).isEqualTo(!isGood);
    assertThat(mesohub(node, "get", "--var", "TMPF", "--qc", "keep").lines().toList().get(1) + ",")
        .startsWith("default,WBB,2018-03-16T22:50:00Z," + fahrenheit + ",");
    String table = "/erddap/tabledap/observations.csv0?time,air_temperature";
    assertThat(Double.isNaN(last(get(node, table)))).isEqualTo(!isGood);
    assertThat(last(get(node, table + "&.qc=keep"))).isEqualTo(celsius);
    assertThat(get(node, "/v2/stations/latest?stid=wbb&vars=air_temp&qc=off"))
        .contains("\"value\":" + celsius + ",");
    JsonObject series =
        new JsonObject(get(node, "/pages/series?station=default/WBB&to=2018-03-17&qc=mark"));
    JsonObject column = series.getJsonArray("columns").getJsonObject(0);
    assertThat(column.getJsonArray("values").getDouble(0)).isEqualTo(celsius);
    assertThat(get(node, "/pages/series?station=default/WBB&to=2018-03-17"))
        .contains(isGood ? "\"impossible\":{}" : "\"air_temperature\":1");
    assertThat(Double.parseDouble(contract(node).split(",")[6])).isEqualTo(celsius * 9 / 5 + 32);
    assertThat(get(node, "/v2/stations/metadata?stid=wbb"))
        .containsPattern("\"ELEVATION\":\"480[0-9]\\.[0-9]\"");
  }

  /** The last cell. */
  private static double last(String csv) {
    String cell = csv.substring(csv.lastIndexOf(',') + 1).strip();
    return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
  }

  /** The row as clients of the 2018 contract get it. */
  private static String contract(NodeFixture node) {
    QueryParams day =
        QueryParams.newBuilder()
            .setFromUtc("2018-03-16 00:00:00")
            .setToUtc("2018-03-17 00:00:00")
            .build();
    Request request =
        Request.newBuilder().setGetRequest(GetRequest.newBuilder().setQueryParams(day)).build();
    return NodeFixture.await(node.call(CommunicationServiceGrpcClient.getHandler, List.of(request)))
        .get(0)
        .getDatFragment()
        .getData()
        .toStringUtf8();
  }

  private static String get(NodeFixture node, String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path));
    return HttpClient.newHttpClient()
        .send(request.build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static String mesohub(NodeFixture node, String... command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(command, console)).as("%s: %s", String.join(" ", command), err).isZero();
    return out.toString();
  }
}
