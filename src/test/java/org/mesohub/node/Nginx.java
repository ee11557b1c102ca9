package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real nginx, with its files in a folder. */
public final class Nginx implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/nginx");

  private final Process process;

  public static void assumeInstalled() {
    assumeTrue(Files.isExecutable(PROGRAM), "no nginx: install Debian's nginx-light");
  }

  /** Starts it with the content of an {@code http} block, and waits until it listens. */
  public Nginx(Path folder, String http) throws IOException, InterruptedException {
    String paths =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining());
    Files.writeString(
        folder.resolve("nginx.conf"),
        "daemon off; master_process off; pid nginx.pid; error_log stderr; events {} http { access_log access.log; %s%n%s }"
            .formatted(paths, http));
    Path log = folder.resolve("nginx.log");
    process =
        new ProcessBuilder(
                PROGRAM.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    NodeFixture.eventually(
        "nginx starts",
        () -> assertThat(Files.exists(folder.resolve("nginx.pid")) || !process.isAlive()).isTrue());
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
  }

  /** conf/nginx.conf for three members on loopback, with the files cert.pem and key.pem. */
  public static String cluster(
      int port, List<Integer> members, int consolePort, List<Integer> consoles) throws IOException {
    String text =
        Files.readString(Path.of("conf/nginx.conf"))
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace("listen 8090", "listen 127.0.0.1:" + consolePort)
            .replace("/etc/ssl/certs/weather.pem", "cert.pem")
            .replace("/etc/ssl/private/weather.key", "key.pem");
    for (int i = 0; i < 3; i++) {
      String host = "n" + (i + 1) + ".example.org";
      text =
          text.replace(host + ":8080", "127.0.0.1:" + members.get(i))
              .replace(host + ":8090", "127.0.0.1:" + consoles.get(i));
    }
    return text;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
