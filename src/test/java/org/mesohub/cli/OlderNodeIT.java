package org.mesohub.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.terminal.ExitCode;

class OlderNodeIT {
  @ParameterizedTest
  @ValueSource(strings = {"get -s KSLC", "put -", "delete -s KSLC --yes"})
  void a_node_older_than_0_5_0_is_refused_before_it_receives_the_call(String command) {
    try (var node = new FakeNode(true)) {
      var err = new ByteArrayOutputStream();
      var console =
          new Console(
              new ByteArrayInputStream("time,air_temperature\n".getBytes(UTF_8)),
              new ByteArrayOutputStream(),
              new PrintStream(err, true, UTF_8),
              false,
              false,
              false,
              Map.of("MESOHUB_NODE", node.address()));

      assertThat(Cli.run(command.split(" "), console)).isEqualTo(ExitCode.REFUSED);
      assertThat(err.toString(UTF_8)).contains(node.address(), "install 0.5.0");
      assertThat(node.queries).isEmpty();
      assertThat(node.headers).isEmpty();
      assertThat(node.deletes).isEmpty();
    }
  }
}
