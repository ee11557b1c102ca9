package org.mesohub.node.service;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.access.Audit;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.api.settings.NodeInvitations;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.LinkRoute;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.ClusterKey;
import org.mesohub.proto.internal.v1.JoinProgress;
import org.mesohub.proto.internal.v1.JoinStep;
import org.mesohub.proto.internal.v1.ListedMember;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.NodeInvitation;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.InviteNodeRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.RedeemRequest;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.PeerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues invitations to new members, and takes them through their join. The methods block; call
 * them on the leader.
 */
public final class NodeInviter {
  private static final Logger LOG = LoggerFactory.getLogger(NodeInviter.class);
  private static final Duration VALIDITY = Duration.ofDays(1);
  private static final long CHANGE_MS = 20_000;

  /** A joining node that has not called for this long is removed again. */
  private static final long SILENCE_MICROS = 30_000_000;

  private final Inviter inviter;
  private final Settings settings;
  private final ClusterApi cluster;
  private final Membership membership;
  private final BooleanSupplier requiresTokens;
  private final Map<String, Long> lastCallMicros = new HashMap<>();

  public NodeInviter(
      Inviter inviter, ClusterApi cluster, Membership membership, BooleanSupplier requiresTokens) {
    this.inviter = inviter;
    this.settings = inviter.settings();
    this.cluster = cluster;
    this.membership = membership;
    this.requiresTokens = requiresTokens;
  }

  public synchronized IssuedSecret invite(InviteNodeRequest request) {
    long expiresMicros = inviter.expiry(request.getValidSeconds(), VALIDITY);
    authority();
    Members members = membership.now();
    if (members.others().isEmpty()) {
      await(cluster.addNode(members.self())); // its host may have changed
    }
    var taken = new HashMap<String, Integer>();
    settings
        .all(NodeInvitations.KIND)
        .forEach((id, one) -> {
          boolean isReplaced = id.equals(request.getNode()) && one.getFingerprint().isEmpty();
          if (NodeInvitations.isOpen(one, now()) && !isReplaced) {
            taken.put(id, one.getNumber());
          }
        });
    members.all().forEach(member -> taken.put(member.id(), member.number()));
    int number = Collections.max(taken.values()) + 1;
    String id = request.getNode().isEmpty() ? "node" + number : request.getNode();
    if (taken.containsKey(id) || !QualifiedName.isPart(id)) {
      throw ApiException.invalid(
          "a new member cannot be named '%s': give an id that no member has had, of %s"
              .formatted(id, QualifiedName.PART_SYNTAX));
    }
    List<String> addresses =
        request.getAddressesCount() > 0 ? request.getAddressesList() : inviter.members().get();
    boolean tls = inviter.config().secure() != null;
    Invitation invitation =
        inviter.create(id, addresses.stream().map(one -> LinkRoute.url(one, tls)).toList());
    var stored =
        NodeInvitation.newBuilder()
            .setInvitation(Inviter.pending(invitation, expiresMicros))
            .setNumber(number);
    settings.update(NodeInvitations.KIND, id, old -> stored.build());
    var lines = new ArrayList<Notice>();
    lines.add(ChangeCode.NODE_INVITED.of(id, Inviter.expiryTime(expiresMicros), addresses));
    if (inviter.config().listen().isLoopback() && request.getAddressesCount() == 0) {
      lines.add(ChangeCode.NODE_LISTENS_ON_LOOPBACK.of(inviter.config().listen()));
    }
    return SettingsCalls.issued(InvitationText.NODE.write(invitation), lines);
  }

  private ClusterKey authority() {
    PeerTls tls = inviter.config().cluster().tls();
    if (tls == null) {
      throw ApiException.invalid(ChangeCode.PLAINTEXT_CANNOT_INVITE.of());
    }
    Path key = tls.authority().resolveSibling(MemberFolder.AUTHORITY_KEY);
    try {
      return ClusterKey.newBuilder()
          .setCertificate(Files.readString(tls.authority()))
          .setPrivateKey(Files.readString(key))
          .build();
    } catch (IOException e) {
      throw ApiException.invalid(
          ChangeCode.AUTHORITY_KEY_UNREADABLE.of(membership.now().selfId(), key));
    }
  }

