package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Caller;
import org.mesohub.api.ClusterApi.ClusterStatus;
import org.mesohub.api.ClusterApi.MemberStatus;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.FirstToken;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.grpc.Principals;
import org.mesohub.node.backup.ServiceAccess;
import org.mesohub.node.migration.DisclosureUpgrade;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.node.service.AccessResumption;
import org.mesohub.node.service.DisclosureChoices;
import org.mesohub.node.service.PublicNetworks;
import org.mesohub.node.service.StoredTokens;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the tokens of the replicated log in force on this node.
 *
 * @param cluster null on a single node
 */
record TokenModule(
    Vertx vertx, NodeConfig config, Principals principals, @Nullable ClusterModule cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(TokenModule.class);
  private static final long POLL_MS = 50;
  private static final Duration LAG_MAX = Duration.ofSeconds(5);

  /** Call it before any port opens. */
  @SuppressWarnings("ReferenceEquality") // most log entries leave the registers as they are
  void follow(CatalogueLog catalogue, Supplier<Names> names) {
    List<String> peers =
        config.federation().peers().stream().map(NodeConfig.Peer::cluster).toList();
    var cache = new AtomicReference<Map.@Nullable Entry<Registers, StoredAccess>>();
    Supplier<StoredAccess> stored =
        () -> {
          Registers now = catalogue.state().registers();
          Map.Entry<Registers, StoredAccess> last = cache.get();
          if (last == null || last.getKey() != now) {
            last = Map.entry(now, StoredAccess.of(now, peers));
            cache.set(last);
          }
          return last.getValue();
        };
    principals.follow(stored, () -> names.get().aliases(), this::isCaughtUp);
    boolean exposed =
        !config.listen().isLoopback() || (config.plain() != null && !config.plain().isLoopback());
    if (config.isOpen() && (exposed || config.metrics().requireToken() || Files.exists(marker()))) {
      principals.neverOpen();
    }
    vertx.setPeriodic(
        Caller.RECHECK_MS,
        timer -> {
          if (!principals.stored().tokens().isEmpty()) {
            vertx.executeBlocking(Executors.callable(this::markFolder));
            vertx.cancelTimer(timer);
          }
        });
  }

  StoredTokens serve(
      FederationModule federation,
      CatalogueLog catalogue,
      LongSupplier clockMicros,
      IntPredicate mayWrite) {
    var tokens =
        new StoredTokens(
            federation.settings(),
            principals,
            config.cluster(),
            federation.clientApi(),
            clockMicros,
            mayWrite,
            this::awaitMembers);
    tokens.addTo(federation.settingsCalls());
    new AccessResumption(federation.settings(), catalogue, this::awaitMembers)
        .addTo(federation.settingsCalls());
    var choices =
        new DisclosureChoices(
            federation.settings(),
            catalogue,
            federation.access(),
            federation.clientApi(),
            this::awaitMembers,
            networks -> DisclosureUpgrade.acknowledge(catalogue, networks));
    choices.addTo(federation.settingsCalls());
    new PublicNetworks(choices).addTo(federation.settingsCalls());
    new DisclosureUpgrade(choices, clockMicros)
        .start(vertx, () -> cluster == null || cluster.leadership().isSelf());
    return tokens;
  }

  /** Stores the {@link FirstToken} of a new node. Call it before any port opens. */
  Future<?> storeFirst(StoredTokens tokens) {
    return vertx.executeBlocking(() -> {
      new FirstToken(config.data()).hash().ifPresent(tokens::storeFirst);
      return null;
    });
  }

  /** The name, the tokens and the rejected rows of this cluster, for backups and restores. */
  ServiceAccess access(Supplier<Names> names, LongSupplier clockMicros, RejectStore rejects) {
    return new ServiceAccess() {
      @Override
      public RejectStore rejects() {
        return rejects;
      }

      @Override
      public long nowMicros() {
        return clockMicros.getAsLong();
      }

      @Override
      public String clusterName() {
        String name = names.get().cluster();
        return FolderOwner.isGenerated(name) ? "" : name;
      }

      @Override
      public List<TokenSetting> configuredTokens() {
        return principals.configuredTokens();
      }

      @Override
      public boolean canStoreTokens() {
        return StoredTokens.arePossible(config.cluster());
      }

      @Override
      public void awaitTokens() {
        awaitMembers();
      }
    };
  }

  private boolean isCaughtUp() {
    return cluster == null || cluster.leadership().within(LAG_MAX);
  }

  /**
   * Delays the public port of a member that may have missed the first token, while it catches up.
   */
  Future<?> awaitTokens() {
    if (cluster != null
        && config.cluster().tls() != null
        && !principals.requiresTokens()
        && cluster.leadership().leader().isPresent()
        && cluster.leadership().trouble().isEmpty()
        && !isCaughtUp()) {
      return vertx.timer(POLL_MS).compose(elapsed -> awaitTokens());
    }
    if (config.isOpen() && principals.requiresTokens() && principals.tokens().isEmpty()) {
      LOG.warn(
          "this node knows no token yet, and refuses all clients: unless other members have stored ones, set security.tokens");
    }
    return Future.succeededFuture();
  }

  private Path marker() {
    return ConfigFile.tokenMarker(config.data());
  }

  private synchronized void markFolder() {
    try {
      DurableFile.write(marker());
    } catch (IOException e) {
      LOG.warn("{} cannot be written, which a start off loopback needs: create it", marker(), e);
    }
  }

  /** Blocks until the reachable members have applied what this one has, and names the others. */
  private String awaitMembers() {
    if (!principals.stored().tokens().isEmpty()) {
      markFolder();
    }
    if (cluster == null) {
      return "";
    }
    long applied = status(cluster).appliedIndex();
    long deadline = System.nanoTime() + LAG_MAX.toNanos();
    List<MemberStatus> behind;
    do {
      Blocking.pause(POLL_MS);
      behind =
          status(cluster).members().stream().filter(one -> one.appliedIndex() < applied).toList();
    } while (behind.stream().anyMatch(one -> one.reachable() && one.voter())
        && System.nanoTime() - deadline < 0);
    return behind.isEmpty()
        ? ""
        : "\nnot yet confirmed by the members " + behind.stream().map(MemberStatus::id).toList();
  }

  private static ClusterStatus status(ClusterModule cluster) {
    return Blocking.await(cluster.monitor().clusterStatus(), LAG_MAX.toMillis(), "the status");
  }
}
