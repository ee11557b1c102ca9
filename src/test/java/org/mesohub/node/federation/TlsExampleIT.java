package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;

/** Runs the example in conf/federation/tls with the commands of its README, on free ports. */
@Tag("long")
@Tag("thorough")
class TlsExampleIT {
  private static final Path EXAMPLE = Path.of("conf/federation/tls");

  @TempDir Path root;

  @Test
  @SuppressWarnings("try") // the nodes are used through the command line
  void a_query_at_one_cluster_returns_the_rows_of_both() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    Path copy = Files.createDirectories(root.resolve(EXAMPLE));
    for (String name : List.of("setup.sh", "utah.yaml", "idaho.yaml", "README.md")) {
      Files.writeString(
          copy.resolve(name),
          Files.readString(EXAMPLE.resolve(name))
              .replace(":8441", ":" + ports.get(0))
              .replace(":8442", ":" + ports.get(1))
              .replace("./data-", root + "/data-"));
    }
    Files.createSymbolicLink(
        Files.createDirectory(root.resolve("target")).resolve("mesohub.jar"),
        Path.of(System.getProperty("mesohub.jar")).toAbsolutePath());
    shell("sh conf/federation/tls/setup.sh");
    String commands = Files.readString(copy.resolve("README.md")).split("```(sh)?")[3];

    try (var utah = new NodeFixture(ConfigFile.read(copy.resolve("utah.yaml")));
        var idaho = new NodeFixture(ConfigFile.read(copy.resolve("idaho.yaml")))) {
      assertThat(shell(commands)).containsPattern("KSLC.*50\\.5").containsPattern("KBOI.*40\\.2");
    }
  }

  private String shell(String commands) throws Exception {
    Path output = root.resolve("output.txt");
    var builder =
        new ProcessBuilder("sh", "-ec", commands)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    Process process = builder.start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroy();
    }
  }
}
