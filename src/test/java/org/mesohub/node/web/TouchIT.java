package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** A finger on a chart and on the map. {@link StationPageIT} flags a period by touch. */
@Tag("long")
class TouchIT {
  private static final String RAIN = "#station-page .plot:has([aria-label$=Precipitation])";
  private static final String TRACES = RAIN + " .u-over";
  private static final int SWIPE_STEPS = 8;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture node;
  private Browser browser;

  /** From 1 June 2021, 40 days of 1 mm in each hour. */
  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    var rows =
        new StringBuilder(
            "network,station,time,latitude,longitude,air_temperature[Cel],"
                + "lwe_thickness_of_precipitation_amount[mm]/3600s\n");
    for (int hour = 1; hour <= 40 * 24; hour++) {
      Instant time = Instant.parse("2021-06-01T00:00:00Z").plusSeconds(3_600L * hour);
      rows.append("uni,ROOF,").append(time).append(",50,10,10,1\n");
    }
    node.put(rows.toString().getBytes(UTF_8));
  }

  @BeforeEach
  void takePhone() throws Exception {
    browser = CHROMIUM.newBrowser();
    browser.emulatePhone();
  }

  @AfterEach
  void nothingFailed() throws Exception {
    if (browser != null) {
      browser.close();
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private void open(String page) throws Exception {
    browser.open("http://127.0.0.1:" + node.port() + "/#/" + page);
  }

  private void openChart() throws Exception {
    open("station?station=uni/ROOF&from=2021-06-01&to=2021-07-10&zone=UTC");
    browser.awaitText(RAIN, "total 960 mm");
    browser.until("!document.querySelector('#station-page [data-late]')");
  }

  @Test
  void theDraggedPeriodCanBeZoomedInto() throws Exception {
    openChart();
    browser.drag(TRACES, 0.75, 0.5);
    browser.awaitText(".extent", "2021-06-21 00:00 to 2021-06-30 23:59");
    browser.click(".period [value=zoom]");
    browser.awaitText(RAIN, "total 240 mm");
    assertThat(browser.value("location.hash")).contains("from=2021-06-21", "to=2021-06-30");
  }

  @Test
  void aVerticalSwipeOverAChartScrollsAndSelectsNothing() throws Exception {
    openChart();
    String traces = "document.querySelector('" + TRACES + "')";
    browser.value(traces + ".scrollIntoView({ block: 'center' })");
    String top = traces + ".getBoundingClientRect().top";
    double before = Double.parseDouble(browser.value(top));
    // Far enough sideways to select a period, were it a drag.
    swipe(TRACES, 30, 200);
    browser.until(top + " > " + (before + 100));
    assertThat(browser.value("document.querySelector('.period, .selection:not([hidden])')"))
        .isEqualTo("null");
  }

  @Test
  void theMapFollowsAFinger() throws Exception {
    open("map?view=50,10,8");
    browser.awaitText("#legend", "of 1 station");
    swipe("#map", 100, 50);
    // At zoom 8, the world is 65,536 pixels wide.
    double degreesPerPixel = 360 / 65_536.0;
    double north = 50 * degreesPerPixel * Math.cos(Math.toRadians(50));
    browser.eventually(() -> {
      String view = browser.value("new URLSearchParams(location.hash.split('?')[1]).get('view')");
      return assertThat(numbers(view))
          .containsExactly(new double[] {50 + north, 10 - 100 * degreesPerPixel, 8}, within(0.01));
    });
    assertThat(browser.value("location.hash")).as("a drag is no tap").doesNotContain("station=");
  }

  private static double[] numbers(String list) {
    return Arrays.stream(list.split(",", -1)).mapToDouble(Double::parseDouble).toArray();
  }

  /** Moves a finger from the centre of an element, by so many pixels to the right and down. */
  private void swipe(String selector, double right, double down) throws Exception {
    double[] from =
        numbers(
            browser.value(
                """
                (async (element) => {
                  for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
                  const { x, y, width, height } = element.getBoundingClientRect();
                  const centre = [x + width / 2, y + height / 2];
                  if (!element.contains(document.elementFromPoint(...centre))) throw new Error('it is covered');
                  return centre;
                })(document.querySelector('%s'))
                """
                    .formatted(selector)));
    String session = attach();
    for (int step = 0; step <= SWIPE_STEPS; step++) {
      double share = (double) step / SWIPE_STEPS;
      JsonObject point = JsonObject.of("x", from[0] + right * share, "y", from[1] + down * share);
      touch(session, step == 0 ? "touchStart" : "touchMove", JsonArray.of(point));
    }
    touch(session, "touchEnd", new JsonArray());
  }

  /** A further DevTools session of the only page. */
  private static String attach() throws Exception {
    JsonObject pages = JsonObject.of("filter", JsonArray.of(JsonObject.of("type", "page")));
    JsonArray targets = CHROMIUM.call("", "Target.getTargets", pages).getJsonArray("targetInfos");
    assertThat(targets).hasSize(1);
    JsonObject target =
        JsonObject.of("targetId", targets.getJsonObject(0).getString("targetId"), "flatten", true);
    return CHROMIUM.call("", "Target.attachToTarget", target).getString("sessionId");
  }

  private static void touch(String session, String type, JsonArray points) throws Exception {
    CHROMIUM.call(
        session, "Input.dispatchTouchEvent", JsonObject.of("type", type, "touchPoints", points));
  }
}
