package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;

/**
 * What a node writes changes nothing in its own store. Unless it has removed values, it gives the
 * same output in an empty node.
 */
class RoundTripIT {
  private static final String RICH =
      """
      {"network":"rt","station":"A","time":"2024-05-01T12:00:00Z","SLAT":40.770,"SLON":-111.85,\
      "SELV":1465.00,"TMPF":35.61,"SKNT":7.0,"PMSL":1013.25,"DRCT":270,"WTHR":3,"RELH":55,\
      "air_temperature_qc[]!text":"X","air_temperature[K]@9":293.15,\
      "air_temperature[Cel]#1/3600s":-0.0,"soil_temperature[Cel]@-0.05#1":12.250,\
      "lwe_thickness_of_precipitation_amount[[in_i]]/3600s":0.0001,"low[V]/3600s":12.1,\
      "cloud_base_altitude[[ft_i]]":2500,"present_weather_text[]!text":"-RA BR",\
      "battery[V]":12.70,"note[]!text":"a, \\"b\\"\\nc\\td\\\\n"}
      {"network":"rt","station":"A","time":"2024-05-01T12:00:00.250001Z","SLAT":40.77,\
      "SLON":-111.85,"air_temperature[Cel]":18.5,"note[]!text":"=1+1","gain[dB]!float32":1.5E-7}
      {"network":"rt","station":"Zürich","time":"2024-05-02T00:00:00Z","SLAT":47.4,"SLON":8.5,\
      "wind_speed[km/h]":10,"RELH":null,"battery[V]":null,"note[]!text":"'=é😀"}
      {"network":"8","station":"=B","time":"2024-05-02T00:00:00Z","SLAT":1,"SLON":2,\
      "present_weather_text[]!text":null,"note[]!text":" a\\r\\nb "}
      {"network":"8","station":"C","time":"2024-05-02T00:00:00Z","SLAT":3,"SLON":4,"note[]!text":"NA"}
      """;

  /** What a reader would alter in other people's tables. */
  private static final String UNUSUAL =
      """
      {"network":"8","station":"D","time":"2024-05-02T00:00:00Z","air_temperature[Cel]":999.9,\
      "air_temperature[Cel]@2":7,"rain[mm]":1.5,"höhe[m]":2,"code[]!text":"12"}
      """;

  /** A row of the default network whose temperature is out of range. */
  private static final String FAILED =
      """
      {"network":"default","station":"A","time":"2024-05-01T12:00:00Z","SLAT":40.77,"SLON":-111.85,\
      "TMPF":170,"RELH":55,"battery[V]":12.7}
      """;

  private static final String NULL_WORD =
      """
      {"network":"8","station":"E","time":"2024-05-02T00:00:00Z","note[]!text":"None"}
      """;

  /** By their rows. Tests share them, because each asserts that its origin is unchanged. */
  private static final Map<String, NodeFixture> origins = new HashMap<>();

  @TempDir static Path originFolders;
  @TempDir Path folder;

