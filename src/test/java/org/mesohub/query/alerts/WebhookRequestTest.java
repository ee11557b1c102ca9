package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.api.config.AlertSettings.Body;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertMessage;

class WebhookRequestTest {
  static final MessageText TEXT = new MessageText("c", "https://wx.example.org/");
  private static final long NOON = 1_751_371_200_000_000L;

  static AlertMessage message(String name, int count) {
    var message =
        AlertMessage.newBuilder()
            .setId("1")
            .setAlert("frost")
            .setWhen("temperature < 0 Cel")
            .setState("firing")
            .setCount(count);
    for (int i = 0; i < count; i++) {
      message.addStations(
          AlertLedger.entry(new StationKey("uni", "S" + i), NOON)
              .setName(name)
              .setValue("-2.000")
              .setUnit("Cel")
              .setZone("Europe/Berlin"));
    }
    return message.build();
  }

  @Test
  void a_message_has_the_name_local_time_a_rounded_value_and_a_link() {
    assertThat(TEXT.text(message("Roof", 1)).lines())
        .containsExactly(
            "frost firing: uni/S0 (Roof)",
            "uni/S0 (Roof): -2.0 °C at 1 Jul 14:00 CEST",
            "https://wx.example.org/#/station?station=uni/S0",
            "Rule: temperature < 0 °C");
  }

  @ParameterizedTest
  @CsvSource({
    "63.60160,mm,63.6 mm",
    "99230,Pa,992.3 hPa",
    "-0.0400,Cel,-0.04 °C",
    "28.44,[degF],28.4 °F",
    "open,'',open"
  })
  void a_window_shows_its_period(String value, String unit, String shown) {
    var one =
        AlertLedger.entry(new StationKey("n", "A&B"), NOON)
            .setFromUs(NOON - 3_600_000_000L)
            .setValue(value)
            .setUnit(unit)
            .build();
    assertThat(TEXT.line(one).text())
        .isEqualTo("n/A&B: " + shown + " from 1 Jul 11:00 UTC to 1 Jul 12:00 UTC");
    assertThat(TEXT.line(one).link()).endsWith("=n/A%26B");
  }

  @ParameterizedTest
  @CsvSource({"slack,4000", "discord,2000", "teams,14000", "googlechat,4000", "ntfy,4096"})
  void a_body_fits_its_service_counts_the_rest_and_mentions_nobody(Body body, int limit) {
    String name = "<!here> <users/all> @everyone [x](y)\n" + "雪".repeat(500);
    String sent = WebhookRequest.of(body, message(name, 80), TEXT).body();
    int listed = sent.split("station=", -1).length - 1;
    assertThat(listed).isPositive();
    assertThat(sent.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(limit);
    assertThat(sent)
        .contains("and " + (80 - listed) + " more")
        .doesNotContain("<!here", "<users", "@everyone", "](");
  }

  private static JsonObject json(Body body) {
    return new JsonObject(WebhookRequest.of(body, message("*R&D*", 1), TEXT).body());
  }

  @Test
  void each_service_gets_its_own_keys_and_escapes() {
    assertThat(json(Body.slack).getString("text")).contains("R&amp;D", "&lt; 0");
    assertThat(json(Body.discord).getString("content")).contains("\\*R&D\\*", "org/#/station");
    assertThat(json(Body.discord).getJsonObject("allowed_mentions").getJsonArray("parse"))
        .isEmpty();
    assertThat(json(Body.googlechat).fieldNames()).containsExactly("text");
    assertThat(
            json(Body.teams)
                .getJsonArray("attachments")
                .getJsonObject(0)
                .getJsonObject("content")
                .getJsonArray("body"))
        .hasSize(3);
    assertThat(json(Body.json).fieldNames())
        .containsExactly(
            "id", "text", "cluster", "alert", "when", "state", "time", "count", "stations");
  }

  @Test
  void the_text_of_the_default_body_lists_fifty_stations() {
    JsonObject json = TEXT.json(message("<!channel>", 80));
    assertThat(json.getJsonArray("stations")).hasSize(80);
    assertThat(json.getString("text")).contains("and 30 more").doesNotContain("<!");
  }
}
