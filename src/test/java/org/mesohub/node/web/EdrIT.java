package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;
import org.mesohub.SharedData;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.StationFields;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag.Grade;

/**
 * ROOF moves by its records and SHIP by its rows, from (10, 50) to (20, 60). Two networks have a
 * TWIN. MAST has several levels, sensors and intervals, and LOST has no position.
 */
class EdrIT {
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:%d
      networks:
        descriptions:
          - {network: lab, title: Campus stations, institution: Example University, licence: CC-BY-4.0}
      """;
  private static final String ALL = "/edr/collections/insitu-observations";
  private static final String LAB = ALL + "-lab";
  private static final String FIRST = "2024-06-01T12:00:00Z";
  private static final String SECOND = "2024-06-05T12:00:00Z";
  private static final String SOUTH = "/area?coords=POLYGON((9+49,11+49,11+51,9+51,9+49))";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    String yaml = CONFIG.formatted(folder.resolve("data"), FreePorts.some(1).get(0));
    node = new NodeFixture(ConfigFile.parse("test", yaml, folder));
    http = new HttpProbe(node.port());
    put(
        """
        network,station,name,latitude,longitude,wigos
        lab,ROOF,Roof,50,10,0-276-0-ROOF
        lab,MAST,Mast,0,30,
        lab,TWIN,Near,0,0.1,
        lab,RULE,Ruled,0,0.2,
        sea,TWIN,Far,0,0.3,
        """);
    put(
        """
        network,station,time,air_temperature[Cel]
        lab,ROOF,%1$s,1
        lab,ROOF,%2$s,2
        lab,TWIN,%2$s,3
        sea,TWIN,%1$s,4
        lab,LOST,%1$s,5
        lab,RULE,%1$s,6
        lab,RULE,%2$s,7
        """);
    put(
        """
        network,station,time,latitude,longitude,TMPF
        sea,SHIP,%1$s,50,10,50
        sea,SHIP,%2$s,60,20,59
        """);
    put(
        """
        network,station,time,air_temperature[Cel],air_temperature[Cel]@10,air_temperature[Cel]#1,air_temperature[Cel]/3600s,P01I,flow[m/s],present_weather_text
        lab,MAST,%1$s,11,12,13,14,0.0001,1.5,"a ""b""\"
        lab,MAST,%2$s,,22,23,24,0.10,,
        """);
    put("network,station,time,flow[mm]\nlab,MAST,2024-06-07T00:00:00Z,9\n");
    var roof = new Curator(node, "ROOF");
    roof.commit(
        roof.always()
            .setFromUs(Instant.parse("2024-06-03T00:00:00Z").getEpochSecond() * 1_000_000)
            .setDescribe(StationFields.newBuilder().setLatitude("60").setLongitude("20")));
    var rule = new Curator(node, "RULE");
    Instant first = Instant.parse(FIRST);
    rule.flag("temp", first, first.plusSeconds(1), Grade.BAD);
    rule.adjust(
        "temp",
        first.plusSeconds(1),
        first.plusSeconds(999_999),
        ValueAdjustment.newBuilder().setOffset("0.5").setUnit("Cel"));
    rule.commit(rule.always().setRename("RULED"));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void put(String csv) {
    assertThat(node.put(csv.formatted(FIRST, SECOND).getBytes(UTF_8)).getRejected()).isZero();
  }

  private static JsonObject get(String path) {
    return new JsonObject(http.get(path).expect(200).text());
  }

  private static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
  }

  /** Each coverage as its location, x, y and ranges; checks the shapes against the time axis. */
  static List<String> coverages(String json) {
    return objects(new JsonObject(json), "coverages").stream().map(EdrIT::summary).toList();
  }

  private static List<String> read(String path) {
    return coverages(http.get(path).expect(200).text());
  }

  private static String summary(JsonObject coverage) {
    JsonObject axes = coverage.getJsonObject("domain").getJsonObject("axes");
    var text = new StringBuilder(coverage.getString("mesohub:location"));
    for (String axis : axes.containsKey("x") ? List.of("x", "y") : List.<String>of()) {
      text.append(" ").append(axes.getJsonObject(axis).getJsonArray("values").getDouble(0));
    }
    int times = axes.getJsonObject("t").getJsonArray("values").size();
    for (var entry : coverage.getJsonObject("ranges")) {
      var range = (JsonObject) entry.getValue();
      assertThat(range.getJsonArray("shape")).isEqualTo(JsonArray.of(times));
      assertThat(range.getJsonArray("values")).hasSize(times);
      text.append(" ").append(entry.getKey()).append(range.getJsonArray("values").encode());
    }
    return text.toString().replace("air_temperature", "T");
  }

  @Test
  void rowsAreSelectedAndPlacedByThePositionOfTheirTime() {
    assertThat(read(ALL + SOUTH))
        .containsExactly("lab:ROOF 10.0 50.0 T[1.0]", "sea:SHIP 10.0 50.0 T[10.0]");
    assertThat(read(ALL + "/position?coords=POINT(20+60)"))
        .containsExactly("lab:ROOF 20.0 60.0 T[2.0]", "sea:SHIP 20.0 60.0 T[15.0]");
    assertThat(read(ALL + "/locations/0-276-0-ROOF"))
        .containsExactly("lab:ROOF 10.0 50.0 T[1.0]", "lab:ROOF 20.0 60.0 T[2.0]");
    http.get(ALL + SOUTH + "&datetime=2024-06-02T00:00:00Z/..").expect(204);
  }

  @Test
  void locationsAreListedWhereTheyWere() {
    String south = ALL + "/locations?bbox=9,49,11,51";
    assertThat(objects(get(south), "features"))
        .allSatisfy(
            one -> assertThat(one.getJsonObject("geometry").encode()).contains("[10.0,50.0]"))
        .extracting(one -> one.getString("id"))
        .containsExactly("lab:ROOF", "sea:SHIP");
    assertThat(objects(get(south + "&datetime=" + SECOND), "features")).isEmpty();
    assertThat(objects(get(LAB + "/locations?parameter-name=flow"), "features"))
        .extracting(one -> one.getJsonObject("properties").getString("edrqueryendpoint"))
        .containsExactly(http.url(LAB + "/locations/lab%3AMAST"));
  }

  @Test
  void boxesWithHeightsLimitsLevelsAndListsOfTimesSelect() {
    assertThat(objects(get(ALL + "/locations?bbox=9,49,0,11,51,2000"), "features")).hasSize(2);
    var limited = get(ALL + "/locations?bbox=9,49,11,51&limit=1");
    assertThat(objects(limited, "features")).hasSize(1);
    assertThat(limited.getInteger("numberMatched")).isEqualTo(2);
    String mast = LAB + "/locations/MAST?z=";
    assertThat(read(mast + "R2/5/5&datetime=" + FIRST + "," + SECOND))
        .containsExactly("lab:MAST 30.0 0.0 T_10m[12.0,22.0]");
    assertThat(read(mast + "10&datetime=2024-01-01T00:00Z," + SECOND))
        .containsExactly("lab:MAST 30.0 0.0 T_10m[22.0]");
  }

  @Test
  void aStationWithoutAPositionHasOnlyATimeAxis() {
    assertThat(read(LAB + "/locations/LOST")).containsExactly("lab:LOST T[5.0]");
  }

  @Test
  void anIdOfTwoNetworksNeedsItsNetwork() {
    assertThat(http.get(ALL + "/locations/TWIN").expect(400).text()).contains("lab:TWIN, sea:TWIN");
    assertThat(read(ALL + "/locations/sea:TWIN")).containsExactly("sea:TWIN 0.3 0.0 T[4.0]");
    assertThat(read(LAB + "/locations/TWIN")).containsExactly("lab:TWIN 0.1 0.0 T[3.0]");
  }

  @Test
  void levelsSensorsIntervalsAndUnconvertibleUnitsAreParametersOfTheirOwn() {
    String mast = LAB + "/locations/MAST?";
    assertThat(read(mast + "standard_name=air_temperature"))
        .containsExactly(
            "lab:MAST 30.0 0.0 T[11.0,null] T_10m[12.0,22.0] T_1h[14.0,24.0] T_2[13.0,23.0]");
    assertThat(read(mast + "level=5/10")).containsExactly("lab:MAST 30.0 0.0 T_10m[12.0,22.0]");
    assertThat(read(mast + "parameter-name=flow,flow.2"))
        .containsExactly("lab:MAST 30.0 0.0 flow[1.5,null] flow.2[null,9.0]");
    http.get(mast + "parameter-name=air_temperature&datetime=" + SECOND).expect(204);
    http.get(mast + "parameter-name=flow&datetime=2020-01-01T00:00:00Z").expect(204);
  }

  /** QGIS's plugin loads no collection that lacks it. */
  @ParameterizedTest
  @ValueSource(strings = {"/locations/ROOF", SOUTH, "/radius?coords=POINT(10+50)&within=1"})
  void theCollectionHasTheReferencingOfItsDomains(String query) {
    JsonObject collection = get(ALL + query);
    JsonArray referencing = collection.getJsonArray("referencing");
    assertThat(referencing.encode()).contains("[\"x\",\"y\"]", "OGC:CRS84", "Gregorian");
    assertThat(objects(collection, "coverages"))
        .extracting(one -> one.getJsonObject("domain").getJsonArray("referencing"))
        .containsOnly(referencing);
  }

  /** QGIS's plugin would add the first value of a custom dimension to every query. */
  @Test
  void theFiltersOfParametersAreNoDimensions() {
    assertThat(get(LAB).getJsonObject("extent").fieldNames()).containsOnly("spatial", "temporal");
  }

  /** QGIS's plugin drops or misplaces the values of a coverage that has other ranges. */
  @Test
  void everyCoverageHasTheParametersThatTheQueryNames() {
    String url = LAB + "/position?coords=MULTIPOINT((0.1+0),(30+0))&parameter-name=";
    assertThat(read(url + "flow,air_temperature_10m,air_temperature"))
        .containsExactlyInAnyOrder(
            "lab:MAST 30.0 0.0 T[11.0,null] T_10m[12.0,22.0] flow[1.5,null]",
            "lab:TWIN 0.1 0.0 T[3.0] T_10m[null] flow[null]");
    assertThat(read(url + "flow")).containsExactly("lab:MAST 30.0 0.0 flow[1.5]");

    put(
        IntStream.range(0, 9_000)
            .mapToObj(i -> "long,L," + Instant.EPOCH.plusSeconds(60L * i) + ",50\n")
            .collect(Collectors.joining("", "network,station,time,TMPF\n", "")));
    String lacking = ALL + "/locations/long:L?qc=keep&parameter-name=air_temperature,flow";
    assertThat(read(lacking).getFirst()).endsWith(" flow[null" + ",null".repeat(8_999) + "]");
    assertThat(get(lacking).getJsonObject("parameters").fieldNames())
        .containsExactly("air_temperature", "flow");
  }

  @Test
  void aTraceKeepsItsCodeAndIsDeclared() {
    String name = "lwe_thickness_of_precipitation_amount_1h";
    String url = LAB + "/locations/MAST?parameter-name=" + name;
    assertThat(read(url)).containsExactly("lab:MAST 30.0 0.0 " + name + "[1.0E-4,2.54]");
    JsonObject parameter = get(url).getJsonObject("parameters").getJsonObject(name);
    assertThat(parameter.getDouble("mesohub:trace")).isEqualTo(0.0001);
    assertThat(parameter.getJsonObject("metocean:measurementType"))
        .isEqualTo(JsonObject.of("method", "sum", "duration", "PT1H"));
  }

  @Test
  void rulesApplyAlsoUnderAFormerId() {
    String url = LAB + "/locations/RULE?";
    assertThat(read(url + "qc=keep")).containsExactly("lab:RULED 0.2 0.0 T[6.0,7.5]");
    assertThat(read(url)).containsExactly("lab:RULED 0.2 0.0 T[null,7.5]");
    assertThat(read(url + "raw=true")).containsExactly("lab:RULED 0.2 0.0 T[6.0,7.0]");
    JsonObject marked = objects(get(url + "qc=mark"), "coverages").get(0);
    assertThat(marked.getJsonArray("mesohub:failed_checks").encode()).matches("\\[\"air.+\",null]");
    assertThat(marked.getJsonArray("mesohub:adjusted").encode()).matches("\\[null,\"air.+\"]");
  }

  @Test
  void aLimitTakesTheNearestStationsThatHaveValues() {
    String url = ALL + "/radius?coords=POINT(0+0)&qc=keep&datetime=" + FIRST + "&within=";
    assertThat(read(url + "40&limit=1")).containsExactly("lab:RULED 0.2 0.0 T[6.0]");
    assertThat(read(url + "33400&within-units=m")).hasSize(2);
    assertThat(read(url + "33300&within-units=m")).hasSize(1);
  }

  @Test
  void geoJsonHasAFeatureForEachRow() {
    HttpProbe.Reply reply = http.get(ALL + "/locations/SHIP?f=GeoJSON").expect(200);
    assertThat(reply.header("content-type")).isEqualTo("application/geo+json");
    assertThat(objects(new JsonObject(reply.text()), "features"))
        .extracting(one ->
            one.getJsonObject("geometry").getJsonArray("coordinates")
                + one.getJsonObject("properties").getString("datetime")
                + " "
                + one.getJsonObject("properties").getDouble("air_temperature"))
        .containsExactly("[10.0,50.0]" + FIRST + " 10.0", "[20.0,60.0]" + SECOND + " 15.0");
  }

  @Test
  void moreStationsThanOneQueryNamesComeOnceEach() {
    put(
        IntStream.range(0, 8_200)
            .mapToObj(i -> "many,S" + i + ",2020-03-01T00:00:00Z,-45,-100,50\n")
            .collect(Collectors.joining("", "network,station,time,SLAT,SLON,TMPF\n", "")));
    assertThat(read(ALL + "/position?coords=POINT(-100+-45)"))
        .hasSize(8_200)
        .doesNotHaveDuplicates();
  }

  @Test
  void onlyADescribedNetworkHasALicence() {
    JsonObject lab = get(LAB);
    assertThat(lab.getString("title")).isEqualTo("Campus stations");
    assertThat(lab.getJsonObject("provider").getString("name")).isEqualTo("Example University");
    assertThat(objects(lab, "links"))
        .filteredOn(link -> link.getString("rel").equals("license"))
        .extracting(link -> link.getString("href"))
        .containsExactly("https://creativecommons.org/licenses/by/4.0/");
    assertThat(get(ALL).encode() + get(ALL + "-sea").encode()).doesNotContain("licen");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/locations/MAST?parameter-name=air_temp|400|[air_temperature",
        "/locations/MAST?datetime=2024-06-01|400|2024-06-01T12:00:00Z",
        "/locations/MAST?datetime=2024-06-01T12:00:00+02:00|400|%2B",
        "/locations/MAST?datetime=2024-06-02T00:00Z/2024-06-01T00:00Z|400|swap",
        "/locations/MAST?datetiem=x|400|datetime",
        "/locations/MAST?f=xml|400|CoverageJSON, GeoJSON",
        "/locations/MAST?crs=EPSG:3857|400|OGC:CRS84",
        "/area|400|POLYGON((",
        "/radius?coords=POINT(0+0)|400|within=20",
        "/radius?coords=POINT(0+0)&within=1&within-units=ft|400|km, m, mi",
        "/locations/NONE|404|/locations",
        "-none/locations|404|/edr/collections",
        "/cube|404|position, radius and area"
      })
  void aBadRequestSaysWhatWouldWork(String path, int status, String remedy) {
    assertProblem(http.get(ALL + path), status, remedy);
  }

  @Test
  void aPolygonBeyondTheLengthOfAUrlIsRefused() {
    String ring = "0+0,".repeat(4_200) + "0+0";
    assertProblem(http.get(ALL + "/area?coords=POLYGON((" + ring + "))"), 414, "simplify");
  }

  private static void assertProblem(HttpProbe.Reply reply, int status, String remedy) {
    assertThat(reply.expect(status).header("content-type")).isEqualTo("application/problem+json");
    var problem = new JsonObject(reply.text());
    assertThat(problem.getInteger("status")).isEqualTo(status);
    assertThat(problem.getString("detail")).contains(remedy);
  }

  @Test
  @Tag("long")
  void owslibReadsWhatTheCoverageJsonSchemaAccepts() throws IOException {
    String schema = SharedData.file("tables/coveragejson.schema.json").toString();
    assertThat(ClientPrograms.python(folder, "owslib", "read_owslib.py", http.url("/edr"), schema))
        .contains("OWSLib: ");
  }
}
