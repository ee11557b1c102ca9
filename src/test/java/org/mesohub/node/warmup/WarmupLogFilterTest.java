package org.mesohub.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.mesohub.node.CapturedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class WarmupLogFilterTest {
  private static final Logger AUDIT = LoggerFactory.getLogger("org.mesohub.audit");
  private static final Logger RATIS = LoggerFactory.getLogger("org.apache.ratis.Server");
  private static final Logger ADMIN = LoggerFactory.getLogger("org.mesohub.cluster.RaftAdmin");

  @Test
  void mutesDescendantsButNotProcessWideThreads() {
    var filter = new WarmupLogFilter("group-1");
    try (var log = new CapturedLog()) {
      on(
          "warm-up",
          () -> {
            filter.muteCurrentThread();
            on("worker", () -> AUDIT.atInfo().addKeyValue("rows", 1).log("probe hidden"));
            on("timer0", () -> RATIS.warn("probe {}", "a@group-1"));
            on("timer0", () -> RATIS.warn("probe {}", "a@group-2"));
            on("timer0", () -> on("task", () -> AUDIT.info("probe task")));
            on("timer0", () -> ADMIN.warn("probe transfer", new IOException("a@group-1")));
            filter.unmuteCurrentThread();
            AUDIT.info("probe callback");
          });
      AUDIT.info("probe real");

      assertThat(log.lines())
          .filteredOn(line -> line.contains("probe "))
          .map(line -> line.replaceFirst(".*probe ", ""))
          .containsExactly("a@group-2", "task", "callback", "real");
    } finally {
      filter.remove();
    }
  }

  private static void on(String thread, Runnable work) {
    CompletableFuture.runAsync(work, task -> new Thread(task, thread).start()).join();
  }
}
