package org.mesohub.node.service;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.InviterClient;
import org.mesohub.federation.LinkRoute;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.JoinPeerRequest;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.support.tls.PinnedKey;

/**
 * Joins a cluster by its invitation. Nothing is stored until the inviter has accepted a dry run.
 * The own key is stored before the invitation is redeemed, so an interrupted join can be repeated.
 */
public record Joiner(
    Vertx vertx,
    Settings settings,
    PeerRegistry registry,
    PeerShares shares,
    ClusterName name,
    FormerCopies copies,
    FederationApi federation) {
  private static final Duration CONNECT_WAIT = Duration.ofSeconds(20);
  private static final long POLL_MS = 100;

  /** Returns the result for the operator. Blocks; call it on the leader. */
  public synchronized List<Notice> join(JoinPeerRequest request) {
    try {
      return join(InvitationText.PEER.read(request.getToken()), request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.shuttingDown(e);
    }
  }

  private List<Notice> join(Invitation invitation, JoinPeerRequest request)
      throws InterruptedException {
    String peer = invitation.getCluster();
    PartnerLink link = link(invitation, request);
    var keys = new ClusterKeys(settings);
    PinnedKey trial = keys.trial();
    if (trial.fingerprint().equals(link.getFingerprint())) {
      throw ApiException.invalidField(
          "token", ChangeCode.INVITATION_IS_OWN.of(invitation.getInvited()));
    }
    requireInvitedName(invitation);
    registry.requireFree(peer);
    SortedMap<String, PartnerSetting> partners = settings.all(Partner.KIND);
    partners.values().forEach(other -> requireNoClash(other, peer, link, request.getReplace()));
    List<NetworkShare> shared = shares.validated(peer, request.getSharesList());
    var inviter = new InviterClient(vertx, invitation, link);
    PartnerSetting known = partners.getOrDefault(peer, PartnerSetting.getDefaultInstance());
    PartnerLink joined = known.getLink().toBuilder().clearMembers().clearVerified().build();
    RedeemResponse offer = trial(inviter, trial, known);
    if (offer.getRepeated() && joined.equals(link)) {
      throw ApiException.invalidField("token", ChangeCode.INVITATION_WAS_USED.of(peer));
    }

    boolean continues = known.hasLink() && (offer.getRepeated() || offer.getReplaces());
    if (!continues && !request.getReplace()) {
      endFormerGrants(peer);
    }
    copies.beforeLink(peer, known, link.getFingerprint());
    settings.update(PendingRemovals.KIND, peer, undelivered -> null);
    PinnedKey key = keys.getOrCreate();
    RedeemResponse response = inviter.redeem(key, false);
    var lines = new ArrayList<>(Notice.notes("joined " + peer + " as " + invitation.getInvited()));
    name.set(invitation.getInvited());
    List<NetworkShare> stored = store(peer, inviter.withMembers(key), shared, request.getReplace());
    if (known.hasInvitation()) {
      lines.add(
          Notice.note(
              "this cluster's own invitation for " + peer + " is not needed, and no longer valid"));
    }
    if (request.getReplace() && !copies.of(peer).isEmpty()) {
      lines.add(
          Notice.note(
              "%s can take back the copies %s: mesohub peer reclaim %s"
                  .formatted(peer, String.join(", ", copies.of(peer)), name.get())));
    }
    lines.addAll(shares.describe(peer, stored));
    lines.add(
        Notice.note("this cluster can read " + received(peer, response.getSharesList(), stored)));
    if (!awaitConnection(inviter, key)) {
      lines.add(ChangeCode.LINK_IS_ONE_WAY.of());
    }
    return lines;
  }

  /**
   * A new partnership starts from the shares of its request. This precedes the redemption, after
   * which the inviter can read again, even if the join is interrupted.
   */
  private void endFormerGrants(String peer) {
    settings.update(
        Partner.KIND,
        peer,
        old ->
            old == null
                ? null
                : old.toBuilder().clearShares().clearPausedShares().clearMayReclaim().build());
  }

  /** If both have invited each other, the first join has ended the other invitation. */
  private static RedeemResponse trial(InviterClient inviter, PinnedKey key, PartnerSetting known)
      throws InterruptedException {
    try {
      return inviter.redeem(key, true);
    } catch (ApiException e) {
      PartnerLink link = known.getLink();
      if (e.reason() == ApiException.Reason.INVALID
          && link.getAddressesCount() == 0
          && link.getFingerprint().equals(inviter.link().getFingerprint())) {
        throw ApiException.invalid(ChangeCode.ALREADY_A_PARTNER.of(known.getCluster()));
      }
      throw e;
    }
  }

  private static PartnerLink link(Invitation invitation, JoinPeerRequest request) {
    boolean tls = invitation.getAddresses(0).startsWith("https:");
    List<String> addresses =
        request.getAddressesCount() > 0
            ? request.getAddressesList()
            : invitation.getAddressesList();
    return PartnerLink.newBuilder()
        .setFingerprint(HexFormat.of().formatHex(invitation.getFingerprint().toByteArray()))
        .addAllAddresses(addresses.stream().map(one -> LinkRoute.url(one, tls)).distinct().toList())
        .setProxy(request.getProxy())
        .build();
  }

  private void requireInvitedName(Invitation invitation) {
    String invited = invitation.getInvited();
    if (name.get().equals(invited)) {
      return;
    }
    if (name.get().equals(invitation.getCluster())) {
      throw ApiException.invalidField(
          "token", ChangeCode.INVITER_HAS_SAME_NAME.of(name.get(), invited));
    }
    if (!name.isGenerated()) {
      throw ApiException.invalidField(
          "token",
          ChangeCode.INVITATION_FOR_OTHER_NAME.of(invited, name.get(), invitation.getCluster()));
    }
    if (!federation.peers().isEmpty()) {
      throw ApiException.invalidField("token", ChangeCode.CLUSTER_KNOWN_BY_ID.of(invited));
    }
    name.check(invited);
  }

  /** Names and keys of partners correspond one to one. */
  private static void requireNoClash(
      PartnerSetting other, String peer, PartnerLink link, boolean replaces) {
    boolean sameName = other.getCluster().equals(peer);
    boolean sameKey = other.getLink().getFingerprint().equals(link.getFingerprint());
    if (sameName && !sameKey && other.hasLink() && !replaces) {
      throw ApiException.invalidField(
          "token",
          ChangeCode.INVITER_NAME_TAKEN.of(
              peer,
              Partner.describe(
                  Partner.joined(other.getPausedSharesList(), other.getSharesList()))));
    }
    if (sameKey && !sameName) {
      throw ApiException.invalidField(
          "token", ChangeCode.INVITER_IS_PARTNER.of(other.getCluster()));
    }
  }

  /**
   * Returns the stored shares. A partnership that continues keeps its own, unless any are named.
   */
  private List<NetworkShare> store(
      String peer, PartnerLink link, List<NetworkShare> shared, boolean replaces) {
    var next = PartnerSetting.newBuilder();
    settings.update(
        Partner.KIND,
        peer,
        old -> {
          next.clear();
          if (old != null) {
            requireNoClash(old, peer, link, replaces);
            if (old.hasLink() || old.hasInvitation()) {
              next.mergeFrom(old).clearRenewal().clearHasLeft();
            }
          }
          if (!shared.isEmpty()) {
            next.clearShares().addAllShares(shared);
          }
          return next.setCluster(peer)
              .setLink(link)
              .setMayReclaim(replaces || next.getMayReclaim())
              .build();
        });
    return next.getSharesList();
  }

  private static String received(String peer, List<NetworkShare> offered, List<NetworkShare> own) {
    Set<String> joint =
        own.stream()
            .filter(NetworkShare::getJoint)
            .map(NetworkShare::getNetwork)
            .collect(Collectors.toSet());
    return offered.isEmpty()
        ? "no network of " + peer + " yet"
        : offered.stream()
            .map(NetworkShare::getNetwork)
            .map(network ->
                joint.contains(network)
                    ? network + " (joint)"
                    : QualifiedName.owner(network).isEmpty()
                        ? QualifiedName.of(network, peer)
                        : network)
            .collect(Collectors.joining(", "));
  }

  private boolean awaitConnection(InviterClient inviter, PinnedKey key)
      throws InterruptedException {
    long start = System.nanoTime();
    try {
      while (System.nanoTime() - start < CONNECT_WAIT.toNanos()) {
        Thread.sleep(POLL_MS);
        if (Inviter.isConnected(federation, inviter.invitation().getCluster())
            && inviter.redeem(key, true).getConnected()) {
          return true;
        }
      }
      return false;
    } catch (ApiException e) {
      return false; // the join is stored, and the status of the peer shows the cause
    }
  }
}
