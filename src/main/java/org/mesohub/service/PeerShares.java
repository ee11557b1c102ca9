package org.mesohub.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.mesohub.Internal;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.ShareRequest;
import org.mesohub.query.Selection;
import org.mesohub.settings.Partner;
import org.mesohub.settings.Settings;

/** Changes what partners may read. Thread-safe; changes block. */
@Internal(shared = true)
public final class PeerShares {
  private final Settings settings;
  private final NodeApi local;
  private final FederationApi federation;

  public PeerShares(Settings settings, NodeApi local, FederationApi federation) {
    this.settings = settings;
    this.local = local;
    this.federation = federation;
  }

  public void addTo(SettingsCalls calls) {
    calls.addChange("SeparatePeer", ShareRequest.parser(), this::separate);
    calls.addChange("Share", ShareRequest.parser(), this::share);
    calls.addChange("Unshare", PeerNetworks.parser(), this::unshare);
  }

  /** The shares by the stored names of their networks; fails as INVALID if one is impossible. */
  public List<NetworkShare> validated(String peer, List<NetworkShare> requested) {
    var shares = new ArrayList<NetworkShare>();
    for (NetworkShare share : requested) {
      String network = canonical(share.getNetwork());
      if (StationKey.isTooLong(QualifiedName.of(network, federation.cluster()))) {
        throw invalid(
            "the name of " + network + " at " + peer + " is too long: rename the network");
      }
      shares.add(share.toBuilder().setNetwork(network).build());
    }
    return shares;
  }

  /** What a partner with these shares can read, for the operator. */
  public String describe(String peer, List<NetworkShare> shares) {
    return peer + " can read " + shares.stream().map(NetworkShare::getNetwork).toList();
  }

  private String canonical(String network) {
    var selection = new Selection(TimeRange.ALL, List.of(), Set.of(network), null, List.of());
    return local.canonical(selection).networks().iterator().next();
  }

  private String separate(ShareRequest request) {
    String peer = request.getCluster();
    List<NetworkShare> shares = validated(peer, request.getSharesList());
    settings.update(
        Partner.KIND,
        peer,
        old -> PartnerSetting.newBuilder().setCluster(peer).addAllShares(shares).build());
    return describe(peer, shares);
  }

  private String share(ShareRequest request) {
    List<NetworkShare> added = validated(request.getCluster(), request.getSharesList());
    return change(
        request.getCluster(), shares -> added.forEach(one -> shares.put(one.getNetwork(), one)));
  }

  private String unshare(PeerNetworks request) {
    return change(
        request.getCluster(), shares -> request.getNetworksList().forEach(shares::remove));
  }

  private String change(String peer, Consumer<Map<String, NetworkShare>> edit) {
    var shares = new TreeMap<String, NetworkShare>();
    settings.update(
        Partner.KIND,
        peer,
        old -> {
          if (old == null) {
            throw invalid(peer + " is not a partner: run mesohub peer separate " + peer);
          }
          shares.clear();
          old.getSharesList().forEach(share -> shares.put(share.getNetwork(), share));
          edit.accept(shares);
          return old.toBuilder().clearShares().addAllShares(shares.values()).build();
        });
    return describe(peer, List.copyOf(shares.values()));
  }
}
