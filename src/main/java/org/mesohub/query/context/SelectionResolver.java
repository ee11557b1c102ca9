package org.mesohub.query.context;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Day;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;

/**
 * Resolves the names of one selection, among what its caller may read:
 *
 * <ul>
 *   <li>A name that selects nothing gets a warning.
 *   <li>A partner's network that is not shared makes the result incomplete.
 *   <li>The bare id of an own station with rows means that station, and no partner's namesake.
 * </ul>
 *
 * A name is looked up in ever costlier places until it is found: the last list of stations, the
 * snapshot, what peers have announced, and the peers themselves.
 */
final class SelectionResolver {
  /**
   * The names that get a notice of their own, whose suggestions take a comparison with all
   * stations.
   */
  private static final int EXPLAINED_MAX = 5;

  private final ReadContext context;
  private final Selection asked;
  private final long asOfCommit;

  /** Whether it reads a past commit, although its client expects the stations of peers too. */
  private final boolean missesPeers;

  private final PeerStations peers;

  /** The stored name of each network that is named. */
  private final Map<String, String> storedNames = new HashMap<>();

  /** The stations that were found, by each of their ids. */
  private final Map<String, Set<StationKey>> byId = new HashMap<>();

  private final Map<StationKey, StationInfo> own = new TreeMap<>();
  private final Set<String> networks = new HashSet<>();
  private final Set<String> selectedNetworks = new HashSet<>();

  /** The outcomes of the peers that were asked for names. */
  private final Notices lookups = Notices.acceptingFailures();

  /** False once a list was not available, so that a name may exist although it was not found. */
  private boolean isSearched = true;

  SelectionResolver(ReadContext context, Selection asked, long asOfCommit) {
    this.context = asOfCommit == 0 ? context : context.local();
    this.asked = asked;
    this.asOfCommit = asOfCommit;
    this.missesPeers = asOfCommit != 0 && context.scope() != Scope.LOCAL;
    this.peers = context.peerStations();
  }

  Future<Selected> resolve() {
    if (asked.stations().isEmpty() && asked.networks().isEmpty()) {
      return Future.succeededFuture(new Selected(asked, Map.of(), List.of(), false));
    }
    context.checkAccess(asked);
    asked.networks().forEach(name -> selectedNetworks.add(stored(name)));
    return findOwnStations()
        .compose(done -> findOwnNetworks())
        .compose(done -> context.scope() == Scope.LOCAL ? Future.succeededFuture() : findAtPeers())
        .compose(done -> reportAbsent())
        .map(done -> selected(ownIds()));
  }

  private String stored(String network) {
    return network.isEmpty() ? network : storedNames.computeIfAbsent(network, this::canonical);
  }

  /** The meaning of a network's name depends on the other networks that are named. */
  private String canonical(String network) {
    var station = new StationSelector(network, "any");
    return context.canonical(asked.withStations(List.of(station))).stations().get(0).network();
  }

  private static Selection ofNetworks(List<String> names) {
    return Selection.ALL.withNetworks(Set.copyOf(names));
  }

  private boolean mayHaveNamesakes() {
    return asked.networks().isEmpty()
        && asked.stations().stream().anyMatch(one -> one.network().isEmpty())
        && peers.hasPartners();
  }

  private Future<?> findOwnStations() {
    if (asked.stations().isEmpty()) {
      return Future.succeededFuture();
    }
    // The last list may lack a network that has the same id, which the selection must then name.
    Future<?> known =
        mayHaveNamesakes()
            ? Future.succeededFuture()
            : context.knownStations(Selection.ALL.withStations(asked.stations())).map(this::addOwn);
    return known.compose(done ->
        absentStations().isEmpty()
            ? Future.succeededFuture()
            : listOwn(Selection.ALL.withStations(absentStations())));
  }

