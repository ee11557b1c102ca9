package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.proto.internal.v1.JoinProgress;
import org.mesohub.proto.internal.v1.JoinStep;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.LinkServiceGrpcClient;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PinnedKey;

/** Presents an invitation to the cluster that has issued it. */
public record InviterClient(Vertx vertx, Invitation invitation, PartnerLink link) {
  /**
   * Calls {@code Redeem} with a key. Blocks; fails as INVALID if the inviter refuses, else as
   * UNAVAILABLE.
   */
  public RedeemResponse redeem(PinnedKey key, boolean dryRun) throws InterruptedException {
    return call(
        key, RedeemRequest.newBuilder().setDryRun(dryRun), ", also with --address or --proxy");
  }

  /** Reports that this cluster has removed the inviter. Blocks, and fails as {@link #redeem}. */
  public void leave(PinnedKey key) throws InterruptedException {
    call(key, RedeemRequest.newBuilder().setLeave(true).setDryRun(true), "");
  }

  /** Runs a step of joining as a member. Blocks, and fails as {@link #redeem}. */
  public JoinProgress join(PinnedKey key, JoinStep step) throws InterruptedException, IOException {
    var request =
        RedeemRequest.newBuilder().setNode(step.toByteString()).setDryRun(!step.hasBegin());
    return JoinProgress.parseFrom(call(key, request, "").getNode());
  }

  private RedeemResponse call(PinnedKey key, RedeemRequest.Builder fields, String advice)
      throws InterruptedException {
    String cluster = invitation.getCluster();
    var client = new PeerClient(vertx, peer(key), null);
    var request =
        fields.setInvited(invitation.getInvited()).setSecret(invitation.getSecret()).build();
    try {
      return SingleResponseCalls.await(
          new SingleResponseCalls(vertx, client).begin(LinkServiceGrpcClient.Redeem, request));
    } catch (PeerFailure e) {
      String text = "cannot join " + cluster + ": " + e.withoutDenial();
      throw e.state() == PeerOutcome.State.REFUSED || e.isDenied()
          ? ApiException.of(
              ApiException.Reason.INVALID, text, ChangeCode.INVITATION_REFUSED.of(cluster))
          : ApiException.of(
              ApiException.Reason.UNAVAILABLE,
              text + "; the command can be repeated" + advice,
              ChangeCode.INVITER_UNREACHABLE.of(cluster, link.getAddressesList()));
    } finally {
      client.close();
    }
  }

  /** The link with the inviter's members, or unchanged if it does not list them. Blocks. */
  public PartnerLink withMembers(PinnedKey key) throws InterruptedException {
    var client = new PeerClient(vertx, peer(key), null);
    Future<PartnerLink> found = new MemberDiscovery(vertx, peer(key), client).discover();
    return SingleResponseCalls.await(found.otherwise(link).andThen(done -> client.close()));
  }

  /** The inviter as a peer that is called with a key. */
  public Peer peer(PinnedKey key) {
    var route =
        new LinkRoute(link, key, () -> Future.failedFuture("this client opens no tunnel"), null);
    List<Endpoint> endpoints =
        route.addresses().stream().map(at -> new Endpoint(at.host(), at.port())).toList();
    var trust = new ClusterTrust(invitation.getCluster(), null, link.getFingerprint());
    return new Peer(
        trust.cluster(), endpoints, Dial.OUT, null, trust, true, null, null, false, null, route);
  }
}
