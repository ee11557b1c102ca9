package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;

/** Tables of rows that are not like those of MesoWest. */
class TablesIT {
  private static final String FIRST_DAY =
      """
      network,station,time,TMPF
      1,KSLC,2018-03-16T23:50:00Z,50.00
      """;

  /** Variables that no dictionary knows, on a day of their own. */
  private static final String SECOND_DAY =
      """
      network,station,time,TMPF,BattV_Min[V],peak_wind_time[]!text
      1,KSLC,2018-03-17T00:10:00Z,51.80,12.9,23:51
      """;

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder);
    put(FIRST_DAY);
    put(SECOND_DAY);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static void put(String rows) {
    assertThat(node.put(rows.getBytes(StandardCharsets.UTF_8)).getRejected()).isZero();
  }

  private static HttpResponse<String> get(String path, String... headers) {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String table(String query) {
    HttpResponse<String> response = get("/erddap/tabledap/" + query);
    assertThat(response.statusCode()).as(query + ": " + response.body()).isEqualTo(200);
    return response.body();
  }

  @Test
  void variablesThatOnlyOneDayKnowsDisturbNoOther() {
    // Another test may have added the column of flags.
    assertThat(table("observations.csvp?&station=%22KSLC%22&time%3C2018-03-17"))
        .startsWith("network,station,time (UTC),")
        .containsPattern(
            ",BattV_Min \\(V\\),peak_wind_time(,relative_humidity_qc)?\n1,KSLC,2018-03-16T23:50:00Z,");
    assertThat(table("observations.csvp?time,BattV_Min,peak_wind_time&station=%22KSLC%22"))
        .isEqualTo(
            """
            time (UTC),BattV_Min (V),peak_wind_time
            2018-03-16T23:50:00Z,NaN,
            2018-03-17T00:10:00Z,12.9,23:51
            """);
    assertThat(table("observations.csv0?time&BattV_Min%3E12")).isEqualTo("2018-03-17T00:10:00Z\n");
    assertThat(get("/v2/stations/timeseries?stid=kslc&start=201803160000&end=201803180000").body())
        .contains("\"BattV_Min_set_1\":[null,12.9]", "\"BattV_Min\":\"V\"");
  }

  @Test
  void aVariableOfOtherDaysHasNoValuesAndOneOfNoneIsRefused() {
    String url = "/v2/stations/timeseries?stid=kslc&start=201803160000&end=";
    assertThat(get(url + "201803180000&vars=BattV_Min").body())
        .contains("\"BattV_Min_set_1\":[null,12.9]")
        .doesNotContain("air_temp");
    assertThat(get(url + "201803162359&vars=BattV_Min").body()).contains("\"RESPONSE_CODE\":2");
    HttpResponse<String> refused = get(url + "201803162359&vars=BattV_Mni");
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(refused.body()).contains("vars: no variable 'BattV_Mni'");

    long midnight = Timestamps.parse("2018-03-17");
    QueryRequest firstDay =
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().addNetworks("1").setToUs(midnight))
            .build();
    assertThat(node.rows(firstDay.toBuilder().addVariables("BattV_Min").build()))
        .containsExactly("1/KSLC@" + Timestamps.parse("2018-03-16 23:50") + "{}");
    assertThatThrownBy(() -> node.rows(firstDay.toBuilder().addVariables("BattV_Mni").build()))
        .hasMessageContaining("unknown variable 'BattV_Mni'; the nearest known names are");
  }

  @Test
  void eachRowWithoutAPositionIsWhereAStationListHasItsStation() throws Exception {
    put(
        """
        network,station,time,SLAT,SLON,TMPF
        9,YARD,2018-03-18T00:00:00Z,,,50.00
        9,YARD,2018-03-18T01:00:00Z,40.10,-111.10,50.00
        """);
    put(
        "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n"
            + "9,YARD,41.50,-111.9,1450,,,,Yard,UT,US,,,\n");
    String all = "observations.csv0?time,latitude,longitude&network=%229%22";
    String listed = "2018-03-18T00:00:00Z,41.5,-111.9\n";
    String told = "2018-03-18T01:00:00Z,40.1,-111.1\n";
    NodeFixture.eventually(
        "the list counts",
        () -> {
          String rows = table(all);
          assertThat(rows).isEqualTo(listed + told);
          return rows;
        });
    assertThat(table(all + "&latitude%3E=41")).isEqualTo(listed);
    assertThat(table(all + "&latitude%3C41")).isEqualTo(told);
    assertThat(table("observations.csv0?altitude&network=%229%22"))
        .as("the altitude of a list is that of its place")
        .isEqualTo("1450.0\nNaN\n");
  }

  @Test
  void rowsWithoutAPositionAreWhereAStationListHasTheirStation() throws Exception {
    put(
        """
        network,station,time,TMPF
        7,CELLAR,2018-03-18T00:00:00Z,50.00
        7,ROOF,2018-03-18T00:00:00Z,50.00
        """);
    String all = "observations.csv0?station,latitude,longitude,altitude&network=%227%22";
    assertThat(table(all)).isEqualTo("CELLAR,NaN,NaN,NaN\nROOF,NaN,NaN,NaN\n");
    String tag = get("/erddap/tabledap/" + all).headers().firstValue("etag").orElseThrow();
    HttpResponse<String> features =
        get("/erddap/tabledap/observations.geoJson?station,longitude,latitude&network=%227%22");
    assertThat(features.statusCode()).as(features.body()).isEqualTo(404);
    assertThat(features.body()).contains("Your query produced no matching results.");

    put(
        "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n"
            + "7,ROOF,41.50,-111.9,1450,,,,Roof,UT,US,,,\n");
    String placed =
        NodeFixture.eventually(
            "the list counts",
            () -> {
              String rows = table(all);
              assertThat(rows).isEqualTo("CELLAR,NaN,NaN,NaN\nROOF,41.5,-111.9,1450.0\n");
              return rows;
            });
    assertThat(placed).isNotEmpty();
    assertThat(get("/erddap/tabledap/" + all).headers().firstValue("etag").orElseThrow())
        .isNotEqualTo(tag);
    assertThat(
            table("observations.csv0?station&network=%227%22&latitude%3E=41.5&longitude%3C=-111.9"))
        .isEqualTo("ROOF\n");
    assertThat(table("observations.csv0?station&network=%227%22&altitude%3E1000"))
        .isEqualTo("ROOF\n");
    assertThat(
            get("/erddap/tabledap/observations.csv?station&network=%227%22&latitude%3E41.6")
                .statusCode())
        .isEqualTo(404);
    assertThat(table("observations.geoJson?station,longitude,latitude&network=%227%22"))
        .contains("\"coordinates\": [-111.9,41.5]");
  }

  @Test
  void aStationListChangesTheMapAndThePictureOfAStation() throws Exception {
    put(
        """
        network,station,time,SLAT,SLON,TMPF
        5,HUT,2018-03-18T00:00:00Z,40.10,-111.10,50.00
        """);
    List<String> paths =
        List.of(
            "/pages/field?time=2018-03-18T00:10Z",
            "/plot.png?station=5/HUT&to=2018-03-18T00:10Z",
            "/v2/stations/metadata?stid=hut");
    List<String> before = paths.stream().map(TablesIT::tag).toList();
    assertThat(paths.stream().map(TablesIT::tag)).isEqualTo(before);
    put(
        "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n"
            + "5,HUT,40.10,-111.1,2450,,,,The upper hut,UT,US,,,\n");
    NodeFixture.eventually(
        "the list counts",
        () -> {
          List<String> after = paths.stream().map(TablesIT::tag).toList();
          assertThat(after).doesNotContainAnyElementsOf(before);
          return after;
        });
    assertThat(get(paths.get(0)).body()).contains("The upper hut");
  }

  @Test
  void listsAreSentAgainOnlyWhenTheySayOtherThings() {
    for (String path :
        List.of(
            "/erddap/info/index.csv",
            "/erddap/info/observations/index.json",
            "/erddap/search/index.csv?searchFor=network",
            "/erddap/categorize/standard_name/index.csv",
            "/erddap/tabledap/observations.das",
            "/erddap/tabledap/observations.dds",
            "/erddap/tabledap/observations.nccsvMetadata",
            "/v2/stations/metadata?stid=kslc",
            "/v2/variables")) {
      HttpResponse<String> unchanged = get(path, "if-none-match", tag(path));
      assertThat(unchanged.statusCode()).as(path).isEqualTo(304);
      assertThat(unchanged.body()).as(path).isEmpty();
    }
    String networks = tag("/v2/networks"); // good for a minute
    String list = tag("/erddap/info/index.csv");
    put("network,station,time,TMPF\n10,NEW,2018-03-16T23:50:00Z,50.00\n");
    assertThat(tag("/v2/networks")).isNotEqualTo(networks);
    assertThat(tag("/erddap/info/index.csv")).isNotEqualTo(list);
  }

  private static String tag(String path) {
    return get(path).headers().firstValue("etag").orElseThrow();
  }

  @Test
  void valuesThatFailACheckAreKeptMarkedOrRemovedAsAsked() {
    put(
        """
        network,station,time,TMPF,RELH,relative_humidity_qc[]!text
        8,HOT,2018-03-19T00:00:00Z,999.00,55.00,X
        8,HOT,2018-03-19T01:00:00Z,50.00,56.00,V
        """);
    String query = "observations.csv0?air_temperature,relative_humidity&station=%22HOT%22";
    assertThat(table(query)).isEqualTo("NaN,NaN\n10.0,56.0\n");
    assertThat(table(query + "&.qc=keep")).isEqualTo("537.2222,55.0\n10.0,56.0\n");
    assertThat(table(query + "&.qc=remove")).isEqualTo("NaN,NaN\n10.0,56.0\n");
    assertThat(table(query + "&.qc=mark"))
        .isEqualTo("537.2222,55.0,air_temperature:range relative_humidity:source\n10.0,56.0,\n");
    assertThat(table("observations.csv0?time&failed_checks!=%22%22&.qc=mark&station=%22HOT%22"))
        .startsWith("2018-03-19T00:00:00Z,")
        .hasLineCount(1);
    assertThat(get("/erddap/tabledap/" + query + "&.qc=maybe").body())
        .contains("code=400;", ".qc: 'maybe' is not one of keep, mark and remove");
  }

  @Test
  void valuesAreFoundAsTheyAreShown() {
    put(
        """
        network,station,time,TMPF,SKNT
        6,ROUND,2018-03-20T00:00:00Z,57,10.00
        """);
    String query = "observations.csv0?air_temperature,wind_speed&station=%22ROUND%22";
    String shown = "13.89,5.1444\n";
    assertThat(table(query)).isEqualTo(shown);
    for (String op : List.of("=", "%3C=", "%3E=")) {
      assertThat(table(query + "&air_temperature" + op + "13.89")).as(op).isEqualTo(shown);
      assertThat(table(query + "&wind_speed" + op + "5.1444")).as(op).isEqualTo(shown);
    }
    assertThat(get("/erddap/tabledap/" + query + "&wind_speed%3E5.1444").statusCode())
        .isEqualTo(404);
  }

  @Test
  void thisClusterAloneCanBeAsked() {
    assertThat(table("observations.csv0?station&station=%22KSLC%22&time%3C2018-03-17&.scope=local"))
        .isEqualTo("KSLC\n");
    assertThat(get("/erddap/tabledap/observations.csv0?station&.scope=moon").body())
        .contains("code=400;", "scope: 'moon' is not one of auto, local and all");
  }
}
