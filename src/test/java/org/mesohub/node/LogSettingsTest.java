package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The level and format of the log, as seen on standard error. */
class LogSettingsTest {
  private static final Logger LOG = LoggerFactory.getLogger("org.mesohub.Probe");

  private final CapturedLog log = new CapturedLog();

  @AfterEach
  void restore() {
    log.close();
  }

  /** Leaves out what the threads of other tests may still log. */
  private List<String> lines() {
    return log.lines().stream().filter(line -> line.contains("probe")).toList();
  }

  @Test
  void jsonHasPairsAndStackTraceOnOneLine() {
    Logging.apply("info", true);
    LOG.atWarn()
        .addKeyValue("rows", 7)
        .addKeyValue("dry", true)
        .addKeyValue("level", "forged")
        .addKeyValue("ratio", Double.NaN)
        .setCause(new IllegalStateException("probe", new IOException("inner")))
        .log("probe {}", "\"Zürich\"\n\0");

    assertThat(lines()).hasSize(1);
    var line = new JsonObject(lines().get(0));
    assertThat(line.getMap())
        .containsEntry("message", "probe \"Zürich\"\n\0")
        .containsEntry("logger", "org.mesohub.Probe")
        .containsEntry("level", "WARN")
        .containsEntry("_level", "forged")
        .containsEntry("rows", 7)
        .containsEntry("dry", true)
        .containsEntry("ratio", "NaN");
    assertThat(Instant.parse(line.getString("time"))).isAfter(Instant.EPOCH);
    assertThat(line.getString("stack_trace")).contains("Caused by: java.io.IOException: inner");
  }

  @Test
  void aLineSeparatorOfUnicodeIsEscapedInBothFormats() {
    for (boolean json : List.of(true, false)) {
      Logging.apply("info", json);
      LOG.atInfo().addKeyValue("source", "a\u2028b").log("probe");
    }

    assertThat(lines()).hasSize(2).allMatch(line -> line.contains("\"a\\u2028b\""));
  }

  @Test
  void textEscapesPairsAndKeepsStackTraces() {
    Logging.apply("info", false);
    LOG.atInfo().addKeyValue("rows", 7).addKeyValue("source", "a\nb=c").log("probe");
    LOG.warn("failed", new IOException("probe"));

    assertThat(lines().get(0)).endsWith("INFO  Probe probe rows=7 source=\"a\\nb=c\"");
    assertThat(lines().get(1)).isEqualTo("java.io.IOException: probe");
  }

  @Test
  void outputThatBypassesSlf4jBecomesJsonOnce() {
    Logging.apply("info", true);
    Logging.apply("info", true);
    java.util.logging.Logger.getLogger("library")
        .log(java.util.logging.Level.WARNING, "probe {0}", "jul");
    System.getLogger("jdk").log(System.Logger.Level.ERROR, "probe system");
    System.err.print("probe ");
    System.err.println("printed");

    assertThat(lines())
        .map(JsonObject::new)
        .map(line -> line.getString("logger") + ": " + line.getString("message"))
        .containsExactly("library: probe jul", "jdk: probe system", "stderr: probe printed");
  }

  @Test
  void levelChangesExceptForTheAuditLog() {
    Logger audit = LoggerFactory.getLogger("org.mesohub.audit");
    Logger library = LoggerFactory.getLogger("com.hazelcast");
    Logging.apply("error", true);
    LOG.warn("probe hidden");
    library.warn("probe hidden");
    audit.info("probe audit");
    Logging.apply("trace", true);
    assertThatThrownBy(() -> Logging.apply("loud", false)).hasMessageContaining("'loud'");
    LOG.trace("probe trace");
    audit.debug("probe hidden");
    library.info("probe hidden");
    library.warn("probe library");

    assertThat(lines())
        .map(line -> new JsonObject(line).getString("message"))
        .containsExactly("probe audit", "probe trace", "probe library");
  }

  @Test
  void changingTheFormatLosesNoLine() {
    var writer =
        CompletableFuture.runAsync(() -> IntStream.range(0, 500).forEach(i -> LOG.info("probe")));
    while (!writer.isDone()) {
      Logging.apply("info", !Logging.isJson());
    }

    assertThat(lines())
        .hasSize(500)
        .allMatch(line -> line.matches("\\{.*\"probe\"}|\\S+ INFO  Probe probe"));
  }
}
