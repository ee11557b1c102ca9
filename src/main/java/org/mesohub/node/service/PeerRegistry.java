package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.PeerSettings;
import org.mesohub.api.SharedPeers;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.ConfigProblem;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PeerTable;
import org.mesohub.api.settings.PeerTable.Connection;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.tls.ClusterTrust;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer clusters stored in the catalogue, one replicated key-value entry each. They are
 * validated like configured peers, and take effect on each node as soon as it has applied the
 * entry.
 *
 * <p>Peer tokens are stored unencrypted, because every node needs them, and a key would be stored
 * beside them.
 */
public final class PeerRegistry implements SharedPeers {
  private static final Logger LOG = LoggerFactory.getLogger(PeerRegistry.class);

  /** Names of the registers: this and the cluster's name. */
  private static final String PREFIX = StoredAccess.ADDED;

  private static final String IDENTITY = Registers.CLUSTER_IDENTITY;
  private static final int IDENTITY_BYTES = 16;

  /** Most clusters, those of the configuration included. */
  private static final int PEERS_MAX = 200;

  /** Time for a change of shares to reach a connected partner: four heartbeats. */
  private static final long ANNOUNCE_MS = 2_000;

  private static final String SYSTEM = "system";

  private final Vertx vertx;
  private final CatalogueLog catalogue;
  private final Supplier<String> cluster;
  private final List<NodeConfig.Peer> configured;
  private final Settings settings;
  private final Supplier<PeerTable> table;

  public PeerRegistry(
      Vertx vertx,
      CatalogueLog catalogue,
      Supplier<String> cluster,
      List<NodeConfig.Peer> configured) {
    this.vertx = vertx;
    this.catalogue = catalogue;
    this.cluster = cluster;
    this.configured = configured;
    this.settings = new Settings(catalogue);
    this.table =
        PeerTable.following(
            configured.stream().map(NodeConfig.Peer::cluster).toList(),
            () -> catalogue.state().registers());
  }

  /** Random, in hexadecimal: tells this cluster from others of its name. Empty: not made yet. */
  public String identity() {
    Registers.Value made = catalogue.state().registers().get(IDENTITY);
    return made == null ? "" : HexFormat.of().formatHex(made.bytes().toByteArray());
  }

  /** Makes the identity; for the leader. Whether it comes to that is seen in {@link #identity}. */
  public void identify() {
    var random = new byte[IDENTITY_BYTES];
    new SecureRandom().nextBytes(random);
    catalogue
        .submit(Registers.entry(IDENTITY, 0, ByteString.copyFrom(random)))
        .onFailure(e -> LOG.debug("this cluster has no identity yet: {}", e.toString()));
  }

  /** Those of now, by name. One that this release cannot read is left out, and told of. */
  public List<NodeConfig.Peer> peers() {
    return table().entries().values().stream()
        .flatMap(entry -> added(entry).stream())
        .sorted(Comparator.comparing(NodeConfig.Peer::cluster))
        .toList();
  }

  /** The current table; the same instance while it is unchanged. */
  public PeerTable table() {
    return table.get();
  }

  /**
   * The settings of a configured or added peer; empty for any other.
   *
   * @param inFile the configured peers
   */
  public Optional<NodeConfig.Peer> connection(PeerTable.Entry entry, List<NodeConfig.Peer> inFile) {
    return entry.connection() == Connection.CONFIGURED
        ? inFile.stream().filter(peer -> peer.cluster().equals(entry.cluster())).findFirst()
        : added(entry);
  }

  private Optional<NodeConfig.Peer> added(PeerTable.Entry entry) {
    ByteString stored = entry.added();
    try {
      return stored == null ? Optional.empty() : Optional.of(read(parse(stored), List.of()));
    } catch (ApiException | InvalidProtocolBufferException e) {
      LOG.error("{}{} is not queried: {}", PREFIX, entry.cluster(), e.getMessage());
      return Optional.empty();
    }
  }

  private static PeerSettings parse(ByteString bytes) throws InvalidProtocolBufferException {
    return FederationCodec.read(org.mesohub.proto.v1.PeerSettings.parseFrom(bytes));
  }

