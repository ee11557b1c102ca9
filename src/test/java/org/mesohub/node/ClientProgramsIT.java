package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards that confine clients to loopback. No test here addresses another host. */
@Tag("long")
class ClientProgramsIT {
  @TempDir Path folder;

  private String raise(String event, String host) throws IOException {
    return ClientPrograms.python(folder, "sys", "raise_audit_event.py", event, host);
  }

  @Test
  void pythonEndsBeforeItReachesAnotherHostEvenIfErrorsAreCaught() throws IOException {
    for (String event : new String[] {"socket.getaddrinfo", "socket.connect", "socket.sendto"}) {
      assertThat(raise(event, "127.0.0.2")).contains("allowed");
      assertThatThrownBy(() -> raise(event, "host.invalid"))
          .hasMessageContaining("only loopback: " + event + " host.invalid");
    }
  }

  @Test
  void aRequestToTheProxyFailsAProgramThatSucceeds() {
    String script =
        """
        exec 3<>"/dev/tcp/127.0.0.1/${https_proxy##*:}"
        echo 'GET /trapped HTTP/1.1' >&3
        cat <&3
        true
        """;
    assertThatThrownBy(() -> ClientPrograms.run(folder, "bash", "-c", script))
        .hasMessageContainingAll("only loopback", "GET /trapped");
  }
}
