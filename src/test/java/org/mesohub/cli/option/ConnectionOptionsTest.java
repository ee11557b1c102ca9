package org.mesohub.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;

class ConnectionOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "https://localhost, localhost:443",
    "HTTP://localhost/, localhost:80",
    "http://[::1]:81, [::1]:81"
  })
  void a_url_has_a_default_port(String url, String node) {
    try (var client = connect(url, "")) {
      assertThat(client.node()).hasToString(node);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://localhost/weather, '', a path cannot",
    "https://localhost?token=hunter2, '', a path cannot",
    "https://me:hunter2@localhost, '', MESOHUB_TOKEN",
    "ftp://localhost, '', expected http",
    "https://localhost, none, disagree",
    "http://localhost, system, disagree",
    "'https://localhost,http://localhost', '', disagree"
  })
  void an_unusable_url_is_refused(String url, String authority, String message) {
    assertThatThrownBy(() -> connect(url, authority))
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  private static NodeClient connect(String node, String authority) {
    var out = new PrintStream(OutputStream.nullOutputStream());
    return new ConnectionOptions()
        .connect(
            new Console(
                InputStream.nullInputStream(),
                out,
                out,
                false,
                false,
                false,
                Map.of("MESOHUB_NODE", node, "MESOHUB_CA", authority)));
  }
}
