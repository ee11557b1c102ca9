package org.mesohub.grpc;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.grpc.server.Service;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.api.admission.Shares;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.NodeInvitations;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.peer.TunnelCall;
import org.mesohub.proto.internal.v1.NodeInvitation;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.Link;
import org.mesohub.proto.v1.LinkMembers;
import org.mesohub.proto.v1.LinkMembersRequest;
import org.mesohub.proto.v1.ReclaimRequest;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.support.tls.PinnedKey;

/**
 * Serves {@code mesohub.v1.LinkService}, and opens the {@link PartnerListener} when it is first
 * needed. Thread-safe.
 */
public final class PartnerPort implements Function<ServiceContext, Service> {
  public static final String HOST = "127.0.0.1";

  /** Links from one address, for each invitation or invited partner: all may share a proxy. */
  private static final int LINKS_PER_PARTNER = 64;

  private static final int LINKS_MAX = 4_096;

  private final Vertx vertx;
  private final Context owner;
  private final ClusterKeys keys;
  private final NetClient sockets;
  private final LongSupplier clockMicros;

  /** One thread, so that strangers cannot occupy the node's workers. */
  private final WorkerExecutor redeeming;

  private final Supplier<Collection<PartnerSetting>> partners;
  private final Supplier<Collection<NodeInvitation>> nodes;
  private final BiFunction<String, RedeemRequest, RedeemResponse> redeem;
  private final Supplier<LinkMembers> members;
  private final Shares links = new Shares(LINKS_MAX);
  private volatile @Nullable BiFunction<String, ReclaimRequest, ReclaimParts> returns;
  private @Nullable Function<PinnedKey, PartnerListener> factory;
  private final Map<PinnedKey, Future<PartnerListener>> listeners = new HashMap<>();

  /**
   * @param redeem gets the fingerprint of the caller's key; blocks
   */
  public PartnerPort(
      Vertx vertx,
      Settings settings,
      LongSupplier clockMicros,
      Supplier<LinkMembers> members,
      BiFunction<String, RedeemRequest, RedeemResponse> redeem) {
    this.vertx = vertx;
    this.owner = vertx.getOrCreateContext();
    this.keys = new ClusterKeys(settings);
    this.partners = settings.view(Partner.KIND, Map::values);
    this.nodes = settings.view(NodeInvitations.KIND, Map::values);
    this.redeem = redeem;
    this.members = members;
    this.sockets = vertx.createNetClient();
    // Like a worker executor, a client that is not closed keeps the whole node reachable.
    ((VertxInternal) vertx).closeFuture().future().onComplete(closed -> sockets.close());
    this.clockMicros = clockMicros;
    this.redeeming = vertx.createSharedWorkerExecutor("mesohub-redeem", 1);
  }

  /** Serves {@code Reclaim}; the function gets the caller's name, and blocks. */
  public void returnCopies(BiFunction<String, ReclaimRequest, ReclaimParts> open) {
    returns = open;
  }

  /** Allows the listener to open. On a single node, {@code relay} is null. */
  public synchronized void enable(
      GrpcServices services, Supplier<PortGuard> guard, @Nullable RelayOptions relay) {
    factory = key -> new PartnerListener(key, this::isPartner, services, guard.get(), relay);
  }

  /** The listener's port on {@link #HOST}; completes on any thread. */
  public synchronized Future<Integer> port() {
    Function<PinnedKey, PartnerListener> create = factory;
    PinnedKey key = keys.stored().orElse(null);
    if (create == null || key == null) {
      return Future.failedFuture(
          ApiException.unavailable("the node is starting or stopping; try again"));
    }
    listeners.values().removeIf(Future::failed);
    return listeners.computeIfAbsent(key, create.andThen(this::deploy)).map(PartnerListener::port);
  }

