package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;

/** What tables state about themselves: media types, coverage, sources, and {@code allDatasets}. */
class TableMetadataIT {
  private static final String HEAD =
      "network,station,time,SLAT,SLON,TMPF,cloud_base_altitude[[ft_i]],raw_report[]!text\n";

  /** Each is put on its own, as source0 to source4. */
  private static final List<String> ROWS =
      List.of(
          "1,KSLC,2018-03-16T22:50:00Z,40,-111,50,1000,Łódź\n",
          "1,KSLC,2018-03-16T23:05:00Z,40,-111,41,,\n",
          "1,KSLC,2018-03-17T01:00:00Z,41,-112,32,,\n",
          "2,KSLC,2018-03-15T00:00:00Z,30,-100,14,,\n",
          "2,WBB,2018-03-15T00:00:00Z,,,23,,\n");

  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Recording RERDDAP = new Recording("rerddap", "read_rerddap.R");

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("node"));
    for (int i = 0; i < ROWS.size(); i++) {
      NodeFixture.await(
          node.call(
              ObservationServiceGrpcClient.Put,
              List.of(
                  PutRequest.newBuilder()
                      .setHeader(PutHeader.newBuilder().setSource("source" + i))
                      .build(),
                  PutRequest.newBuilder()
                      .setData(ByteString.copyFromUtf8(HEAD + ROWS.get(i)))
                      .build())));
    }
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String base() {
    return "http://127.0.0.1:" + node.port();
  }

  private static HttpResponse<String> get(String table) throws Exception {
    var url =
        new URI(base() + "/erddap/tabledap/" + table.replace("\"", "%22").replace(">", "%3E"));
    var response =
        CLIENT.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response;
  }

  @ParameterizedTest
  @CsvSource({
    "json geoJson, application/json;charset=UTF-8",
    "csv csvp csv0 nccsv nccsvMetadata, text/csv;charset=UTF-8",
    "tsv tsvp tsv0, text/tab-separated-values;charset=UTF-8",
    "jsonlCSV jsonlCSV1 jsonlKVP, application/x-jsonlines;charset=UTF-8",
    "das dds, text/plain;charset=UTF-8",
    "htmlTable, text/html;charset=UTF-8",
    "nc ncCF, application/x-netcdf",
    "parquet parquetWMeta, application/parquet;charset=UTF-8"
  })
  void media_types(String types, String expected) throws Exception {
    for (String type : types.split(" ", -1)) {
      assertThat(get("observations." + type).headers().firstValue("content-type"))
          .hasValue(expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          htmlTable?station,time | 01234
          htmlTable?station,time&station=~"W.*" | 4
          htmlTable?station,time&orderByLimit("1") | 3
          nc?air_temperature&orderByMinMax("air_temperature") | 03
          htmlTable?time&network="1"&orderByClosest("time,1hour") | 12
          htmlTable?network,air_temperature&orderByMean("network") | 01234
          htmlTable?network,air_temperature&orderByMean("network")&orderByMax("air_temperature") | 012
          htmlTable?network,air_temperature&orderByMax("network,air_temperature")&orderByMean("") | 04
          htmlTable?latitude&network="1"&distinct()&orderByLimit("1") | 01
          htmlTable?network,station,time&orderByMax("network,station,time")&orderByLimit("1") | 2
          geoJson?longitude,latitude,time&orderBy("time") | 0123
          """)
  void only_returned_rows_are_credited(String query, String sources) throws Exception {
    assertThat(
            Pattern.compile("source(\\d)")
                .matcher(get("observations." + query).body())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining()))
        .isEqualTo(sources);
  }

  @Test
  void closest_takes_its_interval_after_a_comma() throws Exception {
    assertThat(get("network_1.csv0?station,time&orderByClosest(\"station,time,1hour\")").body())
        .isEqualTo("KSLC,2018-03-16T23:05:00Z\nKSLC,2018-03-17T01:00:00Z\n");
  }

  @Test
  void all_datasets_is_a_table() throws Exception {
    assertThat(get("allDatasets.csv0?datasetID,minTime,maxLatitude").body())
        .isEqualTo(
            """
            allDatasets,,NaN
            observations,2018-03-15T00:00:00Z,41.0
            network_1,2018-03-16T22:50:00Z,41.0
            network_2,2018-03-15T00:00:00Z,30.0
            """);
    assertThat(get("allDatasets.csv0?datasetID&maxTime>2018-03-16&orderBy(\"datasetID\")").body())
        .isEqualTo("network_1\nobservations\n");
  }

  @Test
  void files_do_not_claim_the_coverage_of_the_dataset() throws Exception {
    assertThat(get("observations.parquetWMeta?&network=\"2\"").body())
        .contains("time_coverage_end", "2018-03-15T00")
        .doesNotContain("2018-03-17");
    assertThat(get("observations.nccsv?&network=\"2\"").body()).doesNotContain("2018-03-17");
  }

  @Test
  void the_cloud_base_has_both_names() throws Exception {
    assertThat(
            get("observations.csv0?cloud_base_altitude,cloud_base_height&cloud_base_height>300")
                .body())
        .isEqualTo("304.8,304.8\n");
  }

  @Test
  @Tag("long")
  void xarray_sees_text_and_the_coverage_of_the_file() throws Exception {
    assertThat(ClientPrograms.python(folder, "xarray", "read_netcdf.py", base()))
        .contains("xarray: ok");
  }

  @Test
  @Tag("long")
  void the_recorded_requests_of_rerddap_get_what_was_put() throws Exception {
    var rerddap = new RerddapReplay(RERDDAP.replay(node.port()));
    String[] all = {"allDatasets", "observations", "network_1", "network_2"};
    assertThat(rerddap.version()).isEqualTo("ERDDAP_version=2.25");
    assertThat(rerddap.datasets()).containsExactlyInAnyOrder(all);
    assertThat(rerddap.info("allDatasets")).contains("variable datasetID  String ");
    assertThat(rerddap.csv("allDatasets.csv", "datasetID")).containsExactlyInAnyOrder(all);
    // An empty griddap cell marks a table.
    assertThat(rerddap.json("searchFor=weather", "Dataset ID", "Title", "griddap"))
        .containsExactlyInAnyOrder(
            "observations Surface weather observations of all networks ",
            "network_1 Surface weather observations of network 1 ",
            "network_2 Surface weather observations of network 2 ");
    assertThat(rerddap.json("advanced.json", "Dataset ID", "Title"))
        .contains("observations Surface weather observations of all networks");
    assertThat(rerddap.info("observations"))
        .contains(
            "variable air_temperature  double ", "attribute air_temperature units String degree_C");

    String[] fields = {"network", "station", "time", "air_temperature"};
    String[] rows = {
      "1 KSLC 2018-03-16T22:50:00Z 10.0",
      "1 KSLC 2018-03-16T23:05:00Z 5.0",
      "1 KSLC 2018-03-17T01:00:00Z 0.0",
      "2 KSLC 2018-03-15T00:00:00Z -10.0",
      "2 WBB 2018-03-15T00:00:00Z -5.0"
    };
    assertThat(rerddap.csv("observations.csv ", fields)).containsExactlyInAnyOrder(rows);
    assertThat(rerddap.csv("observations.csv?", fields)).containsExactlyInAnyOrder(rows);
    assertThat(rerddap.version()).isEqualTo("ERDDAP_version=2.25"); // the minimum for Parquet
    assertThat(rerddap.parquet(folder.resolve("rows.parquet"))).containsExactlyInAnyOrder(rows);
    assertThat(rerddap.csv("orderByMax", fields)).containsExactly(rows[2], rows[3]);
    assertThat(rerddap.csv("orderByClosest", fields)).containsExactly(rows[3], rows[1], rows[2]);
    rerddap.replay().assertFinished();
  }

  @Test
  @Tag("long")
  void rerddap_reads_what_was_put() throws Exception {
    String rscript = System.getenv("MESOHUB_RSCRIPT");
    assumeTrue(rscript != null, "no R that has rerddap: name its Rscript in MESOHUB_RSCRIPT");
    Path rows = Files.writeString(folder.resolve("rows.csv"), HEAD + String.join("", ROWS));
    String script = ClientPrograms.SCRIPTS.resolve(RERDDAP.script()).toString();
    assertThat(
            RERDDAP.live(
                node.port(),
                base -> ClientPrograms.run(folder, rscript, script, base, rows.toString())))
        .contains("rerddap: 5 rows");
  }
}
