package org.mesohub.node.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.BackupPolicy;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.SharedRows;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names a cluster whose id was generated. The id stays that of its Raft group and its store.
 * Thread-safe.
 */
public record ClusterName(
    String id, NodeConfig config, CatalogueLog catalogue, Settings settings, PeerRegistry peers) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterName.class);
  private static final long ADOPT_INTERVAL_MS = 5_000;

  /** A backup has the name in its notes, because it may also come from the configuration. */
  private static final Settings.Kind<NameSetting> KIND =
      new Settings.Kind<>("cluster", NameSetting.parser(), BackupPolicy.never());

  public String get() {
    return NameRegisters.cluster(catalogue.state().registers(), id);
  }

  /** Whether the cluster is still known by its generated id. */
  public boolean isGenerated() {
    return FolderOwner.isGenerated(get());
  }

  private String configured() {
    return Objects.requireNonNullElse(config.cluster().id(), id);
  }

  /**
   * Applies a name in {@code cluster.id}: a single node before it serves, a member once it leads.
   */
  public Future<?> start(Vertx vertx, BooleanSupplier isLeader) {
    if (configured().equals(id) || configured().equals(get())) {
      return Future.succeededFuture();
    }
    if (config.cluster().members() == null) {
      return vertx.executeBlocking(this::adoptConfiguration);
    }
    requireSameOrNone(get());
    vertx.setPeriodic(
        ADOPT_INTERVAL_MS,
        timer -> {
          if (isLeader.getAsBoolean() && !configured().equals(get())) {
            vertx
                .executeBlocking(this::adoptConfiguration)
                .onFailure(e -> LOG.warn("cluster.id is not applied: {}", e.getMessage()));
          }
        });
    return Future.succeededFuture();
  }

  private @Nullable Void adoptConfiguration() {
    requireSameOrNone(NameRegisters.cluster(catalogue.confirmed().registers(), id));
    set(configured()).forEach(line -> LOG.info(line.text()));
    return null;
  }

  private void requireSameOrNone(String stored) {
    if (!stored.equals(id) && !stored.equals(configured())) {
      throw new IllegalStateException(
          "%s belongs to cluster %s, not to %s: correct cluster.id, or set another folder under 'data'. To change the name, start with the cluster.id %s and run 'mesohub cluster name'"
              .formatted(config.data(), stored, configured(), id));
    }
  }

  /** Changes the name and describes the result. Blocks; call it on the leader. */
  public List<Notice> set(String name) {
    check(name);
    String former = get();
    if (former.equals(name)) {
      return Notice.notes("this cluster is already named " + name);
    }
    settings.update(KIND, "name", stored -> NameSetting.newBuilder().setName(name).build());
    String result =
        "this cluster is now named %s; a configured member still needs the cluster.id %s"
            .formatted(name, id);
    return Notice.notes(
        peerNames().isEmpty()
            ? result
            : result
                + "\nits peers (%s) must replace %s by %s in peers or peer add, token principals, owner and policies; until then, queries between them and this cluster may be incomplete"
                    .formatted(String.join(", ", peerNames()), former, name));
  }

  /** Fails as INVALID if the cluster cannot take a name. Blocks; call it on the leader. */
  public void check(String name) {
    CatalogueState state = catalogue.confirmed();
    String refusal = name.equals(get()) ? null : refusal(name, state);
    if (refusal != null) {
      throw ApiException.invalidField(
          "name",
          ChangeCode.INVALID_VALUE.of(
              "cluster %s cannot be named '%s': %s".formatted(get(), name, refusal)));
    }
  }

  private @Nullable String refusal(String name, CatalogueState state) {
    if (!QualifiedName.isPart(name) || (FolderOwner.isGenerated(name) && !name.equals(id))) {
      return "use " + QualifiedName.PART_SYNTAX + ", and no UUID";
    }
    if (!FolderOwner.isGenerated(id)) {
      return "it was created with its name; keep it, or restore a backup into a new cluster";
    }
    if (!isGenerated() && (configured().equals(get()) || config.owner().containsValue(get()))) {
      return "its configuration has the current name in cluster.id or owner; write %s there, restart, and try again"
          .formatted(id);
    }
    // A restore keeps the names of partners and pullers, which have never seen the new id.
    boolean unknown = peers.identity().isEmpty() && peerNames().isEmpty() && isGenerated();
    List<String> partners =
        settings.all(Partner.KIND).values().stream()
            .filter(one -> !unknown || one.hasLink() || one.hasInvitation())
            .map(PartnerSetting::getCluster)
            .toList();
    if (!partners.isEmpty()) {
      return "its partners and invitations (%s) depend on the current name; run 'mesohub peer remove' for each first"
          .formatted(String.join(", ", partners));
    }
    if (peerNames().contains(name) || state.registers().get(Sharing.GIVEN + name) != null) {
      return "that is the name of a peer; choose another";
    }
    if (!unknown
        && (SharedRows.areExported(state)
            || !state.registers().startingWith(NotedDays.OVERFLOW).isEmpty())) {
      return "peers store its rows under the current name, and its deletions would no longer reach them; keep the name, or have them delete their copies and restore a backup into a new cluster";
    }
    return null;
  }

  private List<String> peerNames() {
    return Stream.concat(config.federation().peers().stream(), peers.peers().stream())
        .map(NodeConfig.Peer::cluster)
        .distinct()
        .toList();
  }
}
