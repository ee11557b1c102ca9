package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipFile;

/** The monthly report and the embedded page of INMET's A601. */
final class PublishingTasks {
  private static final int RAIN = 2;
  private static final int TEMPERATURE = 7;
  private static final int HIGH = 9;
  private static final int GUST = 17;
  private static final int WIND = 18;

  private PublishingTasks() {}

  static void monthlyReport(ManagedNode node) throws Exception {
    // The hours that end in November at UTC-3.
    List<String> november =
        file(node)
            .lines()
            .filter(row -> row.compareTo("2022/11/01;04") > 0 && row.compareTo("2022/12/01;04") < 0)
            .toList();
    double rain = november.stream().mapToDouble(row -> cell(row, RAIN)).sum();
    double high = november.stream().mapToDouble(row -> cell(row, HIGH)).max().orElseThrow();
    double gust = november.stream().mapToDouble(row -> cell(row, GUST)).max().orElseThrow();

    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, "desktop")) {
      openStation(user.choose("Units", "°C, km/h")).sees("Export this data").seesNo("curl");
      user.fill("Month", "2022-11").sees("Report of 2022-11");
      user.look("reports");

      user.browser()
          .open(user.browser().value("document.querySelector('#reports a[target]').href"));
      user.sees("November 2022", "km/h", tenths(rain), tenths(high), tenths(gust * 3.6));
      user.seesNo("mesohub ").look("report");
    }
  }

  static void embed(ManagedNode node) throws Exception {
    String file = file(node);
    String last = file.lines().reduce((earlier, later) -> later).orElseThrow();
    try (User user = node.withVlinder().withInmet().signIn(ManagedNode.ADMIN, "desktop")) {
      openStation(user).sees("Visitors will not see these");
      user.follow("Preview the page").sees("not public");

      user.browser().open(node.http.url("/"));
      openStation(user).sees("Drag across a chart to zoom", "Flags and adjustments");
      user.press("Make it public under People");
      user.in("inmet", "Make public").press("Make public");
      user.sees("with an exact position", "Temperature")
          .look("publish")
          .press("Make public")
          .press("Done");
      user.sees("inmet Everyone, without signing in").look("public-network");
      assertThat(node.http.get("/overview.csv").expect(200).text())
          .contains("A601")
          .doesNotContain("vlinder");
      openStation(user).choose("Units", "°F, mph");
      user.in("Page to embed").sees("<iframe", "english-mph");
      user.seesNo("Visitors will not see these").follow("Preview the page");
      user.sees(
              "34 min ago",
              tenths(cell(last, TEMPERATURE) * 1.8 + 32) + " °F",
              tenths(cell(last, WIND) / 0.44704) + " mph")
          .look("embedded");

      user.browser().open(node.http.url("/#/people"));
      user.press("Make private").press("Make private").sees("inmet manager, ops");
      node.http.get("/overview.csv").expect(401);
    } finally {
      if (node.http.get("/pages/session").status() == 200) { // later tasks expect the sign-in
        node.call("SettingsService/Publish", JsonObject.of("network", "inmet", "stop", true));
      }
    }
  }

  private static User openStation(User user) throws Exception {
    user.press("Stations").in("inmet/A601").press("SEROPEDICA-ECOLOGIA AGRICOLA");
    return user;
  }

  private static String file(ManagedNode node) throws IOException {
    Path archive = node.folder.resolve("inmet.zip");
    try (var zip = new ZipFile((Files.exists(archive) ? archive : node.inmetFile()).toFile())) {
      var entry = zip.stream().filter(one -> one.getName().matches("2022/.*_A601_.*")).findAny();
      return new String(zip.getInputStream(entry.orElseThrow()).readAllBytes(), ISO_8859_1);
    }
  }

  /** An empty cell is 0, which changes no total or maximum here. */
  private static double cell(String row, int column) {
    return Double.parseDouble("0" + row.split(";", -1)[column].replace(',', '.'));
  }

  private static String tenths(double value) {
    return String.format(Locale.ROOT, "%.1f", value).replace(".0", "");
  }
}
