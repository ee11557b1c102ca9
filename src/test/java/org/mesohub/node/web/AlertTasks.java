package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.mesohub.node.alerts.Hook;

/** Setting up alerts, through to their messages. */
record AlertTasks(ManagedNode node) {
  /** An administrator names the destination, which the manager then uses. */
  void frost() throws Exception {
    var rows = new StringBuilder("station,time,air_temperature[Cel]\n");
    for (int age = 72; age > 0; age--) {
      rows.append(
          "PEAR,%s,%s\n"
              .formatted(
                  node.now().minusSeconds(3_600L * age), age % 24 == 12 ? age / 24 - 0.5 : 6));
    }
    node.put("network=pears", rows.toString().getBytes(UTF_8));
    try (var hook = new Hook()) {
      try (User admin = node.signIn(ManagedNode.ADMIN, "desktop")) {
        admin
            .sees("Sign out")
            .choose("Units", "°F")
            .press("Alerts")
            .press("Add alert")
            .choose("Kind", "Heat")
            .sees("Mail is not set up");
        admin.choose("Watch", "Some networks").press("pears").choose("Send to", "Webhook");
        admin.sees("at the 1 station").fill("Webhook address", hook.url()).press("Save");
        admin.in("heat", "95 °F").press("Edit");
        assertThat(admin.valueOf("Webhook address")).isEmpty();
        admin.fill("Temperature above (°F)", "42").sees("fired 4 times"); // 6 °C is 42.8 °F
        admin.fill("Temperature above (°F)", "43").sees("Would not have fired").press("Save");
        admin.sees("above 43 °F in pears");
      }
      try (User user = node.signIn(ManagedNode.MANAGER, "desktop")) {
        user.sees("Sign out")
            .press("Alerts")
            .press("Add alert")
            .choose("Watch", "Some networks")
            .press("pears");
        user.choose("Kind", "Strong gusts").sees("is unknown", "can test: pears/PEAR");
        user.choose("Kind", "Station silent").sees("Would not have fired");
        user.choose("Kind", "Low battery").sees("is unknown");
        user.choose("Kind", "Other variable").choose("Variable", "Temperature (");
        user.fill("Threshold", "5").sees("fired 4 times").choose("Kind", "Frost");
        user.sees("fired 1 time in the last 30 days, at 1 of 1 station");
        user.fill("Temperature below (°C)", "2").sees("fired 3 times", "only some of the days");
        user.choose("Send to", "Same as heat").press("Send a test").sees("The test was sent");
        assertThat(message(hook)).startsWith("frost test");
        user.press("Save").sees("Temperature below 2 °C in pears");

        put("pears", "air_temperature[Cel]", "PEAR", "-2");
        assertThat(message(hook)).contains("pears/PEAR: -2.0 °C", "Rule: temperature < 2 °C");
        dismissFrost(user);
        user.press("Alerts").in("frost").sees("Firing at pears/PEAR");
        assertThat(user.look("alerts").in("heat").isOffered("Edit")).isFalse();
        user.in("frost").press("Remove");
        user.sees("no longer be reported").press("Remove").seesNo("frost");
      }
      remove("heat");
    }
  }

  private static void dismissFrost(User user) throws Exception {
    String text = "frost: Temperature below 2 °C, since";
    user.press("Attention").in("pears/PEAR", text).press("Dismiss");
    user.fill("Reason", "sprinklers are on").press("Dismiss").sees("PEAR: dismissed");
    user.in("Being dealt with").sees(text);
    assertThat(user.text()).containsOnlyOnce(text);
    assertThat(user.look("attention-alert").in(text).isOffered("Dismiss")).isFalse();
  }

  /** INMET's files have six hours above 30 mm in December, of which two at A603 are consecutive. */
  void heavyRain() throws Exception {
    String amount = "lwe_thickness_of_precipitation_amount[mm]/3600s";
    node.withInmet();
    put("gauges", amount, "DRY", "0");
    try (var hook = new Hook();
        User user = node.signIn(ManagedNode.MANAGER, "phone")) {
      var chat = JsonObject.of("name", "chat", "when", "silent", "networks", List.of("gauges"));
      node.call("AlertService/Set", chat.put("webhook", hook.url()));
      user.press("Menu").press("Alerts").press("Add alert").choose("Kind", "Heavy rain");
      user.choose("Watch", "Some networks").press("inmet").press("gauges");
      user.sees("fired 5 times in the last 30 days, at 5 of").press("Cases");
      user.in("A611").sees("41 mm at 2022-12-30");
      user.in("A624").sees("55.2 mm at 2022-12-11");
      user.choose("Send to", "Same as chat").look("alert-form").press("Save");
      user.sees("Precipitation above 30 mm within 1 hour in gauges, inmet");

      Instant reported = node.now();
      put("gauges", amount, "WET", "63.6");
      assertThat(message(hook)).startsWith("rain firing: gauges/WET").contains("63.6 mm from");
      user.press("Attention").in("gauges/WET", "rain: ").press("Flag");
      assertThat(user.valueOf("Values")).isEqualTo("Precipitation, in a period");
      assertThat(reported.minus(Duration.ofMinutes(59)).toString())
          .startsWith(user.valueOf("From") + ":");
      user.press("Cancel").in("gauges/WET", "rain: ").press("Show");
      user.seesNo("What needs attention").sees("63.6 mm");
      remove("rain");
      remove("chat");
    }
  }

  /** The margin is in °F, although the page shows °C. */
  void editKeepsOtherKeys() throws Exception {
    var rule =
        new JsonObject(
            """
            {"name": "icy", "when": "TMPF <= 30 [degF]", "for": "45m", "resolveAfter": "3h", "margin": "4", "scope": "local",
             "networks": ["gone"], "stations": ["X"], "noMessages": true, "author": "ops"}
            """);
    node.call("AlertService/Set", rule);
    try (User admin = node.signIn(ManagedNode.ADMIN, "desktop")) {
      admin.sees("Sign out").press("Alerts").in("icy").press("Edit");
      admin
          .fill("Temperature at most (°F)", "28")
          .sees("is unknown")
          .look("alert-edit")
          .press("Save");
      admin.sees("at most 28 °F for 45 minutes at X in gone");
    }
    var rules = node.call("AlertService/List", JsonObject.of("name", "icy")).getJsonArray("rules");
    assertThat(rules.getJsonObject(0).getJsonObject("definition"))
        .isEqualTo(rule.put("when", "TMPF <= 28 [degF]"));
    remove("icy");
  }

  private void put(String network, String heading, String station, String value) {
    String file = "station,time,%s\n%s,%s,%s\n".formatted(heading, station, node.now(), value);
    node.put("network=" + network, file.getBytes(UTF_8));
  }

  private String message(Hook hook) throws InterruptedException {
    return hook.next(() -> node.advance(Duration.ofSeconds(1))).getString("text");
  }

  private void remove(String name) {
    node.call("AlertService/Remove", JsonObject.of("name", name));
  }
}
