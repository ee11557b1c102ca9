package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeProcess;

/** SIGHUP to a real process. */
@Tag("long")
class ReloadSignalIT {
  @TempDir Path folder;

  private static String settings(String token, String more) {
    return "log: {audit: audit.log}\nsecurity: {%s tokens: [{principal: ops, token: %s, rights: [read]}]}\n"
        .formatted(more, token);
  }

  private long reloads(String outcome) throws IOException {
    return Files.readAllLines(folder.resolve("audit.log")).stream()
        .map(JsonObject::new)
        .filter(line ->
            line.getString("action").equals("reload") && line.getString("outcome").equals(outcome))
        .count();
  }

  private void reload(NodeProcess node, String yaml, String outcome) throws Exception {
    long before = reloads(outcome);
    Files.writeString(folder.resolve("data.yaml"), yaml);
    new ProcessBuilder("sh", "-c", "kill -" + signal() + " " + node.pid()).start().waitFor();
    while (reloads(outcome) == before) {
      assertThat(node.isAlive()).isTrue();
      Thread.sleep(20);
    }
  }

  /** A build under nohup passes its ignored SIGHUP on to the node. */
  private static String signal() throws Exception {
    return new ProcessBuilder("sh", "-c", "kill -HUP $$").start().waitFor() == 0 ? "USR1" : "HUP";
  }

  @Test
  @Timeout(120)
  void tokens_and_anonymous_access_change_and_an_invalid_file_changes_nothing() throws Exception {
    try (var node = new NodeProcess(folder.resolve("data"), settings("old-token", ""))) {
      var http = new HttpProbe(node.port());
      String path = "/v2/networks?token=";
      InputStream subscription = http.open("/events?&token=old-token");

      reload(node, settings("new-token", "anonymus: [read],"), "FAILED");
      http.get(path + "old-token").expect(200);
      http.get(path + "new-token").expect(401);
      assertThat(http.get("/metrics").text()).contains("mesohub_config_last_reload_successful 0");

      reload(
          node,
          settings(
              "new-token",
              "anonymous: [read], rateLimit: {requestsPerMinute: 1, burst: 2}, trustedProxies: [127.0.0.1],"),
          "OK");
      http.get(path + "old-token").expect(401);
      assertThatThrownBy(subscription::readAllBytes).isInstanceOf(IOException.class);
      http.get(path).expect(200);
      http.send(http.json("Days", "{}")).expect(200);
      assertThat(http.get(path).expect(429).header("retry-after")).isNotEmpty();
      http.send(http.json("Days", "{}")).expect(429);
      http.get(path, "x-forwarded-for", "192.0.2.1").expect(200);
      http.get(path + "new-token").expect(200);
      assertThat(folder.resolve("audit.log"))
          .content()
          .contains("exceeds the rate limit", "unknown token")
          .doesNotContain("-token");
    }
  }
}
