package org.mesohub.cluster.bus;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.TcpIpConfig;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.PeerTls;

/** Makes the clustered Vert.x of a node. See docs/development/design/consensus.md#transport. */
public final class ClusteredBus {

  /** A dead connection is detected and replaced within this plus {@link #PING_REPLY_MS}. */
  private static final int PING_INTERVAL_MS = 500;

  private static final int PING_REPLY_MS = 1_000;
  private static final int CONNECT_TIMEOUT_MS = 1_000;

  /**
   * Hazelcast does little here, so it gets few threads and partitions. The short intervals make it
   * merge soon after a start or a network partition.
   */
  private static final Map<String, String> HAZELCAST =
      Map.ofEntries(
          Map.entry("hazelcast.logging.type", "slf4j"),
          Map.entry("hazelcast.phone.home.enabled", "false"),
          Map.entry("hazelcast.shutdownhook.enabled", "false"),
          Map.entry("hazelcast.socket.bind.any", "false"),
          Map.entry("hazelcast.socket.client.bind", "false"),
          Map.entry("hazelcast.max.no.heartbeat.seconds", "5"),
          Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
          Map.entry("hazelcast.merge.first.run.delay.seconds", "5"),
          Map.entry("hazelcast.merge.next.run.delay.seconds", "5"),
          Map.entry("hazelcast.operation.call.timeout.millis", "5000"),
          Map.entry("hazelcast.max.join.merge.target.seconds", "2"),
          // After this time a merge terminates Hazelcast, whose port joining members must reach.
          Map.entry("hazelcast.max.join.seconds", String.valueOf(Integer.MAX_VALUE)),
          Map.entry("hazelcast.wait.seconds.before.join", "0"),
          Map.entry("hazelcast.socket.connect.timeout.seconds", "1"),
          Map.entry("hazelcast.partition.count", "11"),
          Map.entry("hazelcast.operation.thread.count", "2"),
          Map.entry("hazelcast.operation.generic.thread.count", "2"),
          Map.entry("hazelcast.io.thread.count", "1"),
          Map.entry("hazelcast.event.thread.count", "1"));

  private ClusteredBus() {}

  /**
   * The local addresses on which a member listens for the others.
   *
   * @param host that of the bus and the internal port
   * @param discoveryHost that of Hazelcast, which authenticates nobody
   */
  public record Bind(String host, String discoveryHost) {
    public Bind(String host) {
      this(host, host);
    }
  }

  /**
   * Starts Vert.x with the bus and Hazelcast on this member's ports, without waiting for any other
   * member. Hazelcast starts alone and merges with the others later, because a join blocks while
   * its oldest member hangs.
   *
   * @param base the options for everything except the bus
   * @param tls if present, only members with a certificate of the cluster's authority may connect;
   *     Hazelcast itself has no TLS and must be on a private interface
   */
  public static Future<Vertx> start(
      VertxOptions base,
      String clusterId,
      Membership membership,
      Bind bind,
      Optional<PeerTls> tls) {
    Member self = membership.now().self();
    Config hazelcast = hazelcast(clusterId, self, bind);
    TcpIpConfig discovery = hazelcast.getNetworkConfig().getJoin().getTcpIpConfig();
    return Vertx.builder()
        .with(new VertxOptions(base).setEventBusOptions(eventBus(self, bind, tls)))
        .withClusterManager(new MemberClusterManager(hazelcast, clusterId, membership))
        .buildClustered()
        .onSuccess(vertx ->
            membership.onChange(
                members -> discovery.setMembers(discoveryAddresses(members, bind))));
  }

  /** Members on this machine are dialed at the bound address, which their host may not be. */
  static List<String> discoveryAddresses(Members members, Bind bind) {
    List<String> addresses = new ArrayList<>();
    for (Member other : members.others()) {
      boolean local = other.host().equals(members.self().host());
      addresses.add(discoveryAddress(local ? bind.discoveryHost() : other.host(), other));
    }
    return addresses;
  }

  private static String discoveryAddress(String host, Member member) {
    return NetUtil.toSocketAddressString(host, member.discoveryPort());
  }

  private static EventBusOptions eventBus(Member self, Bind bind, Optional<PeerTls> tls) {
    EventBusOptions options =
        new EventBusOptions()
            .setHost(bind.host())
            .setPort(self.busPort())
            .setClusterPingInterval(PING_INTERVAL_MS)
            .setClusterPingReplyInterval(PING_REPLY_MS)
            .setConnectTimeout(CONNECT_TIMEOUT_MS)
            .setTcpNoDelay(true);
    tls.ifPresent(peer ->
        options
            .setSsl(true)
            .setSslEngineOptions(PeerTls.engine())
            .setClientAuth(ClientAuth.REQUIRED)
            .setKeyCertOptions(peer.identity())
            .setTrustOptions(peer.trust()));
    return options;
  }

  static Config hazelcast(String clusterId, Member self, Bind bind) {
    Config config = new Config();
    config.setClusterName("mesohub " + clusterId);
    config.setInstanceName("mesohub " + clusterId + " " + self.id() + " " + self.discoveryPort());
    HAZELCAST.forEach(config::setProperty);
    config.getMetricsConfig().setEnabled(false);
    NetworkConfig network = config.getNetworkConfig();
    network.setPort(self.discoveryPort()).setPortAutoIncrement(false).setReuseAddress(true);
    network.setPublicAddress(discoveryAddress(self.host(), self));
    config.setProperty("hazelcast.local.localAddress", bind.discoveryHost());
    JoinConfig join = network.getJoin();
    join.getMulticastConfig().setEnabled(false);
    join.getAutoDetectionConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(1);
    return config;
  }
}