  @AfterAll
  static void close() {
    NodeFixture.closeAll(origins.values());
    origins.clear();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"get -f json --qc keep", "get -f ndjson --qc keep", "get -f json --qc mark"})
  void json_keeps_everything(String command) throws IOException {
    roundTrip(RICH + UNUSUAL + NULL_WORD, command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get -f csv --qc keep",
        "get -f csv --qc mark",
        "csv",
        "csvp",
        "tsv",
        "tsvp",
        "nccsv",
        "json"
      })
  void tables_keep_every_value(String format) throws IOException {
    roundTrip(RICH + UNUSUAL + NULL_WORD, format);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get -f json",
        "get -f ndjson",
        "get -f csv",
        "latest -f json",
        "Query",
        "Latest",
        "csv?",
        "json?",
        "nccsv?",
        "geoJson?",
        "nc?",
        "parquet?",
        "xlsx?",
        "csv?station,time,air_temperature,battery",
        "csvp?station,time,air_temperature",
        "tsv?station,time,air_temperature",
        "nccsv?station,time,air_temperature"
      })
  void a_default_download_does_not_replace_the_values_that_it_lacks(String format)
      throws IOException {
    NodeFixture origin = origins.computeIfAbsent(FAILED, RoundTripIT::origin);

    PutResponse again = origin.put(download(origin, format));

    assertThat(again.getUnchanged()).isPositive();
    assertThat(export(origin, "get --raw -f ndjson"))
        .contains("\"TMPF\":170", "\"battery[V]\":12.7")
        .doesNotContain("\"air_temperature[Cel]\":null");
  }

  @Test
  void a_default_batch_does_not_replace_the_values_that_it_lacks() throws IOException {
    NodeFixture origin = origins.computeIfAbsent(FAILED, RoundTripIT::origin);
    List<QueryResponse> read =
        NodeFixture.await(
            origin.call(
                ObservationServiceGrpcClient.Query, List.of(QueryRequest.getDefaultInstance())));
    var header = PutHeader.newBuilder().addAllColumns(read.get(0).getHeader().getColumnsList());
    List<PutRequest> put =
        List.of(
            PutRequest.newBuilder().setHeader(header).build(),
            PutRequest.newBuilder().setBatch(read.get(1).getBatch()).build());

    assertThat(NodeFixture.await(origin.call(ObservationServiceGrpcClient.Put, put)))
        .extracting(PutResponse::getUnchanged)
        .containsExactly(1L);
    assertThat(export(origin, "get --raw -f ndjson")).contains("\"TMPF\":170");
  }

  @Test
  void a_raw_download_has_missing_values_and_a_file_can_store_them() throws IOException {
    try (var node = new NodeFixture(folder)) {
      String key = "A,2024-05-01T12:00:00Z,";
      node.put(FAILED.getBytes(UTF_8));

      node.put(("station,time (UTC),temp (F)\n" + key + "NaN\n").getBytes(UTF_8));
      node.put(("station,time (UTC),relative_humidity (percent)\n" + key + "M\n").getBytes(UTF_8));
      node.put(FAILED.replaceFirst("\"TMPF.*", "\"battery[V]\":null}").getBytes(UTF_8));

      assertThat(
              List.of(
                  export(node, "get --raw -f ndjson"),
                  new String(post(node, "Query", "{\"raw\":true}"), UTF_8)))
          .allSatisfy(raw ->
              assertThat(raw).contains("\"TMPF\":null", "\"RELH\":null", "\"battery[V]\":null"));
    }
  }

  @Test
  void geojson_keeps_rows_with_a_position() throws IOException {
    roundTrip(RICH, "geoJson");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jsonlKVP", "jsonlCSV1"})
  void json_lines_keep_the_variables_of_the_dictionary(String format) throws IOException {
    roundTrip(RICH.replaceAll(",\"(battery|gain|low)[^,}]*", ""), format);
  }

  @Test
  void mesowest_keeps_its_columns() throws IOException {
    roundTrip(
        """
        network,station,time,SLAT,SLON,SELV,TMPF,SKNT,DRCT,GUST,PMSL,ALTI,DWPF,RELH,WTHR,P24I
        8,WBB,2018-03-16T22:50:00Z,40.77,-111.85,1465.00,-0.50,7.00,270.00,-9999.00,1013.25,29.92,-9.00,55.00,3.00,0.01
        """,
        "get -f mesowest");
  }

  @Test
  void history_goes_back_without_its_provenance() throws IOException {
    try (var origin = new NodeFixture(folder.resolve("origin"));
        var copy = new NodeFixture(folder.resolve("copy"))) {
      origin.put(RICH.getBytes(UTF_8));
      origin.put(RICH.replace("35.61", "36.5").replace("12.70", "null").getBytes(UTF_8));

      copy.put(export(origin, "get -f json --history").getBytes(UTF_8));

      assertThat(export(copy, "get -f json --qc keep"))
          .isEqualTo(export(origin, "get -f json --qc keep"));
    }
  }

  @Test
  void output_that_lacks_names_or_units_is_refused_with_the_format_to_use() throws IOException {
    String contractShape =
        "csv0?station,time,network,latitude,longitude,altitude,air_temperature,wind_speed,"
            + "wind_from_direction,wind_speed_of_gust,air_pressure_at_mean_sea_level,"
            + "altimeter_setting,dew_point_temperature,relative_humidity,present_weather,battery";
    try (var node = new NodeFixture(folder)) {
      node.put(RICH.getBytes(UTF_8));
      for (Map.Entry<String, String> refusal :
          List.of(
              Map.entry("csv0", "no heading"),
              Map.entry("tsv0", "no heading"),
              Map.entry(contractShape, "no heading"),
              Map.entry(
                  "csv0?station,time,latitude,longitude,altitude,air_temperature", "no heading"),
              Map.entry("jsonlCSV", ".csvp"),
              Map.entry("jsonlKVP?network,station,time,air_temperature", ".csvp"),
              Map.entry("nccsvMetadata", "request .nccsv"),
              Map.entry("htmlTable", "HTML"),
              Map.entry("get -f table", "--format csv"))) {
        byte[] output = export(node, refusal.getKey()).getBytes(UTF_8);

        assertThatThrownBy(() -> node.put(output), refusal.getKey())
            .hasMessageContaining(refusal.getValue());
      }
    }
  }

  private void roundTrip(String rows, String format) throws IOException {
    NodeFixture origin = origins.computeIfAbsent(rows, RoundTripIT::origin);
    try (var copy = new NodeFixture(folder)) {
      String stored = export(origin, "get -f json --qc keep");
      String output = export(origin, format);

      PutResponse copied = copy.put(output.getBytes(UTF_8));
      PutResponse again = origin.put(output.getBytes(UTF_8));

      assertThat(copied.getFirstRejectsList()).isEmpty();
      assertThat(copied.getWarningsList()).isEmpty();
      assertThat(export(copy, format)).isEqualTo(output);
      assertThat(again.getCorrected()).isZero();
      assertThat(again.getUnchanged()).isEqualTo(count(rows));
      assertThat(export(origin, "get -f json --qc keep")).isEqualTo(stored);
    }
  }

  private static NodeFixture origin(String rows) {
    var node = new NodeFixture(originFolders.resolve("origin" + rows.hashCode()));
    assertThat(node.put(rows.getBytes(UTF_8)).getStored()).isEqualTo(count(rows));
    return node;
  }

  private static long count(String rows) {
    return rows.lines().filter(row -> !row.startsWith("network")).count();
  }

  /** The output of a command, a gRPC method as JSON, or an HTTP table, with the default quality. */
  private static byte[] download(NodeFixture node, String format) throws IOException {
    if (format.contains(" ")) {
      return export(node, format).getBytes(UTF_8);
    }
    if (!format.contains("?")) {
      return post(node, format, "{}");
    }
    try (InputStream in = open(node, "/erddap/tabledap/observations." + format).getInputStream()) {
      return in.readAllBytes();
    }
  }

  private static byte[] post(NodeFixture node, String method, String request) throws IOException {
    URLConnection call = open(node, "/mesohub.v1.ObservationService/" + method);
    call.setRequestProperty("content-type", "application/json");
    call.setDoOutput(true);
    call.getOutputStream().write(request.getBytes(UTF_8));
    try (InputStream in = call.getInputStream()) {
      return in.readAllBytes();
    }
  }

  /** The JDK's HttpClient cannot read trailers. */
  private static URLConnection open(NodeFixture node, String path) throws IOException {
    return URI.create("http://127.0.0.1:" + node.port() + path).toURL().openConnection();
  }

  /** The output of a command, or the HTTP table of a file type. */
  private static String export(NodeFixture node, String format) throws IOException {
    String address = "127.0.0.1:" + node.port();
    if (!format.contains(" ")) {
      return new String(
          download(node, format + (format.contains("?") ? "&.qc=keep" : "?&.qc=keep")), UTF_8);
    }
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", address));
    assertThat(Cli.run(format.split(" "), console)).as("%s: %s", format, err).isZero();
    return out.toString(UTF_8);
  }
}
