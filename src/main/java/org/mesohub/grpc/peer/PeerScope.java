package org.mesohub.grpc.peer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.Right;
import org.mesohub.api.access.DisclosedNode;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.grpc.AnnouncementCodec;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.call.Call;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersResponse;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Applies the network list of a peer's token to its calls. Like a sharing policy, it leaves other
 * networks out of reads without an error, because peers query whatever their clients want.
 */
final class PeerScope {
  private final NetworkScope scope;
  private final NetworkView view;

  PeerScope(Call call) {
    this.scope = call.principal().scope();
    this.view = NetworkView.of(scope, null);
  }

  /**
   * @param canonical resolves the aliases of networks
   */
  RelayedQuery query(RelayedQuery requested, UnaryOperator<Selection> canonical) {
    if (scope.isAll()) {
      return requested;
    }
    Query query = requested.query();
    Selection selection = canonical.apply(query.selection());
    Set<String> networks = selection.networks().isEmpty() ? scope.networks() : selection.networks();
    return new RelayedQuery(
        requested.ticket(),
        query.of(view.select(selection, networks), query.limit()),
        requested.latest(),
        requested.parts(),
        requested.patienceMillis(),
        requested.alone());
  }

  Listed<StationInfo> stations(Listed<StationInfo> all, Disclosures disclosures) {
    return new Listed<>(
        DisclosedNode.stations(view.stations(all.items()), disclosures), all.peers());
  }

  Listed<Map.Entry<Day, DayEntry>> days(Listed<Map.Entry<Day, DayEntry>> all) {
    return scope.isAll()
        ? all
        : new Listed<>(
            all.items().stream()
                .map(this::day)
                .filter(day -> !day.getValue().networks().isEmpty())
                .toList(),
            all.peers());
  }

  /** The version of a day with hidden networks would reveal their changes, and is given as 0. */
  private Map.Entry<Day, DayEntry> day(Map.Entry<Day, DayEntry> unfiltered) {
    DayEntry visible = view.day(unfiltered).getValue();
    return visible.rows() > 0
        ? unfiltered
        : Map.entry(unfiltered.getKey(), new DayEntry(0, visible.runs(), 0, visible.networks()));
  }

  /** Objects are shared like a network, but are not announced as one. */
  List<AnnouncedNetwork> announced(List<AnnouncedNetwork> all) {
    return all.stream()
        .filter(one -> scope.permits(one.network()) && !one.network().equals(Digest.OBJECTS))
        .toList();
  }

  /** Fails a call once its path loses access to one of some networks; empty stands for all. */
  static void endOnRevocation(
      Call call, FederationApi federation, List<String> path, Collection<String> networks) {
    NetworkAccess before = federation.shares().along(path);
    call.recheck(() -> {
      if (before.isRevokedBy(federation.shares().along(path), networks)) {
        throw new ApiException(
            ApiException.Reason.FORBIDDEN,
            federation.cluster()
                + " has stopped sharing a network of this request: see mesohub peer status");
      }
    });
  }

  /**
   * Fails a partner's pull, now or later, unless it may copy all that it requests. It would take a
   * filtered copy for complete.
   */
  static void requireCopy(
      Call call, FederationApi federation, String puller, Set<String> networks) {
    Set<String> requested = networks.isEmpty() ? federation.shares().granted(puller) : networks;
    Runnable check =
        () -> {
          AccessRules shares = federation.shares();
          var refused = new TreeSet<>(requested);
          refused.removeAll(shares.granted(puller, Grant.COPY));
          if (shares.isPartner(puller) && !refused.isEmpty()) {
            throw new ApiException(
                ApiException.Reason.FORBIDDEN,
                "%1$s does not allow a copy of %2$s: its operator can run mesohub peer share %3$s %2$s --allow copy"
                    .formatted(federation.cluster(), String.join(",", refused), puller));
          }
        };
    check.run();
    call.recheck(check);
    endOnRevocation(call, federation, List.of(puller), networks);
  }

  /**
   * The networks whose policies a puller gets. A partner keeps the last ones of those it has lost.
   */
  static Collection<String> withPolicies(FederationApi federation, GiveRequest request) {
    Set<String> shared = federation.shares().to(request.getCluster()).only();
    return request.getGivenList().stream()
        .filter(name -> shared == null || shared.contains(name))
        .toList();
  }

  /** Adds to a status what each peer may read here, and this cluster there. */
  static void addShares(
      FederationApi federation, Principals principals, PeersResponse.Builder status) {
    var received =
        federation.announced().stream().collect(Collectors.groupingBy(AnnouncedNetwork::peer));
    principals
        .readers(federation.subscribers())
        .forEach(name -> status.addReadersBuilder().setCluster(name));
    var all = new ArrayList<>(status.getPeersBuilderList());
    all.addAll(status.getReadersBuilderList());
    for (PeerStatus.Builder peer : all) {
      String name = peer.getCluster();
      List<AnnouncedNetwork> offered =
          federation.offeredTo(name).stream()
              .filter(one -> principals.permitsPeer(name, one.network()))
              .toList();
      peer.setPartner(federation.shares().isPartner(name))
          .addAllShared(AnnouncementCodec.write(offered).getSharesList())
          .addAllReceived(
              AnnouncementCodec.write(received.getOrDefault(name, List.of())).getSharesList());
    }
    status.addAllNotices(federation.remarks()).addAllPrivateCopies(federation.privateCopies());
    for (String name : principals.peerTokenHolders(Right.READ)) {
      status.addNotices(
          "the token of %s also has the right read, which neither shares nor policies limit: replace it by one with only the right peer"
              .formatted(name));
    }
  }

  Digest digest(Digest unfiltered) {
    if (scope.isAll()) {
      return unfiltered;
    }
    var hidden = new TreeSet<>(unfiltered.networks());
    hidden.removeAll(scope.networks());
    hidden.add(Digest.OBJECTS);
    return unfiltered.without(hidden);
  }

  /** Fails as FORBIDDEN unless all networks are permitted; an empty list stands for all. */
  void requireNamed(Collection<String> networks) {
    if (networks.isEmpty()) {
      requireAll("all networks");
    }
    networks.forEach(scope::require);
  }

  void requireAll(String object) {
    if (!scope.isAll()) {
      throw scope.forbidden(object);
    }
  }

  VersionBatch require(VersionBatch batch) {
    for (int row = 0; !scope.isAll() && row < batch.rows().rows(); row++) {
      scope.require(batch.rows().stationAt(row).network());
    }
    return batch;
  }

  /**
   * Leaves out the records of other networks. Their rules and renames are refused like their rows,
   * which would otherwise arrive without them once the token permits it.
   */
  List<Edit> edits(List<Edit> all) {
    all.stream()
        .filter(edit ->
            edit.change() instanceof Change.Rule || edit.change() instanceof Change.Identity)
        .forEach(edit -> scope.require(edit.station().network()));
    return all.stream().filter(edit -> scope.permits(edit.station().network())).toList();
  }

  void require(Tombstone deletion) {
    requireNamed(
        deletion.networks().isEmpty()
            ? deletion.stations().stream().map(StationSelector::network).toList()
            : deletion.networks());
  }
}
