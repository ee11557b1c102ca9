package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.Right;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/** Signing in, partners, and the table of who can read what. */
@Tag("long")
class PeoplePageIT {
  private static final String OTHER = "https://example.org";
  private static final String ROWS =
      """
      network,station,time,air_temperature[Cel]
      hills,TOP,2024-01-01T00:00Z,1
      town,PARK,2024-01-01T00:00Z,2
      valley,MILL,2024-01-01T00:00Z,3
      """;
  private static final String RULES =
      """
      federation: {policies: {hills: private, valley: "north south"}}
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: admin-secret, rights: [read, put, admin]}
          - {principal: farmer, token: farmer-secret, rights: [read], networks: [valley, planned]}
          - {principal: logger, token: logger-secret, rights: [put]}
          - {principal: north, token: north-secret, rights: [peer]}
          - {principal: south, token: south-secret, rights: [peer], networks: [town]}
      """;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;

  private NodeFixture start(String name, String config) throws Exception {
    return new NodeFixture(
        ConfigFile.parse(
            name, "data: " + folder.resolve(name) + "\nlisten: 127.0.0.1:0\n" + config, folder));
  }

  private static User open(NodeFixture node) throws Exception {
    Browser browser = CHROMIUM.newBrowser();
    browser.open("http://127.0.0.1:" + node.port() + "/#/people");
    return new User(browser, "desktop", List.of());
  }

  private static HttpProbe.Reply post(HttpProbe http, String path, String body, String... headers) {
    return http.send(
        http.request(path, headers)
            .header("authorization", "Bearer admin-secret")
            .POST(BodyPublishers.ofString(body)));
  }

  @Test
  void a_failing_delivery_shows_its_backlog_and_cause_and_can_be_tried() throws Exception {
    try (NodeFixture farm = start("farm", "")) {
      farm.put(ROWS.getBytes(UTF_8));
      Path out = folder.resolve("out");
      new Client(farm.port(), "")
          .refused(
              "deliver set nws -n hills,town --every=1h --from=2024 --test --to=file:" + out, "");
      new Client(farm.port(), "").ok("alerts feeds --set=undelivered --for=1s --no-messages");
      try (User owner = open(farm)) {
        owner
            .sees(
                "Rows of hills, town, every 1h",
                "Rows waiting: 2",
                "its files cannot be made or sent",
                "Nothing was sent yet")
            .press("Details for the operator")
            .sees("has no folder")
            .look("deliveries");
        owner.browser().assertAccessible();
        owner
            .follow("Alerts")
            .sees("of any delivery", "Firing at the delivery nws.")
            .follow("People");
        Files.createDirectory(out);
        owner
            .press("Try now")
            .press("Send")
            .sees("with 2 rows")
            .press("Done")
            .sees("Rows waiting: 0", "Last sent");
      }
    }
  }

  @Test
  void theFirstAdministratorStaysSignedInAndSharesWithAPartner() throws Exception {
    try (NodeFixture farm = start("farm", "");
        NodeFixture lab = start("lab", "");
        User owner = open(farm);
        User guest = open(lab)) {
      farm.put(ROWS.getBytes(UTF_8));
      owner.press("Become the administrator").fill("Name", "anna").press("Create token");
      owner.sees("Save this token now").press("Done").sees("Sign out", "hills anna None");
      new HttpProbe(farm.port()).get("/overview.csv").expect(401);
      owner.press("Revoke").press("Revoke").sees("first create another").press("Cancel");

      owner
          .press("Invite a partner")
          .fill("Your cluster's name", "farm")
          .fill("Partner's name", "lab");
      owner.fill("Address", "127.0.0.1:" + farm.port());
      String invitation = owner.press("hills").press("Create invitation").valueOf("Invitation");
      owner.look("invitation").press("Done").sees("You offer: hills Invited", "hills anna None");
      guest.press("Accept an invitation").fill("Invitation", invitation).press("Accept");
      guest.press("Done").sees("They share: hills@farm", "hills@farm Everyone");
      owner.sees("You share: hills", "Connected");

      owner.press("Change sharing").press("hills").press("valley").press("Allow more than reading");
      owner.in("keep a copy").press("town");
      owner.press("Save").sees("they may not read town");
      owner.in("keep a copy").press("town").press("valley").look("sharing");
      owner.in("read indoor sensors").press("valley");
      owner.in("hold private parts").press("valley");
      owner
          .press("Save")
          .press("Done")
          .sees(
              "hills anna None",
              "valley anna lab (may keep a copy, read indoor sensors, hold private parts in their copy)")
          .look("partners");
      var atLab = new HttpProbe(lab.port());
      guest
          .browser()
          .eventually(() ->
              assertThat(atLab.get("/pages/stations?q=").text())
                  .contains("MILL")
                  .doesNotContain("TOP", "PARK"));
      owner.press("What others see").sees("Temperature").press("Cancel");
      owner.press("Remove").press("Remove").press("Done").sees("valley anna None");
      guest.sees("They have ended the partnership");
    }
  }

