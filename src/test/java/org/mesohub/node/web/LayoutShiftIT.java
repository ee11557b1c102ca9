package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No response moves a control that the user can see, on any page or in its main forms. */
@Tag("long")
@Tag("thorough")
class LayoutShiftIT {
  private static final String DESCRIPTION =
      """
      networks:
        descriptions:
          - {network: farm, title: The orchards, institution: Hill Farm, licence: CC0-1.0}
      """;
  private static final String STATIONS =
      """
      network,station,name,latitude,longitude
      farm,PEAR,The pear trees behind the barn,51.0,3.7
      farm,PLUM,Plum trees,51.1,3.8
      farm,POND,Pond,51.2,3.6
      farm,SHED,Shed,51.1,3.5
      """;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static ManagedNode node;

  private User user;
  private HeldResponses responses;

  /** PLUM is frozen, POND is silent and SHED is in maintenance, so that each notice has a cause. */
  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = new ManagedNode(CHROMIUM, folder, DESCRIPTION);
    var rows = new StringBuilder("station,time,air_temperature[Cel],relative_humidity[%]\n");
    for (int age = 72; age >= 0; age--) {
      String row = "%s," + node.now().minusSeconds(3_600L * age) + ",%s,%s\n";
      double temperature = Math.abs(age % 24 - 12) - 0.5;
      rows.append(row.formatted("PEAR", temperature, 60 + age % 9));
      rows.append(row.formatted("PLUM", 4.2, 70));
      rows.append(row.formatted("SHED", temperature, 60 + age % 7));
      rows.append(age > 12 ? row.formatted("POND", temperature, 60 + age % 5) : "");
    }
    node.put("network=farm", rows.toString().getBytes(UTF_8));
    node.put("", STATIONS.getBytes(UTF_8));
    node.call("ConsoleService/Create", JsonObject.of("network", "farm", "station", "PEAR"));
    var maintenance = JsonObject.of("network", "farm", "station", "SHED", "note", "[maintenance]");
    long nowUs = node.now().toEpochMilli() * 1_000;
    maintenance.put("fromUs", nowUs - 3_600_000_000L).put("toUs", nowUs + 3_600_000_000L);
    node.call("StationService/Edit", JsonObject.of("edits", List.of(maintenance)));
    node.call(
        "AlertService/Set",
        JsonObject.of("name", "frost", "when", "air_temperature < 0 Cel", "noMessages", true));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"desktop, true", "phone, false"})
  void responsesMoveNoControl(String device, boolean newestFirst) throws Exception {
    node.get("/overview.json?wait=100"); // until all stations are checked, polls bring news
    try (Browser browser = CHROMIUM.newBrowser()) {
      if (device.equals("phone")) {
        browser.emulatePhone();
      }
      user = new User(browser, device, List.of());
      responses = new HeldResponses(browser, newestFirst);
      signIn();
      map();
      stations();
      station();
      charts();
      data();
      upload(device);
      alerts();
      otherPages();
      responses.assertNothingMoved();
    }
  }

  @Test
  void aDisplacedClickFails() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open("data:text/html,<button onpointermove='style.marginTop=`99px`'>Flees</button>");
      assertThatThrownBy(() -> browser.click("button")).hasMessageContaining("The page displaced");
    }
  }

  private void signIn() throws Exception {
    open("/", "Sign in");
    user.fill("Token", "wrong");
    press("Continue", "not valid");
    user.fill("Token", ManagedNode.ADMIN);
    press("Continue", "Highest");
  }

  private void map() throws Exception {
    open("/#/map?variable=relative_humidity", "Relative humidity %");
    open("/#/map?station=farm/PLUM", "Hill Farm");
  }

  private void stations() throws Exception {
    open("/?again#/stations", "Hill Farm");
    press("Add station", "Station id");
    user.fill("Station id", "PEAR").fill("Latitude", "51").fill("Longitude", "3.7");
    user.fill("Time zone", "UTC");
    press("Add station", "choose another");
    user.press("Cancel").fill("Name or id", "pond");
    responses.releaseUntil("1 station.");
    open("/#/attention", "No report for");
    press("Flag", "Reason");
    user.press("Cancel");
  }

  private void station() throws Exception {
    open("/#/station?station=farm/SHED", "In maintenance until");
    open("/#/station?station=farm/PEAR", "Hill Farm");
    press("Table", "2022-12-31 12:34");
    user.press("Manage");
    press("Calibrate", "Later reports are included");
    user.fill("From", "2022-12-30T07:00");
    responses.releaseUntil("Later reports are included");
    user.press("Cancel");
    user.press("Manage");
    press("Connect a console", "No recent report");
    user.press("Cancel");
  }

  private void charts() throws Exception {
    open("/#/charts?stations=farm/PEAR", "Lowest");
    press("Add neighbours", "farm/SHED");
    user.choose("Variable", "Growing degree days");
    responses.releaseUntil("base 10 °C");
  }

  private void data() throws Exception {
    open("/#/data?station=farm/PLUM&from=2022-12-29&to=2022-12-31", "unreviewed finding");
    user.choose("Whole network", "farm");
    responses.releaseUntil("unreviewed finding");
  }

  private void upload(String device) throws Exception {
    String rows = "station,time,air_temperature[Cel]\n%s,2022-12-31T19:00Z,4\n".formatted(device);
    open("/#/upload", UploadTasks.PICKER);
    user.chooseFile(UploadTasks.PICKER, Files.writeString(node.folder.resolve("new.csv"), rows));
    responses.releaseUntil("What will be stored");
    user.fill("Network", "farm").browser().press("Enter");
    responses.releaseUntil("farm/" + device);
    press("Store", "No position");
    open("/#/history", "Uploaded new.csv");
    press("Undo…", "will be removed");
    press("Undo", "Undone");
  }

  private void alerts() throws Exception {
    open("/#/alerts", "Temperature below");
    press("Add alert", "Would have fired");
    user.fill("Name", "frost");
    press("Save", "another alert has this name");
    user.press("Cancel");
  }

  private void otherPages() throws Exception {
    open("/#/people", "Who can read what");
    user.press("Give access").fill("Name", "no/such name").press("farm");
    press("Create token", "Name:");
    user.press("Cancel");
    open("/#/site", "Default units");
    user.fill("Time zone", "Ghent");
    press("Save", "expected the name of a time zone");
    open("/#/cluster", "farm");
    open("/#/report?station=farm/PEAR&month=2022-12", "December 2022");
  }

  private void open(String path, String awaited) throws Exception {
    user.browser().open(node.http.url(path));
    responses.releaseUntil(awaited);
  }

  private void press(String label, String awaited) throws Exception {
    user.press(label);
    responses.releaseUntil(awaited);
  }
}
