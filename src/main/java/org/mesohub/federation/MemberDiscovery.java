package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.LinkMembers;
import org.mesohub.proto.v1.LinkMembersRequest;
import org.mesohub.proto.v1.LinkServiceGrpcClient;
import org.mesohub.support.concurrent.Backoff;

/**
 * Finds the members of an inviter. Only probes use a member's address until the inviter has proved
 * its key there: from here, it may lead nowhere or to another cluster. Confined to one context.
 */
final class MemberDiscovery {
  private static final long POLL_MS = 1_000;
  private static final long QUIET_POLL_NANOS = Duration.ofMinutes(10).toNanos();
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Limits the connections that an inviter can cause; no cluster has as many. */
  private static final int MEMBERS_MAX = 16;

  private final Vertx vertx;
  private final Peer peer;
  private final LinkRoute route;
  private final PeerClient client;
  private final Backoff probeBackoff = new Backoff(1, 10);
  private long pollsUntilProbe;
  private long polledNanos = System.nanoTime();
  private Future<?> poll = Future.succeededFuture();

  MemberDiscovery(Vertx vertx, Peer peer, PeerClient client) {
    this.vertx = vertx;
    this.peer = peer;
    this.route = Objects.requireNonNull(peer.link());
    this.client = client;
  }

  /**
   * Updates the stored link while {@code due}, rarely while {@code quiet}, and repeats failed
   * polls. Returns the timer.
   */
  long start(BooleanSupplier due, BooleanSupplier quiet) {
    return vertx.setPeriodic(
        POLL_MS,
        timer -> {
          long now = System.nanoTime();
          boolean isPaused = quiet.getAsBoolean() && now - polledNanos < QUIET_POLL_NANOS;
          if (poll.isComplete() && due.getAsBoolean() && !isPaused) {
            polledNanos = now;
            poll = discover().compose(this::store);
          }
        });
  }

  private Future<?> store(PartnerLink next) {
    UnaryOperator<@Nullable PartnerSetting> change =
        old ->
            old != null && old.getLink().equals(route.link())
                ? old.toBuilder().setLink(next).build()
                : old;
    Settings settings = Objects.requireNonNull(route.settings());
    return next.equals(route.link())
        ? Future.succeededFuture()
        : vertx.executeBlocking(() -> settings.update(Partner.KIND, peer.cluster(), change), false);
  }

  /** The link with the current members and verified addresses. */
  Future<PartnerLink> discover() {
    return list(client).map(LinkMembers::getAddressesMap).compose(this::verify);
  }

  private Future<PartnerLink> verify(Map<String, String> members) {
    PartnerLink link = route.link();
    boolean same = members.equals(link.getMembersMap());
    if (members.size() > MEMBERS_MAX || (same && (members.isEmpty() || --pollsUntilProbe > 0))) {
      return Future.succeededFuture(link);
    }
    pollsUntilProbe = probeBackoff.next();
    var urls = new LinkedHashSet<>(link.getAddressesList());
    members.values().stream().filter(route::mayProbe).sorted().forEach(urls::add);
    var probes = new HashMap<String, Future<?>>();
    for (String url : urls) {
      // An address of the invitation may be that of a member that has left.
      boolean valid = link.getVerifiedList().contains(url) && (same || members.containsValue(url));
      probes.put(url, valid ? Future.succeededFuture() : probe(url));
    }
    var next = link.toBuilder().clearMembers().putAllMembers(members).clearVerified();
    return Future.join(List.copyOf(probes.values()))
        .transform(all -> {
          urls.removeIf(url -> Objects.requireNonNull(probes.get(url)).failed());
          return Future.succeededFuture(next.addAllVerified(urls).build());
        });
  }

  private Future<?> probe(String url) {
    var invitation = Invitation.newBuilder().setCluster(peer.cluster()).build();
    PartnerLink only =
        route.link().toBuilder().clearVerified().clearAddresses().addAddresses(url).build();
    var probe =
        new PeerClient(vertx, new InviterClient(vertx, invitation, only).peer(route.key()), null);
    return list(probe).andThen(done -> probe.close());
  }

  private Future<LinkMembers> list(PeerClient at) {
    var request = LinkMembersRequest.getDefaultInstance();
    return ListCall.unary(vertx, at, LinkServiceGrpcClient.Members, request, TIMEOUT);
  }
}
