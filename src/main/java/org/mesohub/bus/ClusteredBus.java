package org.mesohub.bus;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.tls.PeerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the clustered Vert.x of a node. The figures behind the settings:
 * docs/development/design/006.
 */
public final class ClusteredBus {
  private static final Logger LOG = LoggerFactory.getLogger(ClusteredBus.class);

  /** A dead connection is detected and replaced within this plus {@link #PING_REPLY_MS}. */
  private static final int PING_INTERVAL_MS = 500;

  private static final int PING_REPLY_MS = 1_000;
  private static final int CONNECT_TIMEOUT_MS = 1_000;

  /** Maximum join attempts, a second apart: Hazelcast takes seconds to merge after a partition. */
  private static final int ATTEMPTS_MAX = 30;

  private static final Executor RETRY_DELAY =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  /**
   * Hazelcast does little here, so it gets few threads and partitions. The short intervals make it
   * merge soon after a network partition.
   */
  private static final Map<String, String> HAZELCAST =
      Map.ofEntries(
          Map.entry("hazelcast.logging.type", "slf4j"),
          Map.entry("hazelcast.phone.home.enabled", "false"),
          Map.entry("hazelcast.shutdownhook.enabled", "false"),
          Map.entry("hazelcast.socket.bind.any", "false"),
          Map.entry("hazelcast.max.no.heartbeat.seconds", "5"),
          Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
          Map.entry("hazelcast.merge.first.run.delay.seconds", "5"),
          Map.entry("hazelcast.merge.next.run.delay.seconds", "5"),
          Map.entry("hazelcast.operation.call.timeout.millis", "5000"),
          Map.entry("hazelcast.wait.seconds.before.join", "0"),
          Map.entry("hazelcast.socket.connect.timeout.seconds", "1"),
          Map.entry("hazelcast.partition.count", "11"),
          Map.entry("hazelcast.operation.thread.count", "2"),
          Map.entry("hazelcast.operation.generic.thread.count", "2"),
          Map.entry("hazelcast.io.thread.count", "1"),
          Map.entry("hazelcast.event.thread.count", "1"));

  private ClusteredBus() {}

  /**
   * Starts Vert.x with the bus bound to this member's host and bus port, Hazelcast to its discovery
   * port. Takes seconds; other members need not run yet. Hazelcast contacts only the current
   * members, and learns of later ones when they contact it; nothing depends on that.
   *
   * @param base the options for everything except the bus
   * @param tls if present, only members with a certificate of the cluster's authority may connect;
   *     Hazelcast itself has no TLS and must be on a private interface
   */
  public static Future<Vertx> start(
      VertxOptions base, String clusterId, Membership membership, Optional<PeerTls> tls) {
    return start(base, clusterId, membership, tls, ATTEMPTS_MAX);
  }

  private static Future<Vertx> start(
      VertxOptions base,
      String clusterId,
      Membership membership,
      Optional<PeerTls> tls,
      int attempts) {
    Members members = membership.now();
    Config hazelcast;
    try {
      hazelcast = hazelcast(clusterId, members);
      requireReachableHost(members);
    } catch (IllegalStateException e) {
      return Future.failedFuture(e);
    } catch (UnknownHostException e) {
      return Future.failedFuture(
          new IllegalStateException(
              "cannot resolve the host of this member: " + members.self().host(), e));
    }
    return Vertx.builder()
        .with(new VertxOptions(base).setEventBusOptions(eventBus(members.self(), tls)))
        .withClusterManager(new MemberClusterManager(hazelcast, clusterId, membership))
        .buildClustered()
        .recover(
            failure -> {
              if (attempts == 1 || !isJoinRefused(failure)) {
                return Future.failedFuture(failure);
              }
              LOG.info("cannot join the cluster bus yet; trying again");
              return Future.fromCompletionStage(CompletableFuture.runAsync(() -> {}, RETRY_DELAY))
                  .compose(paused -> start(base, clusterId, membership, tls, attempts - 1));
            });
  }

  /** Rejects a host that resolves to loopback, as on Debian, if other members are remote. */
  private static void requireReachableHost(Members members) throws UnknownHostException {
    InetAddress own = InetAddress.getByName(members.self().host());
    if (own.isLoopbackAddress() && members.others().stream().anyMatch(ClusteredBus::isRemote)) {
      throw new IllegalStateException(
          "%s resolves to %s on this machine, an address that other members cannot reach: correct /etc/hosts, or set the address as host in cluster.members"
              .formatted(members.self().host(), own.getHostAddress()));
    }
  }

  private static boolean isRemote(Member member) {
    try {
      return !InetAddress.getByName(member.host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return true;
    }
  }

  /** Whether Hazelcast refused the join, as it does while it merges after a partition. */
  private static boolean isJoinRefused(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IllegalStateException
          && String.valueOf(cause.getMessage()).contains("Node failed to start")) {
        return true;
      }
    }
    return false;
  }

  static EventBusOptions eventBus(Member self, Optional<PeerTls> tls) {
    EventBusOptions options =
        new EventBusOptions()
            .setHost(self.host())
            .setPort(self.busPort())
            .setClusterPingInterval(PING_INTERVAL_MS)
            .setClusterPingReplyInterval(PING_REPLY_MS)
            .setConnectTimeout(CONNECT_TIMEOUT_MS)
            .setTcpNoDelay(true)
            .setClusterNodeMetadata(new JsonObject().put("node", self.id()));
    tls.ifPresent(
        peer ->
            options
                .setSsl(true)
                .setSslEngineOptions(PeerTls.engine())
                .setClientAuth(ClientAuth.REQUIRED)
                .setKeyCertOptions(peer.identity())
                .setTrustOptions(peer.trust()));
    return options;
  }

  static Config hazelcast(String clusterId, Members members) throws UnknownHostException {
    Member self = members.self();
    Config config = new Config();
    config.setClusterName("mesohub " + clusterId);
    config.setInstanceName("mesohub " + clusterId + " " + self.id() + " " + self.discoveryPort());
    HAZELCAST.forEach(config::setProperty);
    config.getMetricsConfig().setEnabled(false);
    config.getMemberAttributeConfig().setAttribute("node", self.id());
    NetworkConfig network = config.getNetworkConfig();
    network.setPort(self.discoveryPort()).setPortAutoIncrement(false).setReuseAddress(true);
    network
        .getInterfaces()
        .setEnabled(true)
        .addInterface(InetAddress.getByName(self.host()).getHostAddress());
    JoinConfig join = network.getJoin();
    join.getMulticastConfig().setEnabled(false);
    join.getAutoDetectionConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(1);
    for (Member member : members.all()) {
      join.getTcpIpConfig().addMember(member.host() + ":" + member.discoveryPort());
    }
    return config;
  }
}
