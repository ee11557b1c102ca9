package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** The events of ChirpStack's HTTP integration, which posts each only once. */
class ChirpStackIT {
  private static final String MAPPING =
      """
      station=deviceInfo.deviceName
      time=time
      air_temperature[Cel]=object.temperature
      relative_humidity[%]=object.humidity
      battery[%]=object.battery\
      """;

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static HttpProbe.Reply post(String network, String event, String type, String body) {
    var http = new HttpProbe(node.port());
    String path =
        "/observations?network=%s&mapping=%s&event=%s"
            .formatted(network, URLEncoder.encode(MAPPING, StandardCharsets.UTF_8), event);
    return http.send(http.request(path, "Content-Type", type).POST(BodyPublishers.ofString(body)));
  }

  private static HttpProbe.Reply post(String network, String event, int minute, String object) {
    String body =
        "{'time':'2024-07-18T09:%d:00+00:00','deviceInfo':{'deviceName':'roof'},'fPort':85,'object':{%s}}";
    return post(
        network, event, "application/json", body.formatted(minute, object).replace('\'', '"'));
  }

  @Test
  void a_key_that_an_uplink_lacks_is_a_missing_value() {
    post("lora", "up", 10, "'temperature':3.7,'humidity':81").expect(200);
    post("lora", "up", 20, "'temperature':3.9,'humidity':80,'battery':97").expect(200);
    post("lora", "up", 30, "'humidity':79").expect(200);

    assertThat(new NodeClient(node.port()).table("lora", "time,air_temperature,relative_humidity"))
        .containsExactly(
            "2024-07-18T09:10:00Z,3.7,81.0",
            "2024-07-18T09:20:00Z,3.9,80.0",
            "2024-07-18T09:30:00Z,NaN,79.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"join", "status", "ack", "txack", "log", "location", "integration"})
  void other_events_succeed_and_store_nothing(String event) {
    long commit = node.status().getCommit();
    post("events", event, 10, "'temperature':3.7").expect(200);
    assertThat(node.status().getCommit()).isEqualTo(commit);
  }

  @Test
  void an_uplink_with_none_of_the_mapped_keys_is_refused() {
    assertThat(post("wrong", "up", 10, "'temp':3.7").expect(400).text()).contains("object.temp");
  }

  @Test
  void the_station_and_the_time_are_required() {
    post("bare", "up", "application/json", "{\"object\":{\"temperature\":3.7}}").expect(400);
  }

  @Test
  void a_table_must_have_all_mapped_columns() {
    String table = "time,deviceInfo.deviceName,object.temperature\n2024-07-18T09:10Z,roof,3.7\n";
    post("table", "up", "text/csv", table).expect(400);
  }
}
