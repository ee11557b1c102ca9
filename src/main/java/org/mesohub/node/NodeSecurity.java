package org.mesohub.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.api.access.AddressLimiter;
import org.mesohub.api.access.TrustedProxies;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.bus.BusTls;
import org.mesohub.grpc.Principals;
import org.mesohub.node.host.CertificateExpiryMonitor;
import org.mesohub.node.service.StoredTokens;
import org.mesohub.query.local.Blocking;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.PublicTls;

/** The tokens and certificates of a running node, which a reload replaces. */
final class NodeSecurity {
  private static final long REFUSALS_FLUSH_MS = 10_000;
  private static final long BUS_TIMEOUT_MS = 15_000;

  private final Vertx vertx;
  private final NodeConfig initial;

  private final CertificateExpiryMonitor expiry;
  private final Principals principals;
  private final AtomicInteger reloadSucceeded = new AtomicInteger(1);
  private final FederationModule federation;
  private final @Nullable ClusterBus bus;

  NodeSecurity(
      Vertx vertx,
      NodeConfig config,
      MeterRegistry registry,
      LongSupplier clockMicros,
      Principals principals,
      FederationModule federation,
      @Nullable ClusterBus bus) {
    this.principals = principals;
    this.vertx = vertx;
    this.initial = config;

    this.federation = federation;
    this.bus = bus;
    this.expiry = new CertificateExpiryMonitor(config, clockMicros);
    applyAccess(config);
    principals.protectMetrics(config.metrics().requireToken());
    expiry.start(vertx, registry);
    vertx.setPeriodic(REFUSALS_FLUSH_MS, timer -> principals.refusals().flush());
    Gauge.builder("mesohub.config.last.reload.successful", reloadSucceeded, AtomicInteger::get)
        .description("0 if the last reload of the configuration was refused, else 1")
        .register(registry);
  }

  Principals principals() {
    return principals;
  }

  /** Reads all files before it changes anything, and throws if one is unusable. Blocks. */
  void reload(NodeConfig next) {
    Consumer<Vertx> rotation = unchanged -> {};
    PublicTls secure = initial.secure();
    if (secure != null) {
      rotation = secure.prepareRotation(Objects.requireNonNull(next.secure()));
    }
    List<NodeConfig.Peer> peers = FederationModule.withLoadedAuthorities(next.federation().peers());
    rotateMember(next);
    rotation.accept(vertx);
    federation.reconfigure(peers);
    applyAccess(next);
    expiry.reload(next);
    reloadSucceeded.set(1);
  }

  /** Loads the member certificate that has replaced the one in a configuration. Blocks. */
  void renewMember(NodeConfig config) {
    rotateMember(config);
    expiry.reload(config);
  }

  private void rotateMember(NodeConfig next) {
    PeerTls memberTls = initial.cluster().tls();
    if (memberTls != null && bus != null) {
      Consumer<Vertx> memberRotation =
          memberTls.prepareRotation(Objects.requireNonNull(next.cluster().tls()));
      memberRotation.accept(bus.vertx());
      Blocking.await(BusTls.followRotations(bus.vertx(), memberTls), BUS_TIMEOUT_MS, "the bus");
      memberRotation.accept(vertx);
    }
  }

  boolean hasStoredAdmin() {
    return principals.stored().tokens().stream()
        .anyMatch(token -> StoredTokens.has(token.getInfo(), Right.ADMIN));
  }

  void reloadFailed() {
    reloadSucceeded.set(0);
  }

  private void applyAccess(NodeConfig config) {
    NodeConfig.Access access = config.access();
    principals.allowCertificates(access.certificateAccess());
    var limiter = new AddressLimiter(access.requestsPerMinute(), access.burst());
    principals.limitVisitors(limiter);
    principals.replace(
        config.tokens().stream().map(NodeSecurity::token).toList(),
        access.anonymousRead() ? limiter : null,
        new TrustedProxies(access.trustedProxies()));
  }

  private static Principals.Token token(NodeConfig.Token token) {
    return new Principals.Token(
        token.principal(), token.secret(), token.rights(), NetworkScope.of(token.networks()));
  }
}