  /** Deploys from the node's context, so that the listener is no child of the first caller. */
  private Future<PartnerListener> deploy(PartnerListener listener) {
    return Future.future(deployed ->
        owner.runOnContext(v -> vertx.deployVerticle(listener).map(listener).onComplete(deployed)));
  }

  /** Drains and closes the listener, which ends the links to it. */
  public synchronized Future<?> close() {
    factory = null;
    return Future.join(
        listeners.values().stream()
            .map(open -> open.map(PartnerListener::deploymentID).compose(vertx::undeploy))
            .toList());
  }

  private boolean isPartner(String fingerprint) {
    return partners.get().stream()
        .anyMatch(one -> one.getLink().getFingerprint().equals(fingerprint));
  }

  @Override
  public Service apply(ServiceContext context) {

    return context.service(Link.getDescriptor().findServiceByName("LinkService")).stream(
            "Connect", null, this::connect)
        .serverStream("Redeem", null, RedeemRequest.parser(), this::redeem)
        .unary(
            "Members",
            Right.PEER,
            LinkMembersRequest.parser(),
            (principal, request) -> Future.succeededFuture(members.get()))
        .serverStream("Reclaim", Right.PEER, ReclaimRequest.parser(), this::reclaim)
        .build();
  }

  private void connect(Call call) {
    long expected = 0;
    long expiresMicros = 0;
    for (PartnerSetting one : partners.get()) {
      long expiry =
          (one.hasRenewal() ? one.getRenewal().getInvitation() : one.getInvitation())
              .getExpiresUs();
      expiresMicros = Math.max(expiresMicros, expiry);
      if (clockMicros.getAsLong() <= expiry
          || (one.hasLink() && one.getLink().getAddressesCount() == 0)) {
        expected++;
      }
    }
    for (NodeInvitation one : nodes.get()) {
      expiresMicros = Math.max(expiresMicros, one.getInvitation().getExpiresUs());
      if (NodeInvitations.isOpen(one, clockMicros.getAsLong())) {
        expected++;
      }
    }
    if (expected == 0) {
      throw PartnerListener.notInvited(
          expiresMicros == 0
              ? ""
              : " (its last invitation expired at "
                  + Instant.ofEpochSecond(expiresMicros / 1_000_000)
                  + ")");
    }
    String address = call.caller().name();
    if (links.heldBy(address) >= expected * LINKS_PER_PARTNER || !links.tryTake(address, 1)) {
      throw ApiException.overloaded(
          "too many links are open from " + address + "; try again later");
    }
    call.cleanup(() -> links.give(address, 1));
    TunnelCall.relay(
        call,
        Future.fromCompletionStage(port().toCompletionStage(), vertx.getOrCreateContext())
            .compose(port -> sockets.connect(port, HOST)));
  }

  private void reclaim(Call call, ReclaimRequest request) {
    String partner = call.principal().authenticatedName();
    var open = returns;
    if (partner == null || open == null) {
      throw ApiException.invalid("Reclaim is served only inside Connect: use mesohub peer reclaim");
    }
    call.audit().include(request);
    ApiErrors.translated(vertx.executeBlocking(() -> open.apply(partner, request), false))
        .onComplete(
            parts -> {
              call.cleanup(parts::close);
              Outbound.pumpLater(
                  call,
                  () ->
                      parts
                          .next()
                          .map(part -> part == null ? null : Buffer.buffer(part.toByteArray())));
            },
            call::fail);
  }

  private void redeem(Call call, RedeemRequest request) {
    String fingerprint = call.request().headers().get(ProxyHeaders.PARTNER);
    if (fingerprint == null) {
      throw ApiException.invalid("Redeem is served only inside Connect: use mesohub peer join");
    }
    if (!request.getDryRun() || request.getLeave()) {
      call.audit().include(request);
    }
    ApiErrors.translated(redeeming.executeBlocking(() -> redeem.apply(fingerprint, request), false))
        .onComplete(call::end, call::fail);
  }
}