  /** Runs a step for the node whose key has this fingerprint. Refusals are worded for that node. */
  public synchronized JoinProgress step(
      String fingerprint, RedeemRequest request, SharedConfiguration shared)
      throws InvalidProtocolBufferException {
    String id = request.getInvited();
    JoinStep step = JoinStep.parseFrom(request.getNode());
    NodeInvitation stored = reserve(fingerprint, request);
    lastCallMicros.put(id, now());
    var progress = JoinProgress.newBuilder();
    if (stored.getUsed()) {
      if (!step.hasAdd() || membership.now().member(id).isEmpty()) {
        throw Inviter.refusal(request, "has already made this node a member");
      }
      return progress.setDone(true).build();
    }
    if (step.hasWithdraw()) {
      return progress.setDone(withdraw(id)).build();
    }
    if (step.hasAdd()) {
      ListedMember node = step.getAdd().toBuilder().setId(id).setNumber(stored.getNumber()).build();
      ClusterApi.Change change = await(cluster.addNode(Rosters.fromProto(node)));
      if (change.done()) {
        change(id, one -> one.setUsed(true));
      }
      return progress.setDone(change.done()).setText(change.text()).build();
    }
    var record = MemberRecord.newBuilder().setClusterId(inviter.name().id()).setNode(id).build();
    List<Member> others =
        membership.now().all().stream().filter(one -> !one.id().equals(id)).toList();
    return progress
        .setDone(true)
        .setRecord(MemberFolder.withMembers(record, membership.epoch(), others))
        .setNumber(stored.getNumber())
        .setAuthority(authority())
        .setConfiguration(shared)
        .setRequiresTokens(requiresTokens.getAsBoolean())
        .setPublicTls(inviter.config().secure() != null)
        .build();
  }

  private NodeInvitation reserve(String fingerprint, RedeemRequest request) {
    UnaryOperator<@Nullable NodeInvitation> reserve =
        old -> {
          NodeInvitation stored = old == null ? NodeInvitation.getDefaultInstance() : old;
          if (!stored.getFingerprint().equals(fingerprint)) {
            inviter.requireValid(stored.getInvitation(), request);
            if (!stored.getFingerprint().isEmpty()
                || membership.now().member(request.getInvited()).isPresent()) {
              throw Inviter.refusal(request, "was already used by another node");
            }
            Audit.record("join", request.getInvited(), "", "OK", Map.of("key", fingerprint));
          }
          return stored.toBuilder().setFingerprint(fingerprint).build();
        };
    return Objects.requireNonNull(
        settings.update(NodeInvitations.KIND, request.getInvited(), reserve));
  }

  /** Takes the next step of undoing a join; returns whether the invitation is free again. */
  private boolean withdraw(String id) {
    if (membership.now().member(id).isPresent()) {
      await(cluster.removeNode(id, false));
      return false;
    }
    change(id, NodeInvitation.Builder::clearFingerprint);
    lastCallMicros.remove(id);
    LOG.info("node {} did not complete its join, and is not a member", id);
    return true;
  }

  /** Completes or undoes the joins of nodes that have stopped calling. */
  public synchronized void finishAbandoned(boolean isLeader) {
    if (!isLeader) {
      lastCallMicros.clear();
      return;
    }
    for (var entry : settings.all(NodeInvitations.KIND).entrySet()) {
      String id = entry.getKey();
      if (entry.getValue().getUsed()
          || entry.getValue().getFingerprint().isEmpty()
          || now() - lastCallMicros.computeIfAbsent(id, first -> now()) < SILENCE_MICROS) {
        continue;
      }
      if (await(cluster.clusterStatus()).members().stream()
          .anyMatch(one -> one.id().equals(id) && one.voter())) {
        change(id, one -> one.setUsed(true));
      } else {
        withdraw(id);
      }
    }
  }

  private void change(String id, UnaryOperator<NodeInvitation.Builder> change) {
    settings.update(
        NodeInvitations.KIND,
        id,
        old -> old == null ? null : change.apply(old.toBuilder()).build());
  }

  private long now() {
    return inviter.clockMicros().getAsLong();
  }

  private static <T> T await(Future<T> call) {
    return Blocking.await(call, CHANGE_MS, "the membership");
  }
}
