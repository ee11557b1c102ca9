package org.mesohub.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.Logging;
import org.mesohub.node.Node;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.TrainingRun;
import org.slf4j.LoggerFactory;

/** A part played for nobody. */
class JvmWarmupIT {
  @TempDir Path data;

  @Test
  @Tag("long")
  void leavesNoFilesAndNoLogLines() throws Exception {
    Files.createDirectories(data.resolve("rehearsal/left/by a kill"));
    Set<String> earlier =
        Thread.getAllStackTraces().keySet().stream()
            .map(Thread::getName)
            .collect(Collectors.toSet());
    try (var log = new CapturedLog()) {
      Logging.apply("debug", true);
      Future<Boolean> warmup = JvmWarmup.begin(data);
      int warnings = 0;
      for (; !warmup.isComplete(); warnings++) {
        LoggerFactory.getLogger(Node.class).warn("of the real node");
        Thread.sleep(100);
      }

      assertThat(warmup.result()).as("went well").isTrue();
      assertThat(log.lines()).filteredOn(line -> line.contains("real node")).hasSize(warnings);
      assertThat(log.lines())
          .filteredOn(line -> !earlier.contains(new JsonObject(line).getString("thread")))
          .singleElement()
          .asString()
          .contains("JVM warm-up finished");
    }
    assertThat(data).isEmptyDirectory();
  }

  /** It fails when the cluster does not take rows, or not after a node has ended. */
  @Test
  @Tag("slow")
  void aWholeClusterIsPlayedForTheArchive() throws IOException {
    TrainingRun.play(data);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void leadersChangeWithinOneProcess() {
    Vertx vertx = Vertx.vertx();
    try {
      assertThat(ElectionWarmup.run(vertx, data)).isPositive();
    } finally {
      NodeFixture.await(vertx.close());
    }
  }
}
