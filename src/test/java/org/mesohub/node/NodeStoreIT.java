package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.await;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.CatalogueMachine;
import org.mesohub.cluster.LogStop;
import org.mesohub.cluster.LogWitness;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.cluster.RaftVerticle;
import org.mesohub.concurrent.Startup;
import org.mesohub.config.NodeConfig;
import org.mesohub.host.SystemClock;

class NodeStoreIT {
  @TempDir Path folder;

  @Test
  void aLeaderWhoseStoreHasLostItsDiskLeadsNoMore() throws Exception {
    Vertx vertx = Vertx.vertx();
    NodeConfig config = NodeFixture.config(folder, "uni", 0, NodeConfig.Federation.NONE);
    var startup = new Startup(vertx, Startup.REPORT_PERIOD);
    NodeStore store = await(NodeStore.start(vertx, config, startup, Duration.ofSeconds(10)));
    startup.end();
    try {
      var raft =
          new RaftVerticle(
              RaftConfig.alone("n1", "uni", folder),
              new CatalogueMachine(),
              LogWitness.NONE,
              SystemClock::micros);
      await(vertx.deployVerticle(raft));
      store.propagateFailure(raft.log());

      store.engine().failure().complete(new IOException("Input/output error"));

      LogStop stop = raft.log().stopped().get(1, TimeUnit.MINUTES);
      assertThat(stop.kind()).isEqualTo(LogStop.Kind.OTHER);
      assertThat(stop.why()).contains("Input/output error", "check its disk");
      assertThat(raft.log().reign()).isZero();
    } finally {
      await(vertx.close());
      store.close();
    }
  }
}
