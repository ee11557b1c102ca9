package org.mesohub.node;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.CopyReturns;
import org.mesohub.federation.LinkRoute;
import org.mesohub.grpc.PartnerPort;
import org.mesohub.grpc.Principals;
import org.mesohub.node.service.Inviter;
import org.mesohub.node.service.Joiner;
import org.mesohub.node.service.NodeInviter;
import org.mesohub.node.service.PendingRemovals;
import org.mesohub.node.service.SettingsCalls;
import org.mesohub.proto.internal.v1.JoinProgress;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.v1.InviteNodeRequest;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.JoinPeerRequest;
import org.mesohub.proto.v1.LinkMembers;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PinnedKey;

/** The components of a node for invitations, and for the links to invited partners. */
final class LinkModule {
  private final PartnerPort port;
  private final PendingRemovals removals;
  private final Supplier<LinkMembers> members;
  private final Supplier<Map<String, LinkRoute>> routes;
  private volatile @Nullable Inviter inviter;
  private final @Nullable ClusterModule cluster;
  private volatile @Nullable NodeInviter nodes;
  private volatile @Nullable UnaryOperator<String> becomeMember;

  LinkModule(
      Vertx vertx,
      NodeConfig config,
      Settings settings,
      @Nullable ClusterModule cluster,
      LongSupplier clockMicros) {
    this.cluster = cluster;
    this.members = () -> members(cluster, config);
    this.port = new PartnerPort(vertx, settings, clockMicros, members, this::redeem);
    this.removals = new PendingRemovals(vertx, settings);
    var keys = new ClusterKeys(settings);
    Supplier<Future<Integer>> listener = port::port; // one instance, so that routes stay equal
    var partners = settings.view(Partner.KIND, all -> List.copyOf(all.values()));
    // After a restore the key returns later than the partners, whose settings need not change.
    this.routes =
        () -> {
          var linked = new TreeMap<String, LinkRoute>();
          PinnedKey key = keys.stored().orElse(null);
          for (PartnerSetting one : partners.get()) {
            if (key != null && one.hasLink()) {
              linked.put(one.getCluster(), new LinkRoute(one.getLink(), key, listener, settings));
            }
          }
          return linked;
        };
  }

  void serve(SettingsCalls calls, Inviter issuer, Joiner joiner, Principals principals) {
    inviter = issuer;
    if (cluster != null) {
      nodes =
          new NodeInviter(
              issuer, cluster.monitor(), cluster.membership(), principals::requiresTokens);
    }
    calls.add("InviteNode", InviteNodeRequest.parser(), (principal, request) -> invite(request));
    calls.add(
        "InvitePeer", InvitePeerRequest.parser(), (principal, request) -> issuer.invite(request));
    calls.addChange("JoinPeer", JoinPeerRequest.parser(), joiner::join);
  }

  /** Serves the return of copies in both directions, and delivers removals. */
  void keepPartnerships(
      SettingsCalls calls, Supplier<CopyReturns> returns, BooleanSupplier isLeader) {
    port.returnCopies((partner, request) -> returns.get().open(partner, request));
    calls.addAsync(
        "Reclaim",
        PeerNetworks.parser(),
        (principal, request) -> returns.get().reclaim(request).thenApply(SettingsCalls::change));
    removals.start(isLeader);
  }

  /** Allows invitations of members; see {@link ManagedMember#become}. */
  void enableMembers(UnaryOperator<String> become) {
    becomeMember = become;
  }

  private IssuedSecret invite(InviteNodeRequest request) {
    String restart = ready(becomeMember).apply(request.getHost());
    return restart.isEmpty()
        ? ready(nodes).invite(request)
        : IssuedSecret.newBuilder().setText(restart).build();
  }

  private RedeemResponse redeem(String fingerprint, RedeemRequest request) {
    if (request.getNode().isEmpty()) {
      return ready(inviter).redeem(fingerprint, request);
    }
    ready(becomeMember);
    try {
      SharedConfiguration shared =
          ready(cluster).shared.apply(SharedConfiguration.getDefaultInstance());
      JoinProgress progress = ready(nodes).step(fingerprint, request, shared);
      return RedeemResponse.newBuilder().setNode(progress.toByteString()).build();
    } catch (InvalidProtocolBufferException e) {
      throw ApiException.invalid("the field node is malformed: use mesohub serve --join");
    }
  }

  /** Blocks. */
  void finishAbandonedJoins() {
    ready(nodes).finishAbandoned(ready(cluster).leadership().isSelf());
  }

  private static <T> T ready(@Nullable T component) {
    if (component == null) {
      throw ApiException.unavailable("the node is starting; try again");
    }
    return component;
  }

  /** The members as invited partners learn them. */
  LinkMembers members() {
    return members.get();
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

  private static LinkMembers members(@Nullable ClusterModule cluster, NodeConfig config) {
    var all = LinkMembers.newBuilder();
    String scheme = config.secure() == null ? "http://" : "https://";
    for (Member one : cluster == null ? List.<Member>of() : cluster.leadership().members()) {
      boolean contact = one.contact() && !one.publicAddress().isEmpty();
      all.putAddresses(one.id(), contact ? scheme + one.publicAddress() : "");
    }
    return all.build();
  }
}
