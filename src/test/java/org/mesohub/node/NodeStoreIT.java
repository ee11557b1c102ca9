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
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftVerticle;
import org.mesohub.node.host.SystemClock;
import org.mesohub.support.concurrent.Startup;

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
