package org.mesohub;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.LeakCheck;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.delivery.SshServer;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/**
 * Runs the commands of the README, of the written pages for users, and of the pages of the public
 * server, of the lost machine and of deliveries in a temporary folder, on a free port.
 *
 * <p>An {@code sh} block must succeed silently. In a {@code console} block, each line after {@code
 * $} must print the lines below it, where an ellipsis matches any text within a line, and a line
 * with only an ellipsis matches any number of lines. Blocks in other languages are not run. The jar
 * is already built, and {@code deploy/test.sh} is not run, because it runs this test.
 */
@Tag("long")
class ManualIT {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\S*)\\n(.*?)^ *```");
  private static final String SEPARATOR = "--- end of step ---";
  private static final String ELLIPSIS = "\u2026";
  private static final long TIMEOUT_SECONDS = 600;

  /** What the JVM says of the options that this test gives it, in a step that shows its errors. */
  private static final String JVM_NOTE = "NOTE: Picked up JDK_JAVA_OPTIONS: .*\n";

  /** A list, so that a misspelt {@code console} fails instead of being skipped. */
  private static final List<String> LANGUAGES =
      List.of("sh", "console", "text", "json", "yaml", "python", "r", "java", "js");

  private static final Path TUTORIAL = Path.of("docs/start/tutorial.md");
  private static final Path QUESTIONS = Path.of("docs/guides/questions.md");

  /** Runs last, because it may change the sample. */
  private static final Path MAINTENANCE = Path.of("docs/guides/maintenance.md");

  /** GrpcPageIT runs it. */
  private static final Path GRPC = Path.of("docs/api/grpc.md");

  /** Pages print exact values only for these years of the station VALD. */
  private static final String FIXED_YEARS =
      """
      mesohub generate -q --mesonet --stations 1 --days 1096 --to 2018 -o sample
      mesohub put -q sample/weather-60min.csv >/dev/null
      """;

  private record Step(String command, String output) {}

  @TempDir Path root;
  private final int port = FreePorts.one();
  private final List<Process> processes = new ArrayList<>();

  @Test
  void the_readme_the_tutorial_and_the_questions_work_as_printed() throws Exception {
    runAfterTutorial(List.of(QUESTIONS));
  }

  /** Each page has a limit of its own. */
  @Test
  @Tag("thorough")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void all_pages_for_users_work_as_printed() throws Exception {
    runAfterTutorial(writtenPages());
  }

  private void runAfterTutorial(List<Path> pages) throws Exception {
    copyBuiltClone();
    List<Step> readme = steps(Path.of("README.md"));
    List<String> scripts = readme.get(0).command().lines().toList();
    assertThat(scripts).hasSize(2);
    assertThat(Path.of(scripts.get(1).split(" ")[0])).hasFileName("test.sh").isExecutable();

    quickstart(scripts.get(0));
    assertThat(root.resolve("node.yaml")).content().contains("listen:");
    run("readme", readme.subList(1, readme.size()));
    run("tutorial", steps(TUTORIAL));
    assertTutorialShowsItsPlot();

    runInEmptyFolder("years", List.of(new Step(FIXED_YEARS, "")));
    List<String> failures = new ArrayList<>();
    for (Path page : pages) {
      try {
        runInEmptyFolder(page.toString().replace('/', '-'), steps(page));
      } catch (AssertionError e) {
        failures.add(page + ": " + e.getMessage());
      }
    }
    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();

    ProcessHandle node =
        processes
            .get(0)
            .children()
            .filter(child -> child.info().command().orElse("").endsWith("java"))
            .findAny()
            .orElseThrow();
    LeakCheck.assertReleased(node.pid(), port, root.resolve("data"));
  }

  /** The pages with commands that run after the tutorial, in order. */
  private List<Path> writtenPages() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String folder : List.of("start", "guides", "formats", "reference", "api")) {
      try (Stream<Path> files = Files.list(Path.of("docs", folder))) {
        for (Path file : files.filter(one -> one.toString().endsWith(".md")).sorted().toList()) {
          if (!steps(file).isEmpty()) {
            pages.add(file);
          }
        }
      }
    }
    assertThat(pages).contains(MAINTENANCE, QUESTIONS, Path.of("docs/formats/files.md"));
    pages.removeAll(List.of(TUTORIAL, GRPC, MAINTENANCE));
    pages.add(MAINTENANCE);
    return pages;
  }

  private void assertTutorialShowsItsPlot() throws IOException {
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

  @Test
  void a_public_server_is_set_up_lost_and_restored_as_printed() throws Exception {
    var afterwards = new ArrayList<Step>();
    afterwards.add(new Step("mesohub stop-all; rm -r data", ""));
    afterwards.addAll(
        stepsOf(onLoopback(Files.readString(Path.of("docs/operations/lost-machine.md")))));
    runPublicServer("## Add TLS", afterwards);
  }

  /** OpenSSH's server stands in for the weather service. */
  @Test
  @Tag("thorough")
  void a_national_feed_and_a_growers_access_are_set_up_as_printed() throws Exception {
    copyBuiltClone();
    String yaml = "data: %s\nlisten: 127.0.0.1:%d\n".formatted(root.resolve("data"), port);
    try (var ssh = new SshServer(root);
        var _ = new NodeFixture(ConfigFile.parse("farm", yaml, root))) {
      String page =
          Files.readString(Path.of("docs/operations/deliveries.md"))
              .replace("ssh-keygen -q", ssh.keygen() + " -q")
              .replace("-f nws.key", "-f nws.key; cp nws.key.pub " + ssh.userKey + ".pub")
              .replace("sftp://farm@ftp.example.gov/incoming", ssh.url())
              .replace("SHA256:FINGERPRINT", ssh.fingerprint("ed25519"));
      runInEmptyFolder("deliveries", stepsOf(page));
      try (Stream<Path> files = Files.list(ssh.incoming)) {
        assertThat(files.findFirst().orElseThrow())
            .content()
            .contains(".AR MLLI4 20250602 Z DH1200/TAIRZ 68.0");
      }
    }
  }

  @Test
  @Tag("slow")
  void a_public_server_gains_tls_and_members_as_printed() throws Exception {
    certifyLoopback();
    runPublicServer("## One address for clients", List.of());
  }

  /**
   * Runs the page up to a heading, then its scheduled backup without the reader's variables, and
   * then further steps in the same shell.
   */
  private void runPublicServer(String end, List<Step> afterwards) throws Exception {
    String page = Files.readString(Path.of("docs/operations/public-server.md"));
    String text =
        onLoopback(page.substring(0, page.indexOf(end))).replace(":8443", ":" + FreePorts.one());
    copyBuiltClone();
    for (String program : List.of("mesohub", "crontab")) {
      Path copy = Files.createDirectories(root.resolve("bin")).resolve(program);
      try (InputStream script = getClass().getResourceAsStream("public-server/" + program)) {
        Files.copy(script, copy);
      }
      assertThat(copy.toFile().setExecutable(true)).isTrue();
    }
    var steps = new ArrayList<>(stepsOf(text));
    steps.add(
        0,
        new Step(
            "export PATH=\"$PWD/bin:$PATH\"; trap 'mesohub stop-all' EXIT; trap exit TERM\n[ ! -f trust.env ] || . ./trust.env",
            ""));
    steps.add(
        new Step(
            "unset MESOHUB_TOKEN; (unset MESOHUB_NODE; cd / && sh -c \"$(crontab -l | cut -d' ' -f6-)\" >&2); mesohub backup backups --list -f csv | cut -d, -f1 | sort",
            "1\n2\n" + ELLIPSIS));
    steps.addAll(afterwards);
    run("public", steps);
  }

  private static String onLoopback(String page) {
    return page.replaceAll("\\w+\\.example\\.org", "127.0.0.1");
  }

  /** Stands in for a public certificate authority, which the system trusts. */
  private void certifyLoopback() throws Exception {
    Authority authority =
        Authority.create("test", Instant.now(), Duration.ofDays(1), new SecureRandom());
    Certified issued =
        authority.node("weather", List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
    Files.writeString(root.resolve("fullchain.pem"), issued.certificatePem());
    Files.writeString(root.resolve("privkey.pem"), issued.keyPem());
    Files.writeString(root.resolve("ca.pem"), authority.certified().certificatePem());
    Files.writeString(
        root.resolve("trust.env"),
        """
        keytool -importcert -noprompt -file ca.pem -keystore trusted.p12 -storepass password
        export CURL_CA_BUNDLE=$PWD/ca.pem
        JDK_JAVA_OPTIONS+=" -Djavax.net.ssl.trustStore=$PWD/trusted.p12 -Djavax.net.ssl.trustStorePassword=password"
        """);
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

  private List<Step> steps(Path page) throws IOException {
    return stepsOf(Files.readString(page));
  }

  private List<Step> stepsOf(String page) {
    List<Step> steps = new ArrayList<>();
    Matcher block = BLOCK.matcher(page.replace(":8080", ":" + port));
    while (block.find()) {
      assertThat(block.group(1)).as("language of " + block.group()).isIn(LANGUAGES);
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

  private void runInEmptyFolder(String name, List<Step> steps) throws Exception {
    var all = new ArrayList<>(steps);
    // The pages start hundreds of commands, so the launcher's class archives pay off.
    all.add(
        0,
        new Step(
            "export PATH=\"$PWD/deploy:$PATH\" XDG_CACHE_HOME=$PWD/tmp; cd \"$(mktemp -d)\"", ""));
    execute(name, all);
  }

  /** Runs steps in the root of the clone. */
  private void run(String name, List<Step> steps) throws Exception {
    assertThat(steps).anyMatch(step -> !step.output().isEmpty());
    execute(name, steps);
  }

  private void execute(String name, List<Step> steps) throws Exception {
    String script =
        steps.stream().map(Step::command).collect(Collectors.joining("\necho " + SEPARATOR + "\n"));
    Process process = start(name, script);
    assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as(name + " finished").isTrue();
    assertThat(process.exitValue()).as(read(name + ".err")).isZero();
    String[] outputs = read(name + ".out").replaceAll(JVM_NOTE, "").split(SEPARATOR + "\n", -1);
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
