package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** The workbooks of a node, as LibreOffice shows them. */
@Tag("long")
class LibreOfficeIT {
  private static Map<String, List<String>> sheets;

  /**
   * Day N of May has a high of N + 10.5 °C and a low of N − 5 °C. After a trace on the 1st, each
   * odd day has 2 mm of rain.
   */
  @BeforeAll
  static void open(@TempDir Path folder) throws Exception {
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature_maximum[Cel],air_temperature_minimum[Cel],"
                + "lwe_thickness_of_precipitation_amount[mm]\n");
    for (int day = 1; day <= 31; day++) {
      String rain = day == 1 ? "T" : day % 2 == 0 ? "0" : "2";
      rows.append("uni,A,2024-05-%02d,%s,%d,%s\n".formatted(day, day + 10.5, day - 5, rain));
    }
    rows.append("uni,B,2024-05-02,20,10,25.4\n");
    Path days = folder.resolve("days.xlsx");
    Path drawn = folder.resolve("drawn.xlsx");
    Path report = folder.resolve("report.xlsx");
    try (var node = new NodeFixture(folder.resolve("data"))) {
      node.put(rows.toString().getBytes(UTF_8));
      node.put("network,station,name\nuni,A,=1+1\nuni,B,Großglöckner <&>\n".getBytes(UTF_8));
      var http = new HttpProbe(node.port());
      Files.write(
          days, http.get("/workbook.xlsx?from=2024-05-01&to=2024-05-04").expect(200).bytes());
      Files.write(report, http.get("/report.xlsx?station=A&month=2024-05").expect(200).bytes());
      String table =
          """
          {"headings": ["Time (UTC)", "=Rain (mm)"], "times": [0], "rows": [["2024-05-01 01:00", 0.25], ["2024-05-01 02:00", "T"]]}
          """;
      var request = http.request("/pages/workbook").POST(BodyPublishers.ofString(table));
      Files.write(drawn, http.send(request).expect(200).bytes());
    }
    sheets = LibreOffice.sheets(folder, days, drawn, report);
  }

  @Test
  void theWorkbookOfAChartHasTimesAndNumbers() {
    assertThat(sheets.get("drawn-Data"))
        .containsExactly(
            "\"Time (UTC)\",\"=Rain (mm)\"", "2024-05-01 01:00,0.25", "2024-05-01 02:00,\"T\"");
  }

  @Test
  void theDailyWorkbookHasDatesAndNumbers() {
    assertThat(sheets.get("days-Days"))
        .containsExactlyElementsOf(
            """
            "Station","Date","High (°C)","Low (°C)","Rain (mm)","Note","Station id","Status"
            "=1+1",2024-05-01,11.5,-4.0,T,"Rain trace","uni/A","provisional"
            "=1+1",2024-05-02,12.5,-3.0,0.0,,"uni/A","provisional"
            "=1+1",2024-05-03,13.5,-2.0,2.0,,"uni/A","provisional"
            "Großglöckner <&>",2024-05-02,20.0,10.0,25.4,,"uni/B","provisional"
            """
                .lines()
                .toList());
  }

  @Test
  void theReportHasTheFiguresOfItsMonth() {
    assertThat(cells("report-Report"))
        .contains(
            "\"Highest maximum (°C)\",41.5,\"31 May\"",
            "\"Lowest minimum (°C)\",-4.0,\"1 May\"",
            "\"Maximum ≥ 30 °C\",12",
            "1,11.5,-4.0,3.8,14.3,0.0,\"T\"",
            "31,41.5,26.0,33.8,0.0,15.8,2.0",
            "\"Month\",26.5,11.0,18.8,108.8,132.0,30.0");
  }

  @Test
  void aNameThatLooksLikeAFormulaStaysTextInHeadingsAndNotes() {
    assertThat(cells("report-Report")).startsWith("\"=1+1\"");
    assertThat(cells("days-About")).anyMatch(line -> line.startsWith("\"=1+1\",\"uni/A"));
  }

  /** The lines of a sheet, without the empty cells at their ends. */
  private static List<String> cells(String sheet) {
    assertThat(sheets).containsKey(sheet);
    return sheets.get(sheet).stream().map(line -> line.replaceFirst(",+$", "")).toList();
  }
}
