package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.LifecycleEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

/** How nodes find each other: by what is configured, and by nothing else. */
class ClusteredBusTest {
  private static final Members MEMBERS =
      new Members(
          "n2",
          IntStream.rangeClosed(1, 3)
              .mapToObj(n ->
                  new Member("n" + n, n, "127.0.0." + n, 5700 + n, 15700 + n, 8080 + n, "", true))
              .toList());

  @Test
  void hazelcastLooksForTheMembersOnlyAndBindsToOneInterface() throws Exception {
    var bind = new ClusteredBus.Bind("0.0.0.0", "127.0.0.9");
    Config config = ClusteredBus.hazelcast("uni", MEMBERS.self(), bind);
    JoinConfig join = config.getNetworkConfig().getJoin();
    assertThat(join.getMulticastConfig().isEnabled()).isFalse();
    assertThat(join.getAutoDetectionConfig().isEnabled()).isFalse();
    assertThat(join.getTcpIpConfig().isEnabled()).isTrue();
    assertThat(join.getTcpIpConfig().getMembers()).as("awaited at the start").isEmpty();
    assertThat(ClusteredBus.discoveryAddresses(MEMBERS, bind))
        .containsExactly("127.0.0.1:5701", "127.0.0.3:5703");
    assertThat(config.getProperty("hazelcast.local.localAddress")).isEqualTo("127.0.0.9");
    assertThat(config.getNetworkConfig().getPublicAddress()).isEqualTo("127.0.0.2:5702");
    assertThat(config.getNetworkConfig().getPort()).isEqualTo(5702);
    assertThat(config.getNetworkConfig().isPortAutoIncrement()).isFalse();
    assertThat(config.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
    assertThat(config.getProperty("hazelcast.phone.home.enabled")).isEqualTo("false");
  }

  @Test
  void hazelcastEventsDoNotWaitForTheMonitorThatLeavingHolds() throws Exception {
    var manager = new MemberClusterManager(new Config(), "uni", new Membership(MEMBERS));
    Runnable events =
        () -> {
          manager.stateChanged(new LifecycleEvent(LifecycleEvent.LifecycleState.MERGED));
          manager.memberRemoved(null);
        };
    synchronized (manager) {
      assertThat(CompletableFuture.runAsync(events)).succeedsWithin(1, TimeUnit.MINUTES);
    }
  }
}
