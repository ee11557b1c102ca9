package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.ChildJvm;
import org.mesohub.FreePorts;

/** The administrator's token of a new node that other machines can reach. */
class FirstStartIT {
  private static final String SUPPLIED = "a-token-from-a-script";

  private final HttpProbe http = new HttpProbe(FreePorts.one());

  @TempDir Path folder;
  private Process node;

  @AfterEach
  void kill() {
    node.destroyForcibly().onExit().join();
  }

  private void start(Map<String, String> environment) throws IOException {
    ProcessBuilder command =
        ChildJvm.withClassPath("org.mesohub.Mesohub", "serve", "--listen", "0.0.0.0:" + http.port())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile());
    command.environment().putAll(environment);
    node = command.start();
  }

  private void awaitLog(String text) throws InterruptedException {
    NodeFixture.eventually(
        text, () -> assertThat(folder.resolve("log")).content(UTF_8).contains(text));
  }

  private int listTokens(String token) {
    return http.send(
            http.request(
                    "/mesohub.v1.SettingsService/ListTokens",
                    "Authorization",
                    "Bearer " + token,
                    "Content-Type",
                    "application/json")
                .POST(java.net.http.HttpRequest.BodyPublishers.ofString("{}")))
        .status();
  }

  @Test
  void a_token_is_shown_once_even_after_a_failed_start() throws Exception {
    try (var taken = new ServerSocket(http.port())) {
      start(Map.of("MESOHUB_ADMIN_TOKEN", SUPPLIED));
      assertThat(node.waitFor()).as("with the port %d taken", taken.getLocalPort()).isEqualTo(3);
    }

    start(Map.of());
    awaitLog("#token=");
    var link =
        Pattern.compile("http://localhost:" + http.port() + "/#token=(\\w+)")
            .matcher(Files.readString(folder.resolve("log")));
    assertThat(link.find()).isTrue();
    assertThat(listTokens(link.group(1))).isEqualTo(200);
    assertThat(listTokens(SUPPLIED)).isEqualTo(401);
    http.get("/stats.csv?var=air_temperature").expect(401);
    NodeFixture.eventually(
        "the end of the start",
        () -> assertThat(folder.resolve("data/first-token")).doesNotExist());

    kill();
    start(Map.of("MESOHUB_ADMIN_TOKEN", SUPPLIED));
    awaitLog("gRPC and HTTP on");
    assertThat(listTokens(link.group(1))).isEqualTo(200);
    assertThat(listTokens(SUPPLIED)).isEqualTo(401);
    assertThat(folder.resolve("log")).content(UTF_8).doesNotContain("mht_");
  }

  @Test
  void a_script_supplies_the_token() throws Exception {
    start(Map.of("MESOHUB_ADMIN_TOKEN", "short"));
    assertThat(node.waitFor()).isEqualTo(2);
    assertThat(folder.resolve("data")).doesNotExist();

    Path file = Files.writeString(folder.resolve("secret"), SUPPLIED + "\n");
    start(Map.of("MESOHUB_ADMIN_TOKEN_FILE", file.toString()));
    awaitLog("gRPC and HTTP on");
    assertThat(listTokens(SUPPLIED)).isEqualTo(200);
    assertThat(folder.resolve("log")).content(UTF_8).doesNotContain(SUPPLIED, "mht_");
  }

  @Test
  void a_folder_with_data_gets_no_token() throws Exception {
    new NodeFixture(folder.resolve("data")).close();
    start(Map.of());
    assertThat(node.waitFor()).isEqualTo(2);
    awaitLog("mesohub token create");
  }
}
