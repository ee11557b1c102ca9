package org.mesohub.federation.listing;

import io.vertx.core.Future;
import io.vertx.grpc.common.ServiceMethod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ListCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationPositions;

/**
 * Lists and merges the stations of several clusters.
 *
 * @param localRenames the renames of this cluster, which also apply to the stations of others
 * @param owned the networks for which the records of other clusters do not count
 * @param remote the stations that only other clusters list
 */
public record StationListing(
    Supplier<Renames> localRenames, Predicate<String> owned, Predicate<StationKey> remote)
    implements FederatedListing<StationInfo, StationsResponse> {

  /** Takes the lists as the clusters send them, whatever this cluster has recorded or owns. */
  static final StationListing AS_SENT = new StationListing(() -> Renames.NONE, network -> false);

  public StationListing(Supplier<Renames> localRenames, Predicate<String> owned) {
    this(localRenames, owned, station -> false);
  }

  /** A selection by which a cluster without this one's renames finds the same stations. */
  public Selection withAllIds(Selection selection) {
    return selection.withAllIds(localRenames.get());
  }

  @Override
  public Future<List<StationInfo>> listLocal(NodeApi local, Selection selection) {
    return local
        .stations(selection)
        .map(all -> all.stream().filter(one -> !remote.test(one.key())).toList());
  }

  @Override
  public boolean includesEmptyNetworks() {
    return true;
  }

  @Override
  public ServiceMethod<StationsResponse, RelayedList> method() {
    return FederationServiceGrpcClient.Stations;
  }

  @Override
  public List<StationInfo> items(StationsResponse message) {
    return message.getStationsList().stream().map(ListCodec::station).map(this::accepted).toList();
  }

  private StationInfo accepted(StationInfo station) {
    StationKey key = station.key();
    return owned.test(key.network())
        ? with(
            station,
            station.keys().skip(1).findFirst().orElse(key),
            station.description().with(ImpliedZones.NONE),
            RecordHistory.NONE)
        : station;
  }

  @Override
  public List<PeerOutcome> downstreamOutcomes(StationsResponse message) {
    return FederationCodec.outcomes(message.getPeersList());
  }

  @Override
  public List<StationInfo> merge(List<? extends Collection<StationInfo>> lists) {
    var byKey = new TreeMap<StationKey, StationInfo>();
    Renames renames = renames(lists);
    for (Collection<StationInfo> list : lists) {
      list.forEach(one -> byKey.merge(renames.current(one.key()), one, StationListing::combine));
    }
    for (StationKey id : renames.renamed()) {
      byKey.computeIfPresent(id, (key, one) -> with(one, key, renames.withIds(id, history(one))));
    }
    return List.copyOf(byKey.values());
  }

  private Renames renames(List<? extends Collection<StationInfo>> lists) {
    List<List<StationKey>> listed =
        lists.stream()
            .flatMap(Collection::stream)
            .map(one -> one.keys().toList())
            .filter(keys -> keys.size() > 1)
            .toList();
    return localRenames.get().reconciled(listed, remote.negate());
  }

  private static StationInfo with(StationInfo one, StationKey key, RecordHistory history) {
    return with(one, key, one.description(), history);
  }

  private static StationInfo with(
      StationInfo one, StationKey key, Description description, RecordHistory history) {
    return new StationInfo(
        key,
        description,
        one.firstMicros(),
        one.lastMicros(),
        one.rows(),
        one.source(),
        one.variables(),
        one.places(),
        one.listed(),
        history,
        one.held());
  }

  /** A station's history, rebuilt from its description if the peer omitted it as redundant. */
  private static RecordHistory history(StationInfo one) {
    return one.history().equals(RecordHistory.NONE) && !one.source().isEmpty()
        ? RecordHistory.of(one.description().with(ImpliedZones.NONE))
        : one.history();
  }

  /** The records of one cluster over those of another; undated ones do not hide a move. */
  private static RecordHistory overlaid(StationInfo top, StationInfo bottom) {
    RecordHistory upper = history(top);
    var edits = new ArrayList<Edit>();
    for (Period period : upper.periods()) {
      for (Change change : PeerEditCodec.changes(period, upper.periods().size() == 1).toList()) {
        edits.add(new Edit(top.key(), period.range(), change, ""));
      }
    }
    edits.addAll(upper.notes());
    return history(bottom).withAll(edits);
  }

  /**
   * Takes the latest position, the first description unless only the other is dated, and the rows
   * of both.
   */
  private static StationInfo combine(StationInfo one, StationInfo other) {
    StationInfo later = other.lastMicros() > one.lastMicros() ? other : one;
    StationInfo positioned = !later.latitude().isEmpty() ? later : later.equals(one) ? other : one;
    boolean otherIsDated =
        one.history().periods().size() == 1 && other.history().periods().size() > 1;
    boolean first = !one.source().isEmpty() && !otherIsDated;
    StationInfo primary = first ? one : other;
    StationInfo secondary = first ? other : one;
    boolean detailed = one.history().isDetailed() || other.history().isDetailed();
    Description description =
        detailed ? primary.description().orElse(secondary.description()) : primary.description();
    // The undated list of a cluster with copies must not undo a move.
    boolean moved =
        primary.history().hasMoved()
            && !secondary.history().hasMoved()
            && primary.lastMicros() >= secondary.lastMicros()
            && !primary.latitude().isEmpty();
    List<StationPlace> places = StationPlace.merged(one.places(), other.places());
    RecordHistory history =
        secondary.history().equals(RecordHistory.NONE) && !detailed
            ? primary.history()
            : overlaid(primary, secondary);
    return new StationInfo(
        one.key(),
        new StationPositions(history, places)
            .listedAt(
                System.currentTimeMillis() * 1_000,
                description.withPositionOf((moved ? primary : positioned).description()))
            .with(one.description().implied().and(other.description().implied())),
        one.rows() == 0
            ? other.firstMicros()
            : other.rows() == 0
                ? one.firstMicros()
                : Math.min(one.firstMicros(), other.firstMicros()),
        later.lastMicros(),
        // A partner's network has one source, so one of the two is a copy.
        QualifiedName.owner(one.key().network()).isEmpty()
            ? one.rows() + other.rows()
            : Math.max(one.rows(), other.rows()),
        primary.source(),
        Stream.concat(one.variables().stream(), other.variables().stream())
            .distinct()
            .sorted()
            .toList(),
        places,
        primary.listed().latitude().isEmpty() ? secondary.listed() : primary.listed(),
        history,
        Stream.concat(one.held().stream(), other.held().stream())
            .collect(Collectors.toUnmodifiableSet()));
  }

  @Override
  public List<StationInfo> visible(List<StationInfo> items, NetworkAccess access) {
    return items.stream()
        .filter(one -> access.allows(one.key().network()))
        .map(StationListing::withoutAuthors)
        .toList();
  }

  private static StationInfo withoutAuthors(StationInfo one) {
    RecordHistory history = one.history();
    return history.notes().isEmpty()
        ? one
        : with(one, one.key(), history.mapNotes(PeerEditCodec::exported));
  }
}