  @Test
  void theFormOfAPublicationChoosesWhatVisitorsGet() throws Exception {
    try (NodeFixture node = start("node", "")) {
      node.put(
          """
          network,station,time,air_temperature[Cel],wind_speed[m/s],indoor_temperature[Cel],pump,valve
          hills,TOP,2024-01-01T00:00Z,11.5,22.5,33.5,44.5,55.5
          """
              .getBytes(UTF_8));
      var visitor = new Client(node.port(), "", List.of());
      var show =
          new HttpProbe(node.port())
              .request("/mesohub.v1.StationService/Show", "content-type", "application/json")
              .POST(BodyPublishers.ofString("{\"stations\": [\"TOP\"]}"));
      try (User owner = open(node)) {
        owner.press("Become the administrator").fill("Name", "anna").press("Create token");
        new Client(node.port(), owner.valueOf("Token"), List.of())
            .ok("station set hills/TOP --attribute=soil=loam --attribute=gate=4711");
        owner.press("Done").press("Make public").sees("Always withheld: notes");
        owner.press("Wind speed").press("Pump").press("soil").look("choices");
        owner.press("Make public").press("Done");
        assertThat(visitor.ok("latest") + new HttpProbe(node.port()).send(show).text())
            .contains("11.5", "44.5", "loam")
            .doesNotContain("22.5", "33.5", "55.5", "4711");

        owner.press("What others see").press("Pump").press("Indoor temperature");
        owner.press("Save").seesNo("Always withheld");
        assertThat(visitor.ok("latest")).contains("11.5", "33.5").doesNotContain("22.5", "44.5");
      }
    }
  }

  @Test
  void aFailedListOfChoicesIsShown() throws Exception {
    try (NodeFixture node = start("node", "")) {
      node.put(ROWS.getBytes(UTF_8));
      try (User owner = open(node)) {
        owner.sees("hills Everyone");
        owner.browser().value("String(window.fetch = async () => new Response('', {status: 500}))");
        owner.in("hills Everyone").press("What others see");
        owner.sees("What others see of hills", "Try again");
      }
    }
  }

  @Test
  void revokingEndsConsoleKeysAndListsThoseThatRemain() throws Exception {
    try (NodeFixture node = start("node", "")) {
      node.put(ROWS.getBytes(UTF_8));
      try (User owner = open(node)) {
        owner.press("Become the administrator").fill("Name", "anna").press("Create token");
        var anna = new Client(node.port(), owner.valueOf("Token"), List.of());
        String token = anna.ok("token create feed --rights read,put").strip();
        var feed = new Client(node.port(), token, List.of());
        feed.ok("console create hills/TOP");
        assertThat(anna.ok("console list")).contains("TOP");
        owner.press("Done").in("feed", "Uploader").press("Revoke");
        feed.ok("console create town/PARK"); // the form does not know it
        owner.sees("Also end these console keys").press("Revoke");
        owner.sees("Can still send data to town/PARK", "created by feed").seesNo("hills/TOP");
        assertThat(anna.ok("console list")).contains("PARK").doesNotContain("TOP");
        owner.press("End key").press("End key").seesNo("feed");
        assertThat(anna.ok("console list")).doesNotContain("PARK");
      }
    }
  }

