package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ClusterApi;
import org.mesohub.config.NodeConfig;
import org.mesohub.forward.LinkRoute;
import org.mesohub.grpc.PartnerPort;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.JoinPeerRequest;
import org.mesohub.service.Inviter;
import org.mesohub.service.Joiner;
import org.mesohub.service.SettingsCalls;
import org.mesohub.settings.ClusterKeys;
import org.mesohub.settings.Partner;
import org.mesohub.settings.Settings;
import org.mesohub.tls.ClusterTrust;

/** The components of a node for invitations, and for the links to invited partners. */
final class LinkModule {
  private final PartnerPort port;
  private final Supplier<Map<String, LinkRoute>> routes;
  private volatile @Nullable Inviter inviter;

  LinkModule(Vertx vertx, Settings settings, LongSupplier clockMicros) {
    this.port =
        new PartnerPort(
            vertx,
            settings,
            clockMicros,
            (fingerprint, request) -> Objects.requireNonNull(inviter).redeem(fingerprint, request));
    var keys = new ClusterKeys(settings);
    Supplier<Future<Integer>> listener = port::port; // one instance, so that routes stay equal
    this.routes =
        settings.view(
            Partner.KIND,
            partners -> {
              var linked = new TreeMap<String, LinkRoute>();
              for (PartnerSetting one : partners.values()) {
                if (one.hasLink()) {
                  keys.stored()
                      .ifPresent(
                          key ->
                              linked.put(
                                  one.getCluster(), new LinkRoute(one.getLink(), key, listener)));
                }
              }
              return linked;
            });
  }

  void serve(SettingsCalls calls, Inviter issuer, Joiner joiner) {
    inviter = issuer;
    calls.add(
        "InvitePeer", InvitePeerRequest.parser(), (principal, request) -> issuer.invite(request));
    calls.addChange("JoinPeer", JoinPeerRequest.parser(), joiner::join);
  }

  PartnerPort port() {
    return port;
  }

  /** By the names of the partners. */
  Map<String, LinkRoute> routes() {
    return routes.get();
  }

  static NodeConfig.Peer peer(String name, LinkRoute route) {
    var dial = route.addresses().isEmpty() ? NodeConfig.Peer.Dial.IN : NodeConfig.Peer.Dial.OUT;
    var trust = new ClusterTrust(name, null, route.link().getFingerprint());
    return new NodeConfig.Peer(name, route.addresses(), dial, null, trust, null, null, false);
  }

  /** The public addresses of the members that clients can reach. Blocks. */
  static List<String> addresses(@Nullable ClusterModule cluster) {
    return cluster == null
        ? List.of()
        : cluster
            .monitor()
            .clusterStatus()
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .members()
            .stream()
            .filter(
                member -> member.voter() && member.contact() && !member.publicAddress().isEmpty())
            .map(ClusterApi.MemberStatus::publicAddress)
            .toList();
  }
}