  private Future<?> findOwnNetworks() {
    if (absentNetworks().isEmpty()) {
      return Future.succeededFuture();
    }
    return context
        .knownStations(ofNetworks(absentNetworks()))
        .map(this::addNetworks)
        .compose(done ->
            absentNetworks().isEmpty()
                ? Future.succeededFuture()
                : context.days(TimeRange.ALL).map(this::addDays))
        .compose(done ->
            absentNetworks().isEmpty()
                ? Future.succeededFuture()
                : listOwn(ofNetworks(absentNetworks())));
  }

  /** A name is known if it selects a station now, or did at the commit that is read. */
  private Future<?> listOwn(Selection names) {
    Future<?> now =
        context
            .ownStations(names)
            .recover(failure -> {
              // The read of the rows reports a failure that concerns them.
              isSearched = false;
              if (ApiException.isCorrupt(failure)) {
                return context.skippingDamage().ownStations(names);
              }
              // Without the list, a bare id would include a partner's namesake.
              return mayHaveNamesakes()
                  ? Future.failedFuture(failure)
                  : Future.succeededFuture(List.of());
            })
            .map(this::addOwn);
    return now.compose(done ->
        asOfCommit == 0
            ? Future.succeededFuture()
            : context.stationsAsOf(names, asOfCommit).map(this::addOwn));
  }

  private List<StationInfo> addOwn(List<StationInfo> stations) {
    stations.forEach(station -> own.put(station.key(), station));
    return add(stations);
  }

  private List<StationInfo> add(List<StationInfo> stations) {
    stations.forEach(station -> station.keys().forEach(id -> add(id.station(), station.key())));
    return addNetworks(stations);
  }

  private void add(String id, StationKey station) {
    byId.computeIfAbsent(id, absent -> new TreeSet<>()).add(station);
  }

  /** This cluster's records of a partner's stations do not show that their network is shared. */
  private List<StationInfo> addNetworks(List<StationInfo> stations) {
    stations.stream()
        .filter(
            station -> station.rows() > 0 || !QualifiedName.isQualified(station.key().network()))
        .forEach(station -> networks.add(station.key().network()));
    return stations;
  }

  private Set<String> addDays(List<Map.Entry<Day, DayEntry>> days) {
    days.forEach(day -> networks.addAll(day.getValue().present()));
    return networks;
  }

  private Future<?> findAtPeers() {
    networks.addAll(peers.networks());
    for (StationSelector station : asked.stations()) {
      ids(station).flatMap(peers::withId).forEach(key -> add(key.station(), key));
    }
    if (absentStations().isEmpty() && absentNetworks().isEmpty()) {
      return Future.succeededFuture();
    }
    ReadContext lookup = context.aside(lookups).skippingDamage();
    return listAtPeers(lookup, Selection.ALL.withStations(absentStations()))
        .compose(done -> listAtPeers(lookup, ofNetworks(absentNetworks())));
  }

  private Future<?> listAtPeers(ReadContext lookup, Selection names) {
    if (names.equals(Selection.ALL)) {
      return Future.succeededFuture();
    }
    return lookup
        .hasPeers()
        .compose(any ->
            any
                ? lookup.listStations(names)
                : Future.succeededFuture(Listed.<StationInfo>own(List.of())))
        .map(listed -> {
          // A client that queries the peers itself gets no list of theirs.
          isSearched &=
              listed.peers().stream()
                  .noneMatch(peer -> peer.state() == PeerOutcome.State.NOT_ASKED);
          return add(listed.items());
        })
        .otherwise(failure -> {
          isSearched = false;
          return List.of();
        });
  }

  private static Stream<String> ids(StationSelector station) {
    return StationKey.unicodeForms(station.station()).stream();
  }

  /** The stations that a name selects, whatever the networks of the selection. */
  private Stream<StationKey> named(StationSelector station) {
    String network = stored(station.network());
    return ids(station)
        .flatMap(id -> byId.getOrDefault(id, Set.of()).stream())
        .filter(key -> network.isEmpty() || network.equals(key.network()));
  }

  private boolean isSelected(StationKey key) {
    return selectedNetworks.isEmpty() || selectedNetworks.contains(key.network());
  }

