package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.Column;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;

/** The preview of an upload, and the mappings by which a form corrects it. */
class PutPreviewIT {
  private static final String DETECTED = "mapping=columns : detected\n";
  private static final String ROOF =
      """
      Date,Temp,Wind,RH (%),Remark
      01/02/2024 10:00,41.5,5,80,ok
      01/02/2024 11:00,-999,7,78,cleaned
      """;

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
  }

  @AfterAll
  static void stop() {
    try (NodeFixture stopped = node) {
      assertThat(stopped.count(QueryRequest.newBuilder())).as("rows stored").isZero();
    }
  }

  @Test
  void anUnclearTableGivesAllItsQuestionsAndColumns() throws Exception {
    Preview preview = preview(ROOF);

    assertThat(preview.getRefusal()).contains("--station");
    assertThat(options(preview))
        .containsExactly("station", "time-format", "zone", "mapping", "mapping");
    assertThat(preview.getQuestionsList()).noneMatch(one -> one.getReason().contains("--"));
    assertThat(preview.getQuestions(1).getChoicesList())
        .extracting(choice -> choice.getValue() + " " + choice.getLabel())
        .containsExactly("d/M/yyyy day/month/year", "M/d/yyyy month/day/year");
    assertThat(uses(preview))
        .containsExactly(
            "time", "air_temperature[?]", "wind_speed[?]", "relative_humidity[%]", "Remark[]");
    assertThat(preview.getTables(0).getColumns(1).getExamplesList())
        .containsExactly("41.5", "-999");
  }

  @Test
  void answersAndCorrectionsLeaveTheDetectedMissingCodes() throws Exception {
    String answers = "air_temperature[degF] = Temp\nwind_speed_of_gust[kt] = Wind\nignore : Remark";

    assertThat(
            rows(
                preview(
                    ROOF, "station=R", "zone=+01:00", "time-format=d/M/yyyy", DETECTED + answers)))
        .containsExactly(
            "default/R 2024-02-01T09:00:00Z air_temperature[[degF]]=41.5 wind_speed_of_gust[[kn_i]]=5 relative_humidity[%]=80",
            "default/R 2024-02-01T10:00:00Z wind_speed_of_gust[[kn_i]]=7 relative_humidity[%]=78");
  }

  @Test
  void answeringOneUnitLeavesTheOtherOpen() throws Exception {
    String file = "station,time,Temp,Wind,Rain (mm)\nA,2024-02-01T10:00Z,4,5,0\n";

    Preview preview = preview(file, DETECTED + "air_temperature[Cel] = Temp");

    assertThat(options(preview)).containsExactly("mapping");
    assertThat(uses(preview)).contains("air_temperature[Cel]", "wind_speed[?]");
  }

  @Test
  void aCorrectionKeepsTheTimeAndIntervalOfDailyRows() throws Exception {
    String file = "station,date,Rain (mm),Depth (cm)\nA,2023-07-13,1,4\nA,2023-07-14,2,5\n";
    Preview detected = preview(file, "zone=Europe/Berlin");

    Preview corrected =
        preview(file, "zone=Europe/Berlin", DETECTED + "time = date\nlevel[cm] = Depth (cm)");

    assertThat(corrected.getRowsList()).isEqualTo(detected.getRowsList()).hasSize(2);
    assertThat(corrected.getColumns(1).getVariable()).isEqualTo("level");
    assertThat(corrected.getColumns(1).getIntervalS()).isEqualTo(86_400);
  }

  @Test
  void aTargetHasNoPeriodUntilTheTimesAreKnown() throws Exception {
    String file = "station,date,Rain\nA,2023-01-31,40\nA,2023-02-28,30\nA,2023-03-31,20\n";

    assertThat(preview(file).getTables(0).getColumns(2).getTarget().getIntervalS()).isZero();
    assertThat(preview(file, "zone=UTC").getTables(0).getColumns(2).getTarget().getIntervalS())
        .isEqualTo(30 * 86_400);
  }

  @Test
  void theOwnNameOfAColumnIsNoAliasOfAVariable() throws Exception {
    String file = "station,time,Visibility (km)\nA,2024-02-01T10:00Z,4\n";
    String own = name(preview(file).getTables(0).getColumns(2).getOwn());

    assertThat(rows(preview(file, DETECTED + own + " = Visibility (km)")))
        .containsExactly("default/A 2024-02-01T10:00:00Z Visibility_column[km]=4");
  }

  @Test
  void otherColumnsCanBeTheStationAndTheTime() throws Exception {
    String file = "station,plot,time,read,Temp (°C)\nA,P7,2024-02-01T10:00Z,2024-02-01T09:00Z,4\n";

    assertThat(
            rows(preview(file, DETECTED + "station = plot\ntime = read\nignore : station | time")))
        .containsExactly("default/P7 2024-02-01T09:00:00Z air_temperature[Cel]=4");
  }

  @Test
  void theVariablesOfALongTableCanBeCorrected() throws Exception {
    String file = "station,time,variable,value\nA,2024-02-01T10:00Z,temperature,4\n";

    assertThat(uses(preview(file))).endsWith("variable", "value", "air_temperature[?]");
    assertThat(rows(preview(file, DETECTED + "air_temperature[degF] = temperature")))
        .containsExactly("default/A 2024-02-01T10:00:00Z air_temperature[[degF]]=4");
  }

  @Test
  void aLoggerTableAsksForItsZoneAndTakesCorrections() throws Exception {
    String file =
        """
        "TOA5","Orchard","CR1000","1","os","p","1","Hourly"
        "TIMESTAMP","RECORD","AirTC_Avg","RH"
        "TS","RN","Deg C","%"
        "","","Avg","Smp"
        "2024-05-01 23:00:00",1,8.4,7999
        """;

    assertThat(options(preview(file))).containsExactly("zone");
    assertThat(rows(preview(file, "zone=UTC", DETECTED + "soil_temperature[Cel] = AirTC_Avg")))
        .containsExactly("default/Orchard 2024-05-01T23:00:00Z soil_temperature[Cel]=8.4");
    assertThat(preview(file, "zone=UTC", DETECTED + "station = RECORD").getRefusal())
        .contains("correct only its variables");
  }

  @Test
  void aCorrectionThatCannotApplyIsRefused() throws Exception {
    assertThat(preview(ROOF, DETECTED + "air_temperature[Cel] = Tmp").getRefusal())
        .contains("no column 'Tmp'");
    assertThat(
            preview("station,Date,temp_c\nA,2024-02-01T10:00Z,4\n", DETECTED + "scale Date : 0.1")
                .getRefusal())
        .contains("for 'Date', but maps no such column to a variable");
    assertThat(preview(ROOF, DETECTED + "interval : 30m").getRefusal())
        .contains("remove the other lines");
  }

  @Test
  void aLongFileIsCountedWholeAndShownInPart() throws Exception {
    String file =
        IntStream.range(0, 20_000)
            .mapToObj(i -> "S" + i + ",2024-02-01 10:00,4.50\n")
            .collect(Collectors.joining("", "station,time,Temp (°C)\n", ""));

    assertThat(options(preview(file))).containsExactly("zone");
    PutResponse report = report(post(file, "preview=true", "zone=UTC"));
    assertThat(report.getStored()).isEqualTo(20_000);
    assertThat(rows(report.getPreview()))
        .hasSize(10)
        .startsWith("default/S0 2024-02-01T10:00:00Z air_temperature[Cel]=4.50");
    assertThat(report.getPreview().getStationsList()).hasSize(50);
  }

  @Test
  void aStationListShowsItsEntries() throws Exception {
    Preview preview = preview("network,station,name,latitude,longitude\nuni,A,Roof,52.5,13.4\n");

    assertThat(preview.getListedList())
        .extracting(one -> one.getStation() + " " + one.getName() + " " + one.getLatitude())
        .containsExactly("uni/A Roof 52.5");
  }

  @Test
  void aStationListTakesItsNetworkInAnyCase() throws Exception {
    String list = "network,station,name\nUni,A,Roof\n";

    assertThat(preview(list, "network=uni").getRefusal()).isEmpty();
    assertThat(preview(list, "network=farm").getRefusal()).contains("--network does not apply");
  }

  @Test
  void withoutTheParameterReportsAndErrorsHaveNoPreview() throws Exception {
    assertThat(post(ROOF, "dry-run=true").statusCode()).isEqualTo(400);
    assertThat(post("station,time,Temp (°C)\nA,2024-02-01T10:00Z,4\n", "dry-run=true").body())
        .contains("\"stored\":1")
        .doesNotContain("preview");
  }

  private static List<String> options(Preview preview) {
    return preview.getQuestionsList().stream().map(Preview.Question::getOption).toList();
  }

  private static List<String> uses(Preview preview) {
    return preview.getTables(0).getColumnsList().stream()
        .map(column -> column.hasTarget() ? name(column.getTarget()) : column.getRole())
        .toList();
  }

  private static String name(Column column) {
    return column.getVariable() + "[" + column.getUnit() + "]";
  }

  private static List<String> rows(Preview preview) {
    assertThat(preview.getRefusal()).isEmpty();
    return preview.getRowsList().stream()
        .map(row ->
            IntStream.range(0, row.getCellsCount())
                .filter(i -> !row.getCells(i).isEmpty())
                .mapToObj(i -> " " + name(preview.getColumns(i)) + "=" + row.getCells(i))
                .collect(Collectors.joining("", row.getStation() + " " + row.getTime(), "")))
        .toList();
  }

  private static Preview preview(String file, String... parameters) throws Exception {
    HttpResponse<String> response =
        post(
            file,
            Stream.concat(Stream.of("preview=true"), Stream.of(parameters)).toArray(String[]::new));
    Preview preview = report(response).getPreview();
    assertThat(response.statusCode())
        .as(response.body())
        .isEqualTo(preview.getRefusal().isEmpty() ? 200 : 422);
    return preview;
  }

  private static PutResponse report(HttpResponse<String> response) throws Exception {
    var report = PutResponse.newBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(response.body(), report);
    return report.build();
  }

  private static HttpResponse<String> post(String file, String... parameters) throws Exception {
    String query =
        Stream.of(parameters)
            .map(pair -> URLEncoder.encode(pair, StandardCharsets.UTF_8).replaceFirst("%3D", "="))
            .collect(Collectors.joining("&"));
    URI uri = URI.create("http://127.0.0.1:" + node.port() + "/observations?" + query);
    return HTTP.send(
        HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(file)).build(),
        BodyHandlers.ofString());
  }
}
