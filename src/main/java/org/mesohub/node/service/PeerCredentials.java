package org.mesohub.node.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerSettings;
import org.mesohub.api.SharedPeers;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.PeerTable;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.grpc.Principals;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.tls.ClusterTrust;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the access of removed peers, and watches what trusted certificates grant. Thread-safe. */
public final class PeerCredentials implements SharedPeers {
  private static final Logger LOG = LoggerFactory.getLogger(PeerCredentials.class);
  private static final ByteString PRESENT = ByteString.copyFromUtf8("1");

  private final SharedPeers peers;
  private final CatalogueLog catalogue;
  private final Principals principals;
  private volatile List<String> warnings = List.of();
  private Future<?> recording = Future.succeededFuture();

  public PeerCredentials(SharedPeers peers, CatalogueLog catalogue, Principals principals) {
    this.peers = peers;
    this.catalogue = catalogue;
    this.principals = principals;
  }

  @Override
  public Future<String> add(PeerSettings peer) {
    String cluster = peer.cluster();
    String revived =
        principals.stored().removed().contains(cluster) && !remainingAccess(cluster).isEmpty()
            ? "\nits former token is valid again: see mesohub token list"
            : "";
    return peers
        .add(peer)
        .compose(text -> set(StoredAccess.REMOVED + cluster, false).map(text + revived));
  }

  @Override
  public Future<String> remove(String cluster) {
    return removal(cluster).map(Notice::lines);
  }

  @Override
  public Future<List<Notice>> removal(String cluster) {
    PeerTable.Entry known = principals.stored().peers().get(cluster);
    boolean partner = known.isPartner();
    if (known.added() == null && !partner) {
      return peers
          .removal(cluster)
          .recover(failure ->
              failure instanceof ApiException e
                      && e.reason() == ApiException.Reason.NOT_FOUND
                      && known.isRemoved()
                      && !known.isFormerPartner()
                  ? discardRemoval(cluster).map(Notice::notes)
                  : Future.<List<Notice>>failedFuture(failure));
    }
    boolean invited = principals.stored().invited().containsValue(cluster);
    boolean isOpen = !invited && !principals.requiresTokens();
    // The mark comes first: it has no effect until the peer is gone, and then leaves no gap.
    return set(StoredAccess.REMOVED + cluster, true)
        .compose(marked -> peers.removal(cluster))
        .compose(lines ->
            principals.stored().removed().contains(cluster)
                ? set(StoredAccess.TOKEN_HOLDER + cluster, false)
                    .map(withAccess(lines, cluster, isOpen))
                : Future.succeededFuture(partner ? withAccess(lines, cluster, isOpen) : lines));
  }

  /** Adds what a removed cluster can still read. */
  private List<Notice> withAccess(List<Notice> lines, String cluster, boolean isOpen) {
    var all = new ArrayList<>(lines);
    if (isOpen) {
      all.add(ChangeCode.NODE_NEEDS_NO_TOKEN.of());
    }
    all.addAll(Notice.notes(remainingAccess(cluster)));
    return all;
  }

  /** Lets a removed peer have a new token, although this cluster does not query it. */
  private Future<String> discardRemoval(String cluster) {
    if (principals.tokens().stream().anyMatch(token -> token.getPrincipal().equals(cluster))) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          cluster
              + " was already removed; to allow it a new token without adding it, revoke its tokens or remove them from every member's file, and repeat this command");
    }
    return set(StoredAccess.REMOVED + cluster, false)
        .map(cluster + " was already removed, and can now be given a new token");
  }

  private String remainingAccess(String cluster) {
    return principals.tokens().stream()
        .filter(token -> token.getPrincipal().equals(cluster))
        .findFirst()
        .map(token ->
            token.getRightsCount() == 0
                ? "\nits token is suspended until it is added again"
                : "\nthe token of %s keeps the rights %s: revoke it if that cluster has it"
                    .formatted(cluster, token.getRightsList()))
        .orElse("");
  }

  /**
   * Records which clusters have a token, so that losing it does not leave them their certificate.
   */
  public synchronized void recordTokenHolders() {
    if (recording.isComplete()) {
      recording =
          Future.join(
              principals.unrecordedHolders().stream()
                  .map(cluster -> set(StoredAccess.TOKEN_HOLDER + cluster, true))
                  .toList());
    }
  }

  /** Updates {@link #warnings}, and logs the new ones. */
  public synchronized void checkCertificates(List<NodeConfig.Peer> all) {
    var found = new ArrayList<String>();
    for (NodeConfig.Peer peer : all) {
      ClusterTrust trust = peer.tls();
      if (trust != null
          && (trust.fingerprint() != null || trust.authority() != null)
          && principals.requiresTokens()
          && principals.certificateRefusal(peer.cluster()) == null) {
        found.add(
            "%s can query this cluster by its certificate, without a token: to end that, give it a token, or set security.certificateAccess: false"
                .formatted(peer.cluster()));
      }
    }
    found.stream().filter(warning -> !warnings.contains(warning)).forEach(LOG::warn);
    warnings = found;
  }

  public List<String> warnings() {
    return warnings;
  }

  /** A conflict means that a concurrent call has made the same change. */
  private Future<?> set(String register, boolean present) {
    Registers.Value before = catalogue.state().registers().get(register);
    if (present == (before != null)) {
      return Future.succeededFuture();
    }
    var entry =
        before == null
            ? Registers.entry(register, 0, PRESENT)
            : Registers.entry(register, before.version(), ByteString.EMPTY);
    return ApiErrors.translated(catalogue.submit(entry))
        .map(applied -> {
          if (applied.hasRefused()) {
            throw ApiException.invalid(applied.getRefused().getMessage());
          }
          return applied;
        });
  }
}
