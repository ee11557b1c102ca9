package org.mesohub.node.service;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Right;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Partner;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.proto.v1.ListAccessRequest;
import org.mesohub.proto.v1.ListAccessResponse;
import org.mesohub.proto.v1.ListAccessResponse.Readers;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.scan.Selection;

/** Lists who can read which networks, by the rules that admit their requests. Blocks. */
public record AccessList(
    Principals principals, NodeApi local, FederationApi federation, ClusterName name) {
  private static final long TIMEOUT_MS = 30_000;

  public void addTo(SettingsCalls calls) {
    calls.add("ListAccess", ListAccessRequest.parser(), (admin, request) -> list(request));
  }

  private ListAccessResponse list(ListAccessRequest request) {
    var response = ListAccessResponse.newBuilder().setUnnamed(name.isGenerated());
    for (var partner : name.settings().all(Partner.KIND).values()) {
      response
          .addPartnersBuilder()
          .setCluster(partner.getCluster())
          .addAllShares(partner.getSharesList())
          .setExpiresUs(partner.getInvitation().getExpiresUs());
    }
    List<TokenInfo> tokens = principals.tokens();
    var clusters = new TreeSet<>(principals.stored().invited().values());
    federation.peers().stream()
        .map(FederationApi.PeerState::cluster)
        .filter(this::needsNoToken)
        .forEach(clusters::add);
    clusters.addAll(principals.peerTokenHolders());
    Principal visitor = principals.visitor();
    NetworkView anonymous = NetworkView.of(visitor.scope(), federation);
    var networks =
        new TreeSet<>(request.getNetworksCount() > 0 ? request.getNetworksList() : known());
    networks.addAll(visitor.scope().networks());
    for (String network : networks) {
      Readers.Builder readers = response.addNetworksBuilder().setNetwork(network);
      readers.setAnonymous(visitor.isAnonymous() && anonymous.shows(network));
      readers.setIndoorWithheld(
          readers.getAnonymous() && !anonymous.disclosures().of(network).indoor());
      readers.setPublished(visitor.scope().networks().contains(network));
      tokens.stream()
          .filter(token -> reads(token, network))
          .map(TokenInfo::getPrincipal)
          .distinct()
          .sorted()
          .forEach(readers::addPrincipals);
      for (String cluster : clusters) {
        var grants = federation.shares().grants(cluster, List.of(network)).get(network);
        if (grants != null && principals.permitsPeer(cluster, network)) {
          readers.addClustersBuilder().setCluster(cluster).setShare(Partner.share(network, grants));
        }
      }
    }
    return response.build();
  }

  /** The network of each station that this cluster stores. */
  Stream<String> stored() {
    var stations = Blocking.await(local.stations(Selection.ALL), TIMEOUT_MS, "the stations");
    return stations.stream().map(one -> one.key().network());
  }

  /** Those too that peers announce. */
  public List<String> known() {
    var announced = federation.announced().stream().map(one -> one.network());
    return Stream.concat(stored(), announced).toList();
  }

  private boolean needsNoToken(String cluster) {
    boolean certified =
        name.peers()
            .find(cluster)
            .map(NodeConfig.Peer::tls)
            .filter(trust -> trust.fingerprint() != null || trust.authority() != null)
            .isPresent();
    return !principals.requiresTokens()
        || (certified && principals.certificateRefusal(cluster) == null);
  }

  /** An administrator reads everything through a backup. */
  private static boolean reads(TokenInfo token, String network) {
    return (StoredTokens.has(token, Right.READ) || StoredTokens.has(token, Right.ADMIN))
        && (token.getNetworksCount() == 0 || token.getNetworksList().contains(network));
  }
}
