package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.HostPort;
import org.mesohub.cluster.bus.BusEndpoint;
import org.mesohub.cluster.bus.BusWatchdog;
import org.mesohub.cluster.bus.ClusteredBus;
import org.mesohub.cluster.bus.EventBusRpcType;
import org.mesohub.cluster.bus.Lifelines;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.concurrent.NameResolution;
import org.mesohub.support.tls.PeerTls;

/**
 * The event bus that carries Raft messages. It runs on its own Vert.x instance, so that its
 * failures affect no client.
 */
record ClusterBus(Vertx vertx, BusEndpoint endpoint, BusWatchdog watchdog, Lifelines lifelines) {
  private static final int EVENT_LOOPS = 2;
  private static final int WORKERS = 4;

  static Future<ClusterBus> start(
      String clusterId, Membership membership, ClusteredBus.Bind bind, @Nullable PeerTls tls) {
    Members members = membership.now();
    var options = new VertxOptions().setEventLoopPoolSize(EVENT_LOOPS).setWorkerPoolSize(WORKERS);
    var address = new HostPort(bind.host(), members.self().busPort());
    return ClusteredBus.start(options, clusterId, membership, bind, Optional.ofNullable(tls))
        .recover(failure -> Future.failedFuture(Ports.bindFailure(failure, address)))
        .map(NameResolution::bySystem)
        .compose(vertx -> {
          var endpoint =
              new BusEndpoint(
                  vertx,
                  clusterId,
                  members.selfId(),
                  members.others().stream().map(Member::id).toList());
          endpoint.excludeBy(membership.levels()::refusal);
          membership.onChange(new PeerSetUpdater(endpoint));
          return endpoint
              .start()
              .map(ignored -> {
                var watchdog = new BusWatchdog(endpoint, membership);
                var lifelines = new Lifelines(vertx, membership, tls);
                watchdog.onReturn(lifelines::renew);
                return new ClusterBus(vertx, endpoint, watchdog, lifelines);
              })
              .recover(failure -> vertx.close().transform(closed -> Future.failedFuture(failure)));
        });
  }

  /** Keeps the endpoint's set of peers equal to the other members. */
  private static final class PeerSetUpdater implements Consumer<Members> {
    private final BusEndpoint endpoint;
    private Set<String> known = Set.of();

    PeerSetUpdater(BusEndpoint endpoint) {
      this.endpoint = endpoint;
    }

    @Override
    public void accept(Members members) { // called by one thread at a time
      Set<String> current = members.others().stream().map(Member::id).collect(Collectors.toSet());
      current.forEach(endpoint::meet);
      known.stream().filter(id -> !current.contains(id)).forEach(endpoint::forget);
      known = current;
    }
  }

  /** The Raft configuration of this member, with this bus as its transport. */
  RaftConfig raftConfig(String clusterId, Membership membership, Path data) {
    Members members = membership.now();
    var parameters = new Parameters();
    parameters.put(BusEndpoint.class.getName(), endpoint, BusEndpoint.class);
    return RaftConfig.clustered(
        members.selfId(),
        clusterId,
        members.all().stream().map(m -> new RaftConfig.Voter(m.id(), m.contact())).toList(),
        data,
        new RaftConfig.Rpc(
            EventBusRpcType.class,
            parameters,
            new RaftConfig.Peers(new BusCalls(endpoint, lifelines), membership)));
  }

  /** Blocks: a future of this Vert.x could not complete once its threads are gone. */
  void close(long timeoutMs) {
    lifelines.close();
    watchdog.close();
    Blocking.await(endpoint.close(), timeoutMs, "the bus");
    Blocking.await(vertx.close(), timeoutMs, "the bus");
  }
}