  private List<StationSelector> absentStations() {
    return asked.stations().stream()
        .distinct()
        .filter(station -> named(station).noneMatch(this::isSelected))
        .toList();
  }

  /**
   * Includes the networks of stations if they are partners', since those may be no longer shared.
   */
  private List<String> absentNetworks() {
    Stream<String> ofStations =
        asked.stations().stream()
            .map(StationSelector::network)
            .filter(name -> QualifiedName.isQualified(stored(name)));
    return Stream.concat(asked.networks().stream(), ofStations)
        .distinct()
        .filter(name -> !networks.contains(stored(name)))
        .sorted()
        .toList();
  }

  /** Throws for a name of a peer's of which this cluster has no copy. */
  private void refuseNamesOfPeers() {
    Stream.concat(
            asked.stations().stream().filter(this::isOfPeer).map(UnknownNames::spelling),
            absentNetworks().stream().filter(this::isOfPeer))
        .findFirst()
        .ifPresent(name -> {
          throw new ApiException(
              ApiException.Reason.INVALID, ReadCode.PAST_OF_OTHER_CLUSTER.of(name));
        });
  }

  private boolean isOfPeer(StationSelector name) {
    if (named(name).anyMatch(key -> !isPartners(key) || hasOwnRows(List.of(key)))
        || ownOf(name.network()).anyMatch(name::matches)) {
      return false;
    }
    String network = stored(name.network());
    return QualifiedName.isQualified(network)
        || ids(name)
            .flatMap(peers::withId)
            .anyMatch(key -> network.isEmpty() || network.equals(key.network()));
  }

  private boolean isOfPeer(String network) {
    return ownOf(network).findAny().isEmpty()
        && (QualifiedName.isQualified(stored(network))
            || peers.networks().contains(stored(network)));
  }

  /** The name of an emptied network may mean a partner's now, but its past is this cluster's. */
  private Stream<StationKey> ownOf(String network) {
    return own.keySet().stream().filter(key -> !isPartners(key) && key.network().equals(network));
  }

  private Future<?> reportAbsent() {
    if (missesPeers && isSearched) {
      refuseNamesOfPeers();
    }
    var absentNetworks = new ArrayList<>(absentNetworks());
    var absentStations = new ArrayList<>(absentStations());
    if (absentNetworks.isEmpty() && absentStations.isEmpty()) {
      return Future.succeededFuture();
    }
    Set<String> unshared = unshared(absentNetworks);
    absentNetworks.removeAll(unshared);
    boolean anyUnshared = !Collections.disjoint(unshared, asked.networks());
    absentStations.removeIf(station -> anyUnshared || unshared.contains(station.network()));
    absentNetworks.retainAll(asked.networks());
    if (!isSearched || (context.scope() != Scope.LOCAL && peers.hasUnlisted())) {
      return Future.succeededFuture();
    }
    if (lookups.isComplete()) {
      return reportUnknown(absentNetworks, absentStations);
    }
    List<String> names =
        Stream.concat(absentNetworks.stream(), absentStations.stream().map(UnknownNames::spelling))
            .toList();
    if (!names.isEmpty()) {
      context
          .notices()
          .add(
              ReadCode.UNCONFIRMED_NAME.of(
                  names, lookups.failures().stream().map(PeerOutcome::cluster).toList()));
    }
    return Future.succeededFuture();
  }

  /** Records a failure of the owner of each network that is not shared, and returns their names. */
  private Set<String> unshared(List<String> absent) {
    if (context.scope() == Scope.LOCAL) {
      return Set.of();
    }
    // The lookup has confirmed the digests.
    PeerStations now = context.peerStations();
    List<String> names = absent.stream().filter(name -> now.isUnshared(stored(name))).toList();
    context.record(
        names.stream()
            .limit(EXPLAINED_MAX)
            .map(this::stored)
            .map(SelectionResolver::unshared)
            .toList());
    return Set.copyOf(names);
  }