  @Test
  void allTabsFollowOneSignInAndTheTableFollowsTheConfiguration() throws Exception {
    try (NodeFixture node = start("node", RULES);
        User user = open(node)) {
      var other = new User(user.browser().newTab(), "desktop", List.of());
      var http = new HttpProbe(node.port());
      post(http, "/observations", ROWS).expect(200);
      assertThat(http.get("/pages/network-ids").text()).contains("[\"town\"]");
      assertThat(http.get("/pages/network-ids?token=farmer-secret").text())
          .contains("[\"planned\",\"town\",\"valley\"]");
      other.browser().open(http.url("/#/stations"));
      other.sees("PARK").seesNo("MILL");

      user.sees("Sign in to use this page").press("Sign in");
      user.fill("Token", "wrong").press("Continue").sees("not valid");
      user.fill("Token", "logger-secret").press("Continue").sees("Sign out");
      Path file = Files.writeString(folder.resolve("later.csv"), ROWS.replace("2024", "2025"));
      user.press("Upload").sees("preview").browser().chooseFile("#upload-file", file);
      user.sees("2025-01-01").press("Sign out").sees("Sign in to use this page");
      user.press("Sign in");
      user.fill("Token", "admin-secret").press("Continue").sees("Sign out").press("People");
      user.sees("hills ops None", "logger May upload · all networks");
      user.in("town Everyone").sees("north", "south");
      user.in("valley farmer, ops north").seesNo("south");
      other.sees("Sign out", "MILL");
      assertThat(other.browser().value("document.cookie")).isEmpty();

      other.browser().open(http.url("/pages/embed.html?station=valley/MILL"));
      other.sees("not public");
      other.browser().open(http.url("/#/stations"));
      other.sees("MILL").press("Sign out");
      for (User tab : List.of(user, other)) {
        tab.sees("Sign in").seesNo("Sign out");
        assertThat(tab.browser().value("document.body.textContent"))
            .doesNotContain("valley", "farmer");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", RULES})
  void everyWritingCallIsRefusedFromAnotherOrigin(String config) throws Exception {
    try (NodeFixture node = start("node", config)) {
      var http = new HttpProbe(node.port());
      List<String> writes = writingCalls();
      assertThat(writes)
          .contains(
              "/mesohub.v1.SettingsService/CreateToken",
              "/mesohub.v1.AlertService/Set",
              "/mesohub.v1.FederationService/RemovePeer");
      for (String path : writes) {
        // A browser sends these types without asking, and all others only after a preflight.
        for (String type :
            List.of(
                "text/plain",
                "text/plain; application/json",
                "multipart/form-data",
                "application/x-www-form-urlencoded")) {
          assertThat(post(http, path, "{}", "content-type", type, "origin", OTHER).status())
              .as(path + " " + type)
              .isIn(403, 404, 415);
        }
        assertThat(post(http, path, "{}", "origin", OTHER).status()).as(path).isIn(403, 404, 415);
        assertThat(allowsJson(http, path)).as(path).isFalse();
      }
      assertThat(allowsJson(http, "/mesohub.v1.ObservationService/Query"))
          .as("a read")
          .isEqualTo(!config.isEmpty());
    }
  }

  /** The paths of the calls in the baseline that change data or need more than reading. */
  private static List<String> writingCalls() throws Exception {
    var paths = new ArrayList<String>();
    String service = "";
    for (String line : Files.readAllLines(Path.of("src/test/resources/surface/protos.txt"))) {
      service = line.startsWith(" ") ? service : line;
      String path = "/" + service + "/" + line.strip().replaceFirst("\\(.*", "");
      LeaderMethod method = LeaderMethod.at(path);
      if (method != null && (method.changes() || method.right() != Right.READ)) {
        paths.add(path);
      }
    }
    return paths;
  }

  private static boolean allowsJson(HttpProbe http, String path) {
    var preflight =
        http.request(
            path,
            "origin",
            OTHER,
            "access-control-request-method",
            "POST",
            "access-control-request-headers",
            "content-type");
    return http.send(preflight.method("OPTIONS", BodyPublishers.noBody()))
        .header("access-control-allow-headers")
        .matches(".*(content-type|[*]).*");
  }
}
