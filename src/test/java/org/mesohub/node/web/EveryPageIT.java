package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.NodeFixture;

/**
 * Visits every page and every dialog that a button opens, in each role and at both widths. With
 * {@code -Dbrowser.screenshots=true} it saves each in {@code target/screenshots}.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EveryPageIT {
  private static final String PEAR = "station?station=farm/PEAR";
  private static final String ALL = "charts?stations=farm/PEAR,farm/PLUM,farm/GAUGE";
  private static final String OF_PARTNER = "station?station=hills@lab/TOP";

  private static final String FAILED =
      "cannot do this at present|no connection|cut off|server failed";

  /** One address of each page. */
  private static final List<String> PAGES =
      List.of(
          "map",
          "attention",
          "stations",
          PEAR,
          ALL,
          "data?station=farm/PEAR&from=2022-12-01&to=2022-12-31",
          "upload",
          "history",
          "alerts",
          "people",
          "site",
          "cluster",
          "report?station=farm/PEAR&month=2022-11");

  private static final List<String> FURTHER_VIEWS =
      List.of(
          "map?station=farm/PLUM",
          "map?variable=rain_last_24_hours&network=hills@lab",
          PEAR + "&tab=table",
          PEAR + "&tab=table&hours=8760&compare=farm/PLUM",
          PEAR + "&tab=climate",
          PEAR + "&tab=precipitation",
          PEAR + "&tab=wind",
          PEAR + "&tab=availability",
          "station?station=farm/GONE",
          OF_PARTNER,
          ALL + ",hills@lab/TOP&variable=lwe_thickness_of_precipitation_amount",
          ALL + "&variable=total:gdd&from=2022-04-01&to=2022-10-31",
          "report?station=farm/PEAR&year=2022");

  /** Buttons that open no dialog, and would leave the view or save a file. */
  private static final String OTHER_BUTTONS =
      "body > header *, .switch *, .download *, .code *, .copyable *, time-chart *, .chip, .select,"
          + " .withdraw, form *, thead *, #map-page *, #stations-states *, #charts-page *";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static ManagedNode node;
  private static ManagedNode partner;
  private static Map<String, String> tokens;

  private final List<String> problems = new ArrayList<>();
  private final Set<String> dialogs = new TreeSet<>();
  private final Set<String> pressed = new HashSet<>();
  private Browser browser;
  private Requests requests;
  private String role;

  @BeforeAll
  static void start(@TempDir Path folder, @TempDir Path other) throws Exception {
    node = Orchard.plant(new ManagedNode(CHROMIUM, folder));
    String name = "Cooperative Weather Network of the Upper Des Moines Valleys";
    node.call(
        "SettingsService/SetSite",
        JsonObject.of("name", name, "units", "english-mph", "zone", "America/Chicago"));
    node.call("SettingsService/Publish", JsonObject.of("network", "farm"));
    node.call(
        "AlertService/Set",
        JsonObject.of("name", "frost", "when", "air_temperature < 0 Cel", "noMessages", true));
    tokens =
        Map.of(
            "visitor",
            "",
            "viewer",
            token("anonymous.viewer", "read"),
            "uploader",
            token("uploader", "read", "put"),
            "manager",
            ManagedNode.MANAGER,
            "administrator",
            ManagedNode.ADMIN);
    partner = new ManagedNode(CHROMIUM, other);
    String rows =
        "station,time,latitude,longitude,air_temperature[Cel]\nTOP,2022-12-31T19:00Z,42.3,-93.3,1\n";
    partner.put("network=hills", rows.getBytes(UTF_8));
    partner.call("SettingsService/NameCluster", JsonObject.of("name", "lab"));
    var invitation =
        JsonObject.of("cluster", "orchard", "shares", List.of(JsonObject.of("network", "hills")))
            .put("addresses", List.of("127.0.0.1:" + partner.node.port()));
    String token = partner.call("SettingsService/InvitePeer", invitation).getString("token");
    node.call("SettingsService/JoinPeer", JsonObject.of("token", token));
    NodeFixture.eventually(
        "the partner's station",
        () -> assertThat(node.get("/overview.csv?scope=all&wait=100")).contains("TOP"));
  }

  private static String token(String principal, String... rights) {
    var request =
        JsonObject.of(
            "principal", principal, "rights", List.of(rights), "networks", List.of("farm"));
    return node.call("SettingsService/CreateToken", request).getString("token");
  }

  @AfterAll
  static void stop() {
    node.close();
    if (partner != null) {
      partner.close();
    }
  }

  private void signIn(String as) throws Exception {
    role = as;
    browser = CHROMIUM.newBrowser();
    requests = Requests.of(browser);
    browser.open(node.http.url(tokens.get(as).isEmpty() ? "/" : "/#token=" + tokens.get(as)));
    requests.settle();
  }

  @AfterEach
  void nothingWasFound() throws Exception {
    browser.complaints().stream()
        .filter(text -> !text.contains("Failed to load resource"))
        .forEach(problems::add);
    browser.close();
    assertThat(String.join("\n", problems)).isEmpty();
  }

  private void visit(String address) throws Exception {
    browser.value("location.hash = " + Json.encode("#/" + address));
    browser.until(
        "document.getElementById('%s-page').checkVisibility()"
            .formatted(address.split("\\?", -1)[0]));
    requests.settle();
  }

  private void look(String name) throws Exception {
    for (int width : List.of(390, 1280)) {
      browser.resize(width, Browser.SAVES_SCREENSHOTS && !name.startsWith("map") ? 1500 : 800);
      Legibility.problems(browser)
          .forEach(text -> problems.add("%s at %d px: %s".formatted(name, width, text)));
      browser.screenshot("every-%s-%d-%s".formatted(role, width, name.replaceAll("\\W+", "-")));
    }
  }

  /** Presses each button of the page whose text is new in this test, and looks at its dialog. */
  private void openDialogs(String address) throws Exception {
    String buttons =
        "[...document.querySelectorAll('main:not([hidden]) button')].filter((e) => !e.closest('[hidden]') && !e.matches(%s))"
            .formatted(Json.encode(OTHER_BUTTONS));
    for (String text :
        browser.value(buttons + ".map((e) => e.textContent).join('\\n')").lines().toList()) {
      if (pressed.add(address.split("\\?", -1)[0] + text)) {
        browser.value(
            "%s.find((e) => e.textContent === %s)?.click()".formatted(buttons, Json.encode(text)));
        requests.settle();
        if (browser.value("document.querySelector('dialog[open]') !== null").equals("true")) {
          dialogs.add(text);
          look("dialog " + text);
          browser.value("document.querySelector('dialog[open]').close()");
          requests.settle();
        }
      }
    }
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({
    "visitor, Sign in",
    "administrator, Sensors;Edit;Give access;Revoke;Invite a partner;Change sharing;Make private;What others see;Invite a node"
  })
  void theFewestAndTheMostRightsReadEveryPageAndDialog(String as, String someDialogs)
      throws Exception {
    readEveryPageAndDialog(as, someDialogs);
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({
    "viewer, ''",
    "uploader, Connect a console",
    "manager, Flag;Dismiss;Add station;Calibrate;Estimate;Correct the clock;Approve;Sensors;Move;Retire;Undo…;Add alert"
  })
  @Tag("thorough")
  void eachOtherRoleReadsEveryPageAndDialog(String as, String someDialogs) throws Exception {
    readEveryPageAndDialog(as, someDialogs);
  }

  private void readEveryPageAndDialog(String as, String someDialogs) throws Exception {
    signIn(as);
    for (List<String> addresses : List.of(PAGES, FURTHER_VIEWS)) {
      for (String address : addresses) {
        visit(address);
        look(address);
        assertThat(browser.text("#read-warnings"))
            .as(address)
            .doesNotContain("could not be loaded");
        assertThat(browser.text("body")).as(address).doesNotContainPattern(FAILED);
        openDialogs(address);
      }
    }
    assertThat(dialogs)
        .containsAll(someDialogs.isEmpty() ? List.of() : List.of(someDialogs.split(";", -1)));
  }

  @Test
  @Order(2)
  void noFailedRequestIsSilent() throws Exception {
    signIn("administrator");
    int turn = 0;
    for (String address : PAGES) {
      String away = address.equals("site") ? "upload" : "site";
      visit(away);
      requests.takePaths();
      visit(address);
      // Any page may look for a revocation at that moment.
      for (String path :
          requests.takePaths().stream().filter(not("/pages/session"::equals)).toList()) {
        visit(away);
        String how = Requests.FAILURES.get(turn++ % Requests.FAILURES.size());
        requests.fail(path, how);
        browser.value("location.hash = " + Json.encode("#/" + address));
        String name = "%s with %s %s".formatted(address, path, how);
        browser.eventually(() -> assertThat(requests.hasFailed()).as(name).isTrue());
        browser.eventually(() -> assertThat(browser.text("body")).as(name).containsPattern(FAILED));
        look(name);
        requests.fail("", "");
      }
    }
    assertThat(turn).isGreaterThan(2 * PAGES.size());
  }

  @Test
  @Order(3)
  @Tag("thorough")
  void aPartnerThatIsDownIsNamedAsSuch() throws Exception {
    partner.close();
    partner = null;
    signIn("administrator");
    role = "down";
    for (List<String> addresses : List.of(PAGES, FURTHER_VIEWS)) {
      for (String address : addresses) {
        visit(address);
        look(address);
      }
    }
    visit("map?network=hills@lab");
    assertThat(browser.text("#legend")).contains("a partner does not respond");
    var user = new User(browser, "desktop", List.of());
    visit(ALL + ",hills@lab/TOP");
    user.press("CSV file").sees("No file was saved. Station hills@lab/TOP is unavailable");
    visit("data?station=farm/PEAR&station=hills@lab/TOP&from=2022-12-31&to=2022-12-31");
    user.press("Download csv")
        .sees("No file was saved.", "from cluster lab;")
        .seesNo("outside these dates");
    look("a refused file");
    visit(OF_PARTNER);
    assertThat(browser.text("main:not([hidden])"))
        .contains("lab")
        .containsPattern("does not respond");
  }

  @Test
  @Order(4)
  void theChecksFindWhatTheySeek() throws Exception {
    signIn("visitor");
    visit("stations");
    browser.value(
        """
        (() => {
          const add = (text, style) => {
            const line = Object.assign(document.createElement('p'), { textContent: text });
            document.getElementById('stations-page').appendChild(line).style.cssText = style;
          };
          add('air_temperature', 'width: 2000px');
          add('Change', 'width: 20px; overflow-wrap: anywhere');
        })()\
        """);
    assertThat(String.join("\n", Legibility.problems(browser)))
        .contains("words of a program", "too wide", "broken word 'Change'");
  }
}
