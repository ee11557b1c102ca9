package org.mesohub;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.LeakCheck;

/**
 * Runs the commands of the README, the tutorial, the how-to pages and the page of formats in a
 * temporary folder, on a free port.
 *
 * <p>An {@code sh} block must succeed silently. In a {@code console} block, each line after {@code
 * $} must print the lines below it, where an ellipsis matches any text within a line, and a line
 * with only an ellipsis matches any number of lines. A {@code text} block is not run. The jar is
 * already built, and {@code deploy/test.sh} is not run, because it runs this test.
 */
@Tag("long")
class ManualIT {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```");
  private static final String SEPARATOR = "--- end of step ---";
  private static final String ELLIPSIS = "\u2026";
  private static final long TIMEOUT_SECONDS = 180;

  private record Step(String command, String output) {}

  @TempDir Path root;
  private final int port = FreePorts.one();
  private final List<Process> processes = new ArrayList<>();

  @Test
  void the_readme_and_the_tutorial_work_as_printed() throws Exception {
    copyBuiltClone();
    List<Step> readme = steps("README.md");
    List<String> scripts = readme.get(0).command().lines().toList();
    assertThat(scripts).hasSize(2);
    assertThat(Path.of(scripts.get(1).split(" ")[0])).hasFileName("test.sh").isExecutable();

    quickstart(scripts.get(0));
    assertThat(root.resolve("node.yaml")).content().contains("listen:");
    run("readme", readme.subList(1, readme.size()));
    run("tutorial", steps("docs/start/tutorial.md"));
    var formats = new ArrayList<>(steps("docs/formats/files.md"));
    formats.add(0, new Step("export PATH=\"$PWD/deploy:$PATH\"", ""));
    run("formats", formats);
    run("howto", steps("docs/guides/questions.md"));
    run("maintain", steps("docs/guides/maintenance.md"));
    ProcessHandle node =
        processes
            .get(0)
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("java"))
            .findAny()
            .orElseThrow();
    LeakCheck.assertReleased(node.pid(), port, root.resolve("data"));

    try (Stream<Path> folders = Files.list(root.resolve("tmp"))) {
      Path plot =
          folders.map(f -> f.resolve("roof.png")).filter(Files::exists).findAny().orElseThrow();
      BufferedImage drawn = ImageIO.read(plot.toFile());
      BufferedImage shown = ImageIO.read(Path.of("docs/images/tutorial.png").toFile());
      // The height depends on the number of panels that have data.
      assertThat(drawn.getHeight()).isEqualTo(shown.getHeight());
      assertThat(drawn.getWidth()).isEqualTo(shown.getWidth());
    }
  }

  @AfterEach
  void stopProcesses() throws InterruptedException {
    for (Process process : processes) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroy();
      process.waitFor(30, TimeUnit.SECONDS);
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void copyBuiltClone() throws IOException {
    for (String folder : List.of("deploy", "src/main", "target", "tmp")) {
      Files.createDirectories(root.resolve(folder));
    }
    for (String file :
        List.of("pom.xml", "deploy/quickstart.sh", "deploy/tools.sh", "deploy/mesohub")) {
      Files.copy(Path.of(file), root.resolve(file), COPY_ATTRIBUTES);
    }
    Files.createSymbolicLink(
        root.resolve("target/mesohub.jar"),
        Path.of(System.getProperty("mesohub.jar")).toAbsolutePath());
  }

  private List<Step> steps(String page) throws IOException {
    List<Step> steps = new ArrayList<>();
    Matcher block = BLOCK.matcher(Files.readString(Path.of(page)).replace(":8080", ":" + port));
    while (block.find()) {
      assertThat(block.group(1)).as("language of a block in " + page).isIn("sh", "console", "text");
      if (block.group(1).equals("sh")) {
        steps.add(new Step(block.group(2), ""));
      } else if (block.group(1).equals("console")) {
        Arrays.stream(block.group(2).split("(?m)^\\$ "))
            .skip(1)
            .map(text -> text.split("\n", 2))
            .forEach(parts -> steps.add(new Step(parts[0], parts[1])));
      }
    }
    return steps;
  }

  /** Returns when the script has loaded its sample and waits for Ctrl-C. */
  private void quickstart(String command) throws Exception {
    // Without Maven on the PATH the script would install packages: fail instead.
    Process process =
        start(
            "quickstart",
            "hash mvn\nexport MESOHUB_JOIN=of-another-cluster MESOHUB_CA=system\nexec " + command);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!read("quickstart.err").contains("Ctrl-C")) {
      boolean exited = process.waitFor(100, TimeUnit.MILLISECONDS);
      assertThat(exited || System.nanoTime() > deadline).as(read("quickstart.err")).isFalse();
    }
    assertThat(read("quickstart.out")).contains("Planted faults", "stations.csv");
  }

  private void run(String name, List<Step> steps) throws Exception {
    assertThat(steps).anyMatch(step -> !step.output().isEmpty());
    String script =
        steps.stream().map(Step::command).collect(Collectors.joining("\necho " + SEPARATOR + "\n"));
    Process process = start(name, script);
    assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as(name + " finished").isTrue();
    assertThat(process.exitValue()).as(read(name + ".err")).isZero();
    String[] outputs = read(name + ".out").split(SEPARATOR + "\n", -1);
    assertThat(outputs).hasSameSizeAs(steps);
    for (int i = 0; i < outputs.length; i++) {
      String expected =
          steps.get(i).output().lines().map(ManualIT::linePattern).collect(Collectors.joining());
      assertThat(outputs[i]).as(steps.get(i).command()).matches(expected);
    }
  }

  private static String linePattern(String line) {
    return line.equals(ELLIPSIS)
        ? "(?:.*\n)*"
        : Pattern.quote(line).replace(ELLIPSIS, "\\E.*\\Q") + "\n";
  }

  private Process start(String name, String script) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
            .directory(root.toFile())
            .redirectOutput(root.resolve(name + ".out").toFile())
            .redirectError(root.resolve(name + ".err").toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(variable -> variable.startsWith("MESOHUB_"));
    environment.put("MESOHUB_PORT", String.valueOf(port));
    environment.put("MESOHUB_NODE", "127.0.0.1:" + port);
    environment.put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
    environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    environment.put("TMPDIR", root.resolve("tmp").toString());
    // Without a cache folder the launcher skips its class archive, which takes seconds to write.
    environment.put("XDG_CACHE_HOME", "/dev/null");
    environment.put("no_proxy", "127.0.0.1");
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }
}
