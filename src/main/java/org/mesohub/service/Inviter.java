package org.mesohub.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.config.HostPort;
import org.mesohub.config.NodeConfig;
import org.mesohub.forward.LinkRoute;
import org.mesohub.hash.Sha256;
import org.mesohub.host.HostNames;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.PendingInvitation;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.settings.ClusterKeys;
import org.mesohub.settings.InvitationText;
import org.mesohub.settings.Partner;
import org.mesohub.settings.Settings;
import org.mesohub.tls.PinnedKey;

/**
 * Issues invitations to other clusters, and redeems them. The methods block; call them on the
 * leader.
 *
 * @param members supplies the public addresses of the members that can lead; none on a single node
 */
@Internal(shared = true)
public record Inviter(
    NodeConfig config,
    Settings settings,
    PeerRegistry registry,
    PeerShares shares,
    ClusterName name,
    FormerCopies copies,
    FederationApi federation,
    Supplier<List<String>> members,
    LongSupplier clockMicros) {
  private static final Duration VALIDITY = Duration.ofDays(7);
  private static final Duration VALIDITY_MAX = Duration.ofDays(366);
  private static final int SECRET_BYTES = 16;
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

  public IssuedSecret invite(InvitePeerRequest request) {
    String peer = request.getCluster();
    registry.requireFree(peer);
    requireNoPartner(settings.all(Partner.KIND).get(peer));
    List<NetworkShare> shared = shares.validated(peer, request.getSharesList());
    long expiresMicros = expiry(request.getValidSeconds());
    var notes = new ArrayList<String>();
    List<String> addresses = addresses(request.getAddressesList(), notes);
    if (name.isGenerated()) {
      notes.add(nameAfterHost(peer));
    }
    PinnedKey key = new ClusterKeys(settings).getOrCreate();
    var secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    var pending =
        PendingInvitation.newBuilder()
            .setSecretHash(ByteString.copyFrom(Sha256.newDigest().digest(secret)))
            .setExpiresUs(expiresMicros);
    PartnerSetting former =
        settings.update(
            Partner.KIND,
            peer,
            old -> {
              requireNoPartner(old);
              return PartnerSetting.newBuilder()
                  .setCluster(peer)
                  .addAllShares(shared)
                  .setInvitation(pending)
                  .build();
            });
    if (former != null && former.hasInvitation()) {
      notes.add("the earlier invitation for " + peer + " is no longer valid");
    }
    notes.add("once it has joined, " + shares.describe(peer, shared));
    notes.add(
        "send the invitation privately; %s can use it once until %s, and connects to %s: mesohub peer join INVITATION"
            .formatted(peer, time(expiresMicros), String.join(", ", addresses)));
    var invitation =
        Invitation.newBuilder()
            .setCluster(name.get())
            .setInvited(peer)
            .addAllAddresses(addresses)
            .setFingerprint(ByteString.fromHex(key.fingerprint()))
            .setSecret(ByteString.copyFrom(secret));
    return IssuedSecret.newBuilder()
        .setToken(InvitationText.PEER.write(invitation.build()))
        .setText(String.join("\n", notes))
        .build();
  }

  private static void requireNoPartner(@Nullable PartnerSetting stored) {
    if (stored != null && stored.hasLink()) {
      throw invalid(
          "the name %s is taken by a partner: invite another name, or first run mesohub peer remove %<s"
              .formatted(stored.getCluster()));
    }
  }

  private long expiry(long seconds) {
    if (seconds < 0 || seconds > VALIDITY_MAX.toSeconds()) {
      throw invalid("--expires: expected at most " + VALIDITY_MAX.toDays() + "d");
    }
    return clockMicros.getAsLong()
        + TimeUnit.SECONDS.toMicros(seconds == 0 ? VALIDITY.toSeconds() : seconds);
  }

  private List<String> addresses(List<String> requested, List<String> notes) {
    List<String> own = members.get();
    List<String> chosen = requested.isEmpty() ? own : requested;
    if (chosen.isEmpty()) {
      HostPort listen = config.listen();
      if (WILDCARDS.contains(listen.host())) {
        listen = new HostPort(HostNames.address(), listen.port());
        notes.add(
            "assumed the address "
                + listen
                + "; if the peer knows this node by another, invite again with --address");
      }
      chosen = List.of(listen.toString());
    }
    List<String> urls =
        chosen.stream().map(one -> LinkRoute.url(one, config.secure() != null)).distinct().toList();
    if (urls.stream().map(LinkRoute::hostPort).anyMatch(HostPort::isLoopback)) {
      notes.add(
          "warning: only this machine reaches a loopback address; for a peer elsewhere, invite again with --address");
    }
    if (urls.size() < own.size()) {
      notes.add(
          "warning: a member can read from the peer only if an address always leads to it; give one --address for each of the "
              + own.size()
              + " members");
    }
    return urls;
  }

  private String nameAfterHost(String peer) {
    String host = HostNames.shortName();
    if (host.isEmpty() || host.equals(peer) || !federation.peers().isEmpty()) {
      throw invalid(
          "this cluster has only a generated id, and partners need a name: first run mesohub cluster name NAME");
    }
    name.set(host);
    return "this cluster is now named %s, after its host; for another name, run mesohub peer remove %s and mesohub cluster name NAME, then invite again"
        .formatted(host, peer);
  }

  /** Makes a partner of the key with this fingerprint. Refusals are worded for the joiner. */
  public RedeemResponse redeem(String fingerprint, RedeemRequest request) {
    String peer = request.getInvited();
    PartnerSetting former =
        Objects.requireNonNull(
            settings.update(
                Partner.KIND,
                peer,
                old -> {
                  PartnerSetting next =
                      redeemed(
                          old == null ? PartnerSetting.getDefaultInstance() : old,
                          fingerprint,
                          request);
                  if (!request.getDryRun() && !next.equals(old)) {
                    copies.archive(peer, fingerprint);
                  }
                  return request.getDryRun() ? old : next;
                }));
    return RedeemResponse.newBuilder()
        .addAllShares(former.getSharesList())
        .setRepeated(former.hasLink())
        .setConnected(isConnected(federation, peer))
        .build();
  }

  private PartnerSetting redeemed(
      PartnerSetting stored, String fingerprint, RedeemRequest request) {
    if (stored.hasLink()) {
      if (stored.getLink().getFingerprint().equals(fingerprint)
          && stored.getLink().getAddressesCount() == 0) {
        return stored;
      }
      throw refusal(
          "was already used by another cluster; if that is unexpected, the inviter should run mesohub peer remove "
              + stored.getCluster());
    }
    PendingInvitation pending = stored.getInvitation();
    if (!MessageDigest.isEqual(
        Sha256.newDigest().digest(request.getSecret().toByteArray()),
        pending.getSecretHash().toByteArray())) {
      throw refusal("was withdrawn or replaced");
    }
    if (clockMicros.getAsLong() > pending.getExpiresUs()) {
      throw refusal("expired at " + time(pending.getExpiresUs()));
    }
    for (PartnerSetting other : settings.all(Partner.KIND).values()) {
      if (other.getLink().getFingerprint().equals(fingerprint)) {
        throw refusal(
            "cannot be used with the key of its partner "
                + other.getCluster()
                + ", which the inviter would have to remove");
      }
    }
    if (federation.peers().stream()
        .anyMatch(one -> !one.added() && one.cluster().equals(stored.getCluster()))) {
      throw refusal("is for a name that a configured peer has taken since");
    }
    return stored.toBuilder().setLink(PartnerLink.newBuilder().setFingerprint(fingerprint)).build();
  }

  static boolean isConnected(FederationApi federation, String peer) {
    return federation.peers().stream()
        .anyMatch(
            one ->
                one.cluster().equals(peer)
                    && one.digest() != null
                    && one.trouble().isEmpty()
                    && !one.seen().paused());
  }

  private static ApiException refusal(String cause) {
    return new ApiException(
        ApiException.Reason.FORBIDDEN,
        "the invitation " + cause + "; ask for a new one (mesohub peer invite)");
  }

  private static Instant time(long micros) {
    return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(micros));
  }
}
