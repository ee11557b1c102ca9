package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.LinkRoute;
import org.mesohub.node.host.HostNames;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.PendingInvitation;
import org.mesohub.proto.internal.v1.Renewal;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.proto.v1.RedeemResponse;
import org.mesohub.support.hash.Sha256;

/**
 * Issues invitations to other clusters, and redeems them. The methods block; call them on the
 * leader.
 *
 * @param members supplies the public addresses of the members that can lead; none on a single node
 */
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

  public IssuedSecret invite(InvitePeerRequest request) {
    String peer = request.getCluster();
    registry.requireFree(peer);
    List<NetworkShare> shared = shares.validated(peer, request.getSharesList());
    requireOption(request, settings.all(Partner.KIND).get(peer));
    long expiresMicros = expiry(request.getValidSeconds(), VALIDITY);
    var notes = new ArrayList<Notice>();
    List<String> addresses = addresses(request.getAddressesList(), notes);
    if (name.isGenerated()) {
      notes.add(nameAfterHost(peer));
    }
    Invitation invitation = create(peer, addresses);
    PendingInvitation pending = pending(invitation, expiresMicros);
    PartnerSetting former =
        Objects.requireNonNullElse(
            settings.update(
                Partner.KIND,
                peer,
                old -> {
                  requireOption(request, old);
                  return old != null && old.hasLink()
                      ? old.toBuilder()
                          .setRenewal(
                              Renewal.newBuilder().setInvitation(pending).addAllShares(shared))
                          .build()
                      : PartnerSetting.newBuilder()
                          .setCluster(peer)
                          .addAllShares(shared)
                          .setInvitation(pending)
                          .setMayReclaim(request.getReplace())
                          .build();
                }),
            PartnerSetting.getDefaultInstance());
    if (former.hasInvitation() || former.hasRenewal()) {
      notes.add(Notice.note("the earlier invitation for " + peer + " is no longer valid"));
    }
    if (former.hasLink()) {
      notes.add(
          Notice.note(
              "whoever uses the invitation takes the place of %s, whose present key then stops working"
                  .formatted(peer)));
    }
    if (request.getReplace() && !copies.of(peer).isEmpty()) {
      notes.add(
          Notice.note(
              "it can take back the copies of %s: mesohub peer reclaim %s"
                  .formatted(String.join(", ", copies.of(peer)), name.get())));
    }
    List<Notice> described =
        shares.describe(
            peer, former.hasLink() ? Partner.joined(former.getSharesList(), shared) : shared);
    notes.add(Notice.note("once it has joined, " + described.get(0).text()));
    notes.addAll(described.subList(1, described.size()));
    notes.add(
        ChangeCode.PEER_INVITED.of(peer, expiryTime(expiresMicros), String.join(", ", addresses)));

    return SettingsCalls.issued(InvitationText.PEER.write(invitation), notes);
  }

  Invitation create(String invited, List<String> urls) {
    var secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    return Invitation.newBuilder()
        .setCluster(name.get())
        .setInvited(invited)
        .addAllAddresses(urls)
        .setFingerprint(ByteString.fromHex(new ClusterKeys(settings).getOrCreate().fingerprint()))
        .setSecret(ByteString.copyFrom(secret))
        .build();
  }

  /** What the inviter stores of an invitation. */
  static PendingInvitation pending(Invitation invitation, long expiresMicros) {
    byte[] hash = Sha256.newDigest().digest(invitation.getSecret().toByteArray());
    return PendingInvitation.newBuilder()
        .setSecretHash(ByteString.copyFrom(hash))
        .setExpiresUs(expiresMicros)
        .build();
  }

  /** Fails as FORBIDDEN unless a request has the secret of an invitation that has not expired. */
  void requireValid(PendingInvitation pending, RedeemRequest request) {
    if (!hasSecret(pending, request)) {
      throw refusal(request, "was withdrawn or replaced");
    }
    if (clockMicros.getAsLong() > pending.getExpiresUs()) {
      throw refusal(request, "expired at " + time(pending.getExpiresUs()));
    }
  }

  private static boolean hasSecret(PendingInvitation pending, RedeemRequest request) {
    byte[] hash = Sha256.newDigest().digest(request.getSecret().toByteArray());
    return MessageDigest.isEqual(hash, pending.getSecretHash().toByteArray());
  }

  private static void requireOption(InvitePeerRequest request, @Nullable PartnerSetting stored) {
    if (stored != null && stored.hasLink() && !request.getReplace()) {
      throw ApiException.invalidField(
          "cluster",
          ChangeCode.NAME_TAKEN_BY_PARTNER.of(
              stored.getCluster(),
              Partner.describe(
                  Partner.joined(stored.getPausedSharesList(), stored.getSharesList()))));
    }
  }

  long expiry(long seconds, Duration fallback) {
    if (seconds < 0 || seconds > VALIDITY_MAX.toSeconds()) {
      throw invalid("--expires: expected at most " + VALIDITY_MAX.toDays() + "d");
    }
    return clockMicros.getAsLong()
        + TimeUnit.SECONDS.toMicros(seconds == 0 ? fallback.toSeconds() : seconds);
  }

  private List<String> addresses(List<String> requested, List<Notice> notes) {
    List<String> chosen = requested.isEmpty() ? members.get() : requested;
    if (chosen.isEmpty()) {
      HostPort listen = config.listen();
      if (listen.isWildcard()) {
        listen = new HostPort(HostNames.address(), listen.port());
        notes.add(ChangeCode.ADDRESS_ASSUMED.of(listen));
      }
      chosen = List.of(listen.toString());
    }
    List<String> urls = chosen.stream().map(this::url).distinct().toList();
    if (urls.stream().map(LinkRoute::hostPort).anyMatch(HostPort::isLoopback)) {
      notes.add(ChangeCode.ADDRESS_IS_LOOPBACK.of());
    }
    return urls;
  }

  private Notice nameAfterHost(String peer) {
    String host = HostNames.shortName();
    if (host.isEmpty() || host.equals(peer) || !federation.peers().isEmpty()) {
      throw invalid(ChangeCode.CLUSTER_HAS_NO_NAME.of());
    }
    name.set(host);
    return ChangeCode.NAMED_AFTER_HOST.of(host, peer);
  }

  /** Makes a partner of the key with this fingerprint. Refusals are worded for the joiner. */
  public RedeemResponse redeem(String fingerprint, RedeemRequest request) {
    if (request.getLeave()) {
      return leave(fingerprint, request.getInvited());
    }
    String peer = request.getInvited();
    var response = RedeemResponse.newBuilder();
    settings.update(
        Partner.KIND,
        peer,
        old -> {
          PartnerSetting stored = old == null ? PartnerSetting.getDefaultInstance() : old;
          PartnerSetting next = redeemed(stored, fingerprint, request);
          response.clear().addAllShares(next.getSharesList()).setRepeated(next.equals(stored));
          response.setReplaces(stored.hasRenewal() && !next.hasRenewal());
          if (request.getDryRun()) {
            return old;
          }
          copies.beforeLink(peer, stored, fingerprint);
          return next;
        });
    return response.setConnected(isConnected(federation, peer)).build();
  }

  private RedeemResponse leave(String fingerprint, String peer) {
    settings.update(
        Partner.KIND,
        peer,
        old ->
            old != null && old.getLink().getFingerprint().equals(fingerprint)
                ? old.toBuilder().setHasLeft(true).build()
                : old);
    return RedeemResponse.getDefaultInstance();
  }

  private PartnerSetting redeemed(
      PartnerSetting stored, String fingerprint, RedeemRequest request) {
    Renewal renewal = stored.getRenewal();
    boolean renews = stored.hasRenewal() && hasSecret(renewal.getInvitation(), request);
    if (stored.hasLink() && !renews) {
      return repeated(stored, fingerprint, request);
    }
    requireValid(renews ? renewal.getInvitation() : stored.getInvitation(), request);
    for (PartnerSetting other : settings.all(Partner.KIND).values()) {
      if (other.getLink().getFingerprint().equals(fingerprint)
          && !other.getCluster().equals(stored.getCluster())) {
        throw refusal(
            request,
            "cannot be used with the key of its partner "
                + other.getCluster()
                + ", which the inviter would have to remove");
      }
    }
    if (federation.peers().stream()
        .anyMatch(one -> !one.added() && one.cluster().equals(stored.getCluster()))) {
      throw refusal(request, "is for a name that a configured peer has taken since");
    }
    return stored.toBuilder()
        .setLink(PartnerLink.newBuilder().setFingerprint(fingerprint))
        .clearShares()
        .addAllShares(Partner.joined(stored.getSharesList(), renewal.getSharesList()))
        .setMayReclaim(renews || stored.getMayReclaim())
        .clearRenewal()
        .clearHasLeft()
        .build();
  }

  /** The key that has used an invitation may present it again, also after it has left. */
  private static PartnerSetting repeated(
      PartnerSetting stored, String fingerprint, RedeemRequest request) {
    if (!stored.getLink().getFingerprint().equals(fingerprint)
        || stored.getLink().getAddressesCount() > 0) {
      throw refusal(
          request,
          "was already used by another cluster, or replaced; if that is unexpected, the inviter should run mesohub peer remove "
              + stored.getCluster());
    }
    return stored.toBuilder().clearHasLeft().build();
  }

  static boolean isConnected(FederationApi federation, String peer) {
    return federation.peers().stream()
        .anyMatch(one ->
            one.cluster().equals(peer)
                && one.digest() != null
                && one.trouble().isEmpty()
                && !one.seen().paused());
  }

  static ApiException refusal(RedeemRequest request, String cause) {
    return new ApiException(
        ApiException.Reason.FORBIDDEN,
        "the invitation %s; ask for a new one (mesohub %s invite)"
            .formatted(cause, request.getNode().isEmpty() ? "peer" : "node"));
  }

  private String url(String address) {
    try {
      return LinkRoute.url(address, config.secure() != null);
    } catch (ApiException e) {
      throw ApiException.of(
          e.reason(),
          String.valueOf(e.getMessage()),
          ChangeCode.INVALID_ADDRESS.of().at("addresses"));
    }
  }

  static Argument expiryTime(long micros) {
    return new Argument.Time(micros, time(micros).toString());
  }

  static Instant time(long micros) {
    return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(micros));
  }
}