  /** The settings as the configuration would have them; fails as INVALID with all that is wrong. */
  private NodeConfig.Peer read(PeerSettings peer, List<NodeConfig.Peer> others) {
    Map<String, Object> item = new HashMap<>();
    item.put("cluster", peer.cluster());
    if (!peer.endpoints().isEmpty()) {
      item.put("endpoints", peer.endpoints());
    }
    put(item, "dial", peer.dial());
    put(item, "token", peer.token());
    Map<String, Object> tls = new HashMap<>();
    put(tls, "fingerprint", peer.fingerprint());
    put(tls, "authority", peer.authority());
    if (!tls.isEmpty()) {
      item.put("tls", tls);
    }
    String authority = peer.authority();
    if (!authority.isEmpty() && !authority.equals(SYSTEM) && !ClusterTrust.isPem(authority)) {
      throw invalid("authority: expected certificates in PEM, or system");
    }
    try {
      NodeConfig.Peer read = ConfigFile.peer(item, cluster.get(), others);
      ClusterTrust trust = read.tls();
      if (trust != null) {
        trust.check();
      }
      return read;
    } catch (ConfigException e) {
      throw invalid(String.join("; ", e.problems().stream().map(ConfigProblem::toString).toList()));
    } catch (IllegalStateException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  private static void put(Map<String, Object> item, String key, String value) {
    if (!value.isEmpty()) {
      item.put(key, value);
    }
  }

  @Override
  public Future<String> add(PeerSettings peer) {
    return ApiErrors.translated(vertx.executeBlocking(() -> adding(peer), false));
  }

  private String adding(PeerSettings peer) {
    String name = peer.cluster();
    if (isConfigured(name)) {
      throw invalid(name + " is defined under peers in the nodes' configuration: change it there");
    }
    PartnerSetting partner = table().get(name).setting();
    if (partner != null
        && (partner.hasLink() || partner.hasInvitation() || peer.dial().equals("contract"))) {
      throw invalid(
          "%1$s is the name of a partner or an invited cluster: choose another name, or first run mesohub peer remove %1$s"
              .formatted(name));
    }
    List<NodeConfig.Peer> others = new ArrayList<>(configured);
    peers().stream().filter(other -> !other.cluster().equals(name)).forEach(others::add);
    read(peer, others);
    if (others.size() >= PEERS_MAX) {
      throw invalid("the limit of " + others.size() + " peers is reached");
    }
    boolean known = set(PREFIX + name, FederationCodec.write(peer).toByteString());
    LOG.info("peer {} was {}", name, known ? "updated" : "added");
    return "%s %s; it knows this cluster as %s"
            .formatted(name, known ? "was updated" : "is a peer", cluster.get())
        + (!known && peer.dial().equals("in")
            ? "; it is not connected yet: it must add this cluster with --dial out, see mesohub peer status"
            : "");
  }

  @Override
  public Future<String> remove(String name) {
    return removal(name).map(Notice::lines);
  }

  @Override
  public Future<List<Notice>> removal(String name) {
    return ApiErrors.translated(vertx.executeBlocking(() -> removing(name), false));
  }

  /**
   * Ends the shares while the tunnel is open: an inviter cannot tell its closing from an outage.
   */
  private void announceRemoval(PartnerSetting partner) {
    // A change of the joint networks would reconnect.
    List<NetworkShare> joint =
        partner.getSharesList().stream().filter(NetworkShare::getJoint).toList();
    if (partner.getLink().getAddressesCount() > 0 && joint.size() < partner.getSharesCount()) {
      settings.update(
          Partner.KIND,
          partner.getCluster(),
          stored ->
              stored == null ? null : stored.toBuilder().clearShares().addAllShares(joint).build());
      Blocking.pause(ANNOUNCE_MS);
    }
  }

  private List<Notice> removing(String name) {
    PartnerSetting partner = settings.all(Partner.KIND).get(name);
    if (partner == null) {
      return Notice.notes(removeAdded(name));
    }
    if (!partner.hasInvitation()) {
      announceRemoval(partner);
      set(
          AccessRules.REMOVED + name,
          ByteString.copyFromUtf8(partner.hasLink() ? partner.getLink().getFingerprint() : "1"));
    }
    String result =
        catalogue.state().registers().get(PREFIX + name) == null
            ? name + " is no longer a peer"
            : removeAdded(name);
    // Without its setting, a configured peer would read everything again.
    PartnerSetting rest =
        isConfigured(name) ? PartnerSetting.newBuilder().setCluster(name).build() : null;
    PartnerSetting former = settings.update(Partner.KIND, name, stored -> rest);
    if (former != null && former.hasInvitation()) {
      return Notice.notes("the invitation of " + name + " is cancelled");
    }
    if (partner.getLink().getAddressesCount() > 0) {
      PendingRemovals.add(settings, partner, cluster.get());
      result += "; if it is down, the removal is sent when it can be reached again";
    }
    ExchangedRows rows = exchangedWith(name);
    String outcome =
        rest == null
            ? result
            : name
                + " can read nothing; it stays a partner until you remove it from peers in the nodes' configuration and repeat this command";
    var lines = new ArrayList<>(Notice.notes(outcome + "\n" + rows.remainingThere()));
    if (!rows.received().isEmpty()) {
      lines.add(ChangeCode.COPIED_ROWS_REMAIN.of(rows.received()));
    }
    return lines;
  }

  /** The configured or added peer of a name. */
  Optional<NodeConfig.Peer> find(String name) {
    return connection(table().get(name), configured);
  }

  ExchangedRows exchangedWith(String name) {
    return new ExchangedRows(catalogue.state().registers(), name);
  }

  private String removeAdded(String name) {
    String overflow = NotedDays.OVERFLOW + name;
    boolean overflowed = catalogue.state().registers().get(overflow) != null;
    if (catalogue.state().registers().get(PREFIX + name) == null) {
      if (isConfigured(name)) {
        throw invalid(
            name + " is defined under peers in the nodes' configuration: remove it there");
      }
      if (overflowed) {
        set(overflow, ByteString.EMPTY);
        return "discarded the record of overflow puts to " + name;
      }
      throw ApiException.of(
          Reason.NOT_FOUND,
          "no peer %s was added; added peers: %s"
              .formatted(name, peers().stream().map(NodeConfig.Peer::cluster).toList()),
          ChangeCode.UNKNOWN_PARTNER.of(name));
    }
    set(PREFIX + name, ByteString.EMPTY);
    LOG.info("peer {} was removed", name);
    return name
        + " is no longer a peer"
        + (overflowed
            ? "; queries now miss the overflow rows stored there when this cluster was full: add"
                + " it again, or remove it once more to discard the record"
            : "");
  }

  /** Fails as INVALID unless a partner by invitation can have this name. */
  void requireFree(String name) {
    if (!QualifiedName.isPart(name)) {
      throw ApiException.invalidField(
          "cluster",
          ChangeCode.INVALID_VALUE.of(
              "'" + name + "' is not a cluster name: use " + QualifiedName.PART_SYNTAX));
    }
    if (name.equals(cluster.get())) {
      throw ApiException.invalidField(
          "cluster",
          ChangeCode.INVALID_VALUE.of(
              "the name " + name + " is taken by this cluster itself: name the other cluster"));
    }
    if (table().get(name).isConfiguredOrAdded()) {
      throw ApiException.invalidField(
          "cluster",
          ChangeCode.NAME_TAKEN_BY_PEER.of(
              name, isConfigured(name) ? "from the configuration" : "with mesohub peer remove"));
    }

    Set<String> others = table().names(one -> one.isConfiguredOrAdded() || one.setting() != null);
    others.remove(name);
    if (others.size() >= PEERS_MAX) {
      throw invalid("the limit of " + PEERS_MAX + " peers and invitations is reached: remove one");
    }
  }

  private boolean isConfigured(String name) {
    return table().get(name).connection() == Connection.CONFIGURED;
  }

  /** Whether there was a value before. */
  private boolean set(String register, ByteString value) {
    Registers.Value before = catalogue.state().registers().get(register);
    Applied answer =
        catalogue.propose(Registers.entry(register, before == null ? 0 : before.version(), value));
    if (answer.hasRefused()) {
      throw invalid(answer.getRefused().getMessage());
    }
    if (answer.hasConflict()) {
      throw ApiException.unavailable(
          answer.getConflict().getWhat() + "; nothing was changed, try again");
    }
    return before != null;
  }
}
