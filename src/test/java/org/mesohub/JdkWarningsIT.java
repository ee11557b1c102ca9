package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.node.LeakCheck;

/** Nodes and clients print no warnings on the JDKs that are installed. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
class JdkWarningsIT {
  private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");
  private static final String JAR =
      Path.of(System.getProperty("mesohub.jar")).toAbsolutePath().toString();

  private static final String LAUNCHER = "'" + Path.of("deploy/mesohub").toAbsolutePath() + "'";
  private static final String BARE =
      "java -XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow -jar \"$MESOHUB_JAR\"";
  private static final String GET = " get --from 2024-01-01 --to 2024-01-02 -f csv";

  /** Warnings of and about the JVM. A node's own, such as of a slow disk, depend on the machine. */
  private static final String WARNING =
      "WARNING|\\[(warning|error)|VM warning|Unsafe|--add-opens|ExitOnOutOfMemoryError";

  private record Run(Process process, Path log) {}

  @TempDir Path folder;
  private final int port = FreePorts.one();
  private final List<Run> runs = new ArrayList<>();

  @Test
  @Tag("thorough")
  void theLauncherOnTheNewestJdk() throws Exception {
    Path jdk = jdksByVersion().lastEntry().getValue();
    Run node = serve(jdk, LAUNCHER);
    putAndGet(jdk, LAUNCHER);
    stop(node);
  }

  /** No manifest can allow what the libraries do with Unsafe, but the documented option does. */
  @Test
  void theBareJarOnTheNewestJdk() throws Exception {
    Path jdk = jdksByVersion().lastEntry().getValue();
    Run node = serve(jdk, BARE);
    putAndGet(jdk, BARE);
    stop(node);
  }

  /** The jar has only a part of Bouncy Castle, unlike the class path of other tests. */
  @Test
  void theBareJarMakesCertificates() throws Exception {
    Path jdk = jdksByVersion().lastEntry().getValue();
    succeed(jdk, BARE + " cert authority -o ca");
    succeed(jdk, BARE + " cert node a --host a.invalid --host ::1 --authority ca -o nodes");

    assertThat(succeed(jdk, "openssl verify -x509_strict -CAfile ca/authority.pem nodes/a.pem"))
        .contains("nodes/a.pem: OK");
  }

  @Test
  void theLauncherRefusesAnOlderJava() throws Exception {
    Path old = folder.resolve("old");
    Files.createDirectories(old.resolve("bin"));
    Files.writeString(old.resolve("release"), "JAVA_VERSION=\"21.0.4\"\n");
    assertThat(Files.createFile(old.resolve("bin/java")).toFile().setExecutable(true)).isTrue();

    assertThat(finish(start(old, LAUNCHER + " --version"), 2))
        .contains("is Java 21: install Java 25 or newer");
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("jdks")
  void theLauncher(Path jdk) throws Exception {
    Run node = serve(jdk, LAUNCHER);
    putAndGet(jdk, LAUNCHER);
    // The first get created the class archive, and this one uses it.
    assertThat(succeed(jdk, LAUNCHER + GET)).contains("ROOF");
    stop(node);
  }

  /** The training run is a cluster of three nodes. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("jdks")
  void aCluster(Path jdk) throws Exception {
    succeed(jdk, BARE + " serve --training");
  }

  @AfterEach
  void killProcesses() throws InterruptedException {
    for (Run run : runs) {
      run.process().destroyForcibly().waitFor();
    }
  }

  static Collection<Path> jdks() throws IOException {
    return jdksByVersion().values();
  }

  private static NavigableMap<Integer, Path> jdksByVersion() throws IOException {
    var homes = new ArrayList<Path>();
    Path installed = Path.of("/usr/lib/jvm");
    if (Files.isDirectory(installed)) {
      try (Stream<Path> listed = Files.list(installed)) {
        listed.forEach(homes::add);
      }
    }
    var jdks = new TreeMap<Integer, Path>();
    for (Path home : homes) {
      if (Files.exists(home.resolve("release")) && Files.exists(home.resolve("bin/java"))) {
        Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
        if (version.find()) {
          jdks.put(Integer.parseInt(version.group(1)), home);
        }
      }
    }
    jdks.put(Runtime.version().feature(), Path.of(System.getProperty("java.home")));
    return jdks.tailMap(25, true);
  }

  private Run serve(Path jdk, String program) throws Exception {
    Files.writeString(folder.resolve("node.yaml"), "listen: 127.0.0.1:" + port);
    Run node = start(jdk, program + " serve --config node.yaml");
    while (!isReady()) {
      boolean exited = node.process().waitFor(100, TimeUnit.MILLISECONDS);
      assertThat(exited).as(Files.readString(node.log())).isFalse();
    }
    return node;
  }

  private boolean isReady() {
    try {
      URI.create("http://127.0.0.1:" + port + "/health/ready").toURL().openStream().close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void putAndGet(Path jdk, String program) throws Exception {
    Files.writeString(
        folder.resolve("roof.csv"),
        "station,time,air_temperature (degC)\nROOF,2024-01-01T12:00Z,21.5\n");
    succeed(jdk, program + " put roof.csv");
    assertThat(succeed(jdk, program + GET)).contains("ROOF", "21.5");
  }

  private String succeed(Path jdk, String command) throws Exception {
    return finish(start(jdk, command), 0);
  }

  private void stop(Run node) throws Exception {
    LeakCheck.assertReleased(node.process().pid(), port, folder.resolve("data"));
    node.process().destroy();
    finish(node, 143);
  }

  private static String finish(Run run, int expectedCode) throws Exception {
    int code = run.process().waitFor();
    String output = Files.readString(run.log());
    assertThat(code).as(output).isEqualTo(expectedCode);
    // On a busy machine the node logs the stacks of blocked threads.
    assertThat(output.replaceAll("(?m)^\\tat .*$", "")).doesNotContainPattern(WARNING);
    return output;
  }

  private Run start(Path jdk, String command) throws IOException {
    Path log = folder.resolve(runs.size() + ".log");
    var builder =
        new ProcessBuilder("bash", "-c", "exec " + command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    var environment = builder.environment();
    environment.clear();
    environment.put("PATH", jdk.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("HOME", folder.toString());
    environment.put("MESOHUB_JAR", JAR);
    environment.put("MESOHUB_NODE", "127.0.0.1:" + port);
    Run run = new Run(builder.start(), log);
    runs.add(run);
    return run;
  }
}