  private static PeerOutcome unshared(String network) {
    Notice cause = ReadCode.UNSHARED_NETWORK.of(new Argument.Network(network));
    return new PeerOutcome(
        QualifiedName.owner(network),
        PeerOutcome.State.REFUSED,
        0,
        cause.text(),
        List.of(),
        0,
        List.of(cause));
  }

  private Future<?> reportUnknown(
      List<String> absentNetworks, List<StationSelector> absentStations) {
    var unknown = new UnknownNames(context);
    var notices = new ArrayList<Future<Notice>>();
    var others = new ArrayList<String>();
    for (String name : absentNetworks) {
      if (notices.size() < EXPLAINED_MAX) {
        notices.add(unknown.network(name));
      } else {
        others.add(name);
      }
    }
    for (StationSelector station : absentStations) {
      if (notices.size() >= EXPLAINED_MAX) {
        others.add(UnknownNames.spelling(station));
      } else if (named(station).findAny().isEmpty()) {
        notices.add(unknown.station(station));
      } else {
        notices.add(
            Future.succeededFuture(
                UnknownNames.inOtherNetwork(station, asked.networks(), named(station))));
      }
    }
    if (!others.isEmpty()) {
      notices.add(Future.succeededFuture(ReadCode.MORE_UNKNOWN.of(others)));
    }
    return Future.all(notices)
        .map(all -> {
          context.notices().addAll(all.list());
          return all;
        });
  }

  /** The copy of a partner's namesake is stored here, but an own id does not select it. */
  private Selected selected(Map<String, Set<String>> ownIds) {
    List<StationKey> keys =
        asked.stations().stream()
            .flatMap(name -> {
              boolean isOwnId = name.network().isEmpty() && ownIds.containsKey(name.station());
              return named(name).filter(key -> !(isOwnId && isPartners(key)));
            })
            .distinct()
            .filter(this::isSelected)
            .toList();
    boolean namesPartners =
        keys.stream().anyMatch(SelectionResolver::isPartners)
            || selectedNetworks.stream().anyMatch(QualifiedName::isQualified);
    List<StationInfo> stations =
        keys.stream().flatMap(key -> Stream.ofNullable(own.get(key))).toList();
    return new Selected(asked, ownIds, stations, namesPartners);
  }

  /** By bare id, the networks to which it is confined. */
  private Map<String, Set<String>> ownIds() {
    if (!mayHaveNamesakes()) {
      return Map.of();
    }
    boolean isLocal = context.scope() == Scope.LOCAL;
    // Locally all namesakes are known; a peer without a list is reached only by a bare id.
    boolean needsKnownNamesake = isLocal || peers.hasUnlisted();

    Set<StationKey> namedInFull =
        asked.stations().stream()
            .filter(one -> !one.network().isEmpty())
            .flatMap(this::named)
            .collect(Collectors.toSet());
    var confined = new HashMap<String, Set<String>>();
    var notices = new ArrayList<Notice>();
    for (StationSelector station : asked.stations()) {
      List<StationKey> namesakes =
          named(station).filter(SelectionResolver::isPartners).distinct().toList();
      List<StationKey> stations =
          named(station).filter(key -> !isPartners(key)).distinct().toList();
      if (station.network().isEmpty()
          && hasOwnRows(stations)
          && !(needsKnownNamesake && namesakes.isEmpty())) {
        var networks = new TreeSet<String>();
        if (!isLocal) {
          networks.addAll(peers.jointNetworks(station.station(), asked.stations().size()));
        }
        stations.forEach(key -> networks.add(key.network()));
        confined.put(station.station(), networks);
        if (!namedInFull.containsAll(namesakes) && notices.size() < EXPLAINED_MAX) {
          notices.add(ReadCode.NAMESAKE.of(station.station(), stations, namesakes));
        }
      }
    }
    context.notices().addAll(notices);
    return confined;
  }

  private static boolean isPartners(StationKey station) {
    return QualifiedName.isQualified(station.network());
  }

  private boolean hasOwnRows(List<StationKey> stations) {
    return stations.stream()
        .flatMap(key -> Stream.ofNullable(own.get(key)))
        .anyMatch(one -> one.rows() > 0);
  }
}
