package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

class BusWatchdogTest {
  private static final long PATIENCE_SECONDS = 60;

  @Test
  @Tag("long")
  void whoAnswersAfterSilenceIsTold() throws Exception {
    Vertx vertx = Vertx.vertx();
    var self = new BusEndpoint(vertx, "utah", "n1", List.of("n2"));
    var peer = new BusEndpoint(vertx, "utah", "n2", List.of("n1"));
    var members =
        new Members(
            "n1",
            List.of(
                new Member("n1", 1, "127.0.0.1", 1, 2, 3, "", true),
                new Member("n2", 2, "127.0.0.1", 4, 5, 6, "", true)));
    BlockingQueue<String> back = new LinkedBlockingQueue<>();
    var probed = new CountDownLatch(1);
    vertx
        .eventBus()
        .addOutboundInterceptor(delivery -> {
          if (delivery.body() instanceof JsonObject) {
            probed.countDown();
          }
          delivery.next();
        });
    self.start().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    try (var watchdog = new BusWatchdog(self, new Membership(members))) {
      watchdog.onReturn(back::add);
      assertThat(probed.await(PATIENCE_SECONDS, TimeUnit.SECONDS))
          .as("the identity probe of a silent peer")
          .isTrue();
      assertThat(back).isEmpty();
      peer.start().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
      assertThat(back.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo("n2");
      peer.close().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } finally {
      vertx.close().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
  }
}
