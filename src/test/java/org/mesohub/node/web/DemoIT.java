package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.ClientPrograms;

/** Runs {@code mesohub demo} and its printed commands. Its screenshot "demo" is the README's. */
@Tag("slow")
class DemoIT {
  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;
  private Path temporary;
  private Process demo;

  @BeforeEach
  void start() throws IOException {
    temporary = Files.createDirectory(folder.resolve("it's temporary"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // A build in the background ignores SIGINT, and its children would inherit that.
    demo =
        new ProcessBuilder(
                "env",
                "--default-signal",
                "MESOHUB_JOIN=of-another-cluster",
                "setsid",
                java,
                "-Djava.io.tmpdir=" + temporary,
                "-jar",
                System.getProperty("mesohub.jar"),
                "demo")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    demo.destroy();
    demo.waitFor();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  private String awaitOutput(String part) throws Exception {
    while (!output().contains(part)) {
      assertThat(demo.waitFor(100, TimeUnit.MILLISECONDS)).as("%s", output()).isFalse();
    }
    return output();
  }

  private static String paste(String command) throws Exception {
    Process shell =
        new ProcessBuilder("env", "MESOHUB_CA=system", "bash", "-c", command)
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }

  private static String memcachedStats(String tour) throws IOException {
    String port = tour.replaceFirst("(?s).*memcached.*? at 127.0.0.1:(\\d+).*", "$1");
    try (var socket = new Socket("127.0.0.1", Integer.parseInt(port))) {
      socket.getOutputStream().write("stats\r\nquit\r\n".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static void saveUpperPart(Browser browser, Path file) throws Exception {
    browser.screenshot(file);
    int width =
        Integer.parseInt(browser.value("document.querySelector('#cluster-page').clientWidth"));
    double bottom =
        Double.parseDouble(
            browser.value("document.querySelector('.live').getBoundingClientRect().bottom"));
    var upper = ImageIO.read(file.toFile()).getSubimage(0, 0, width, (int) bottom + 24);
    ImageIO.write(upper, "png", file.toFile());
  }

  private void assertEndsEverything(String command, int exitCode) throws Exception {
    List<ProcessHandle> children = demo.descendants().toList();
    paste(command);
    assertThat(demo.waitFor()).as("%s", output()).isEqualTo(exitCode);
    // A zombie, which only waits for init, has no command.
    Predicate<ProcessHandle> runs = child -> child.info().command().isPresent();
    for (int i = 0; i < 300 && children.stream().anyMatch(runs); i++) {
      Thread.sleep(100);
    }
    assertThat(children).isNotEmpty().noneMatch(runs);
    assertThat(temporary).isEmptyDirectory();
    assertThat(output()).doesNotContain("this is a bug");
  }

  @Test
  void each_printed_command_has_its_effect_on_the_page() throws Exception {
    String tour = awaitOutput("Ctrl-C");
    List<String> steps = tour.lines().filter(line -> line.startsWith("    ")).toList();
    assertThat(steps).hasSize(5);
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(
          Pattern.compile("http://\\S+").matcher(tour).results().findFirst().orElseThrow().group());
      browser.awaitText("#diagram", "survives 1 failure", "lab", "tunnel", "farm");
      browser.awaitText("#part-networks", "40 stations");
      assertThat(browser.text("#request-log")).isEmpty();

      assertThat(paste(steps.get(0))).contains("valley@lab");
      assertThat(browser.awaitText("#request-log", "A query forwarded to lab, through its tunnel"))
          .doesNotContain("farm", "home", "cache");
      String rows = paste(steps.get(1));
      assertThat(rows).contains("uni,");
      assertThat(browser.awaitText("#request-log", "A query kept at home")).doesNotContain("cache");
      assertThat(paste(steps.get(2))).isEqualTo(rows);
      browser.awaitText("#request-log", "A query served from the cache");

      if (ClientPrograms.onPath("memcached").isPresent()) {
        browser.eventually(
            () -> assertThat(memcachedStats(tour)).containsPattern("curr_items [1-9]"));
      }

      paste(steps.get(3));
      browser.awaitText("#change-log", "is down", "is now the leader");
      browser.awaitText("#diagram", "survives no failure");
      assertThat(paste(steps.get(1))).isEqualTo(rows);
      assertThat(paste(steps.get(0))).contains("valley@lab");
      browser.awaitText("#diagram", "query forwarded");
      saveUpperPart(browser, Path.of("target/screenshots/demo.png"));
      browser.assertAccessible();

      paste(steps.get(4));
      browser.awaitText("#diagram", "survives 1 failure");
      browser.emulateDark(true);
      browser.screenshot("demo-dark");
      browser.emulatePhone();
      browser.until("document.querySelector('#diagram svg').viewBox.baseVal.width < 390");
      browser.assertAccessible();
      browser.value("document.querySelector('#diagram').scrollIntoView()");
      browser.screenshot("demo-phone");
    }
    assertEndsEverything("kill -INT -- -" + demo.pid(), 130);
  }

  private List<ProcessHandle> awaitFirstNodes() throws Exception {
    while (true) {
      List<ProcessHandle> nodes =
          demo.children()
              .filter(child -> child.info().command().orElse("").endsWith("java"))
              .toList();
      if (nodes.size() >= 3) {
        return nodes;
      }
      assertThat(demo.waitFor(100, TimeUnit.MILLISECONDS)).as("%s", output()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"kill -INT -- -%d, 130", "kill -HUP -- -%d, 129", "kill %d, 143", "kill -9 %d, 137"})
  void a_signal_during_the_start_leaves_nothing(String kill, int exitCode) throws Exception {
    awaitFirstNodes();
    assertEndsEverything(kill.formatted(demo.pid()), exitCode);
  }

  @Test
  void a_failed_start_names_the_node_and_leaves_nothing() throws Exception {
    assertEndsEverything("kill -9 " + awaitFirstNodes().get(0).pid(), 3);
    assertThat(output()).containsPattern("(node1|lab|farm) did not start \\(exit code 137\\)");
  }
}
