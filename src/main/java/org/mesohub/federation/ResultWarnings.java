package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.federation.listing.PositionConflict;
import org.mesohub.federation.sync.CopyLedger;
import org.mesohub.federation.sync.PartnerCopies;
import org.mesohub.federation.sync.PartnerCopies.Frozen;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds to the outcomes of clients' reads the age of a copy that stands in for a peer, and warnings
 * of unshared networks, frozen copies and position conflicts. The last two are found in the
 * background. Thread-safe.
 */
final class ResultWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ResultWarnings.class);
  private static final long STATIONS_INTERVAL_MS = 2_000;

  /** A comparison is followed by one idle interval for this many stations. */
  private static final int STATIONS_PER_INTERVAL = 1_000;

  private final ForwardingVerticle federation;
  private final PartnerCopies copies;
  private final CopyLedger ledger;
  private final AtomicInteger idleIntervals = new AtomicInteger();
  private volatile Duration maxCopyAge = Duration.ZERO;
  private volatile List<Frozen> ended = List.of();

  /** Those of {@link #ended} that have rows. */
  private volatile List<Frozen> frozen = List.of();

  private volatile List<PositionConflict> conflicts = List.of();

  /** The station lists that were last compared, by cluster. */
  private volatile Map<String, List<StationInfo>> lists = Map.of();

  ResultWarnings(ForwardingVerticle federation, PartnerCopies copies) {
    this.federation = federation;
    this.copies = copies;
    this.ledger = new CopyLedger(copies.commits());
  }

  void setMaxCopyAge(Duration age) {
    maxCopyAge = age;
  }

  /** Call it on the verticle's context, whose timers end with it. */
  void start(Vertx vertx, NodeApi local) {
    findFrozen();
    Runnable check =
        Futures.oneAtATime(() ->
            checkPositions(vertx, local)
                .onFailure(e -> LOG.debug("a check of positions failed", e)));
    vertx.setPeriodic(STATIONS_INTERVAL_MS, timer -> check.run());
  }

  private Future<?> checkPositions(Vertx vertx, NodeApi local) {
    return (federation.hasPeers() || exist()) && idleIntervals.getAndDecrement() <= 0
        ? local
            .networks()
            .compose(networks -> ownStations(local, networks))
            .compose(own -> vertx.executeBlocking(() -> compare(own), false))
        : Future.succeededFuture();
  }

  private void findFrozen() {
    ended = copies.frozen(federation.trackers());
    List<Frozen> found = ended.stream().filter(Frozen::hasRows).toList();
    if (!found.equals(frozen)) {
      lists = Map.of(); // they may lack the copy's last stations
      frozen = found;
    }
  }

  /** Blocks. */
  @Nullable Void updateCopies() {
    findFrozen();
    ledger.update(federation.trackers());
    return null;
  }

  /** Lists nothing unless a copy is frozen or a peer has one of this cluster's networks. */
  private Future<List<StationInfo>> ownStations(NodeApi local, Set<String> networks) {
    boolean joint =
        federation.trackers().stream()
            .flatMap(peer -> peer.remembered().networks().stream())
            .anyMatch(
                network -> networks.contains(network) && QualifiedName.owner(network).isEmpty());
    return joint || !frozen.isEmpty()
        ? local.stations(Selection.ALL)
        : Future.succeededFuture(List.of());
  }

  private @Nullable Void compare(List<StationInfo> own) {
    var current = new LinkedHashMap<>(Map.of(federation.cluster(), own));
    federation.trackers().forEach(peer -> current.put(peer.cluster(), peer.stations()));
    idleIntervals.set(current.values().stream().mapToInt(List::size).sum() / STATIONS_PER_INTERVAL);

    if (!current.equals(lists)) {
      conflicts = PositionConflict.among(current);
    }
    lists = current; // even if equal: the same instances compare in constant time
    return null;
  }

  Map<String, String> frozenCopies() {
    return ended.stream()
        .collect(
            Collectors.toMap(Frozen::network, Frozen::text, (one, other) -> one + "; " + other));
  }

  /**
   * The stations that lists must not take from a frozen copy, because it has no rows, or because
   * the owner lists their current records. Those that this cluster has edited are exempt.
   */
  Predicate<StationKey> outdated(Scope scope) {
    Set<String> networks =
        ended.stream()
            .filter(copy -> !copy.hasRows() || (scope != Scope.LOCAL && isListedByOwner(copy)))
            .map(Frozen::network)
            .collect(Collectors.toSet());
    if (networks.isEmpty()) {
      return station -> false;
    }
    Renames renames = copies.commits().now().edits().ledger().renames();
    Set<StationKey> edited = editedHere(networks);
    return station ->
        networks.contains(station.network()) && !edited.contains(renames.current(station));
  }

  /** The stations of some networks whose records this cluster has edited, by their current ids. */
  private Set<StationKey> editedHere(Set<String> networks) {
    Ledger edits = copies.commits().now().edits().ledger();
    return edits.inForce().stream()
        .filter(edit ->
            networks.contains(edit.station().network())
                && edit.stamp().cluster().isEmpty()
                && !(edit.change() instanceof Change.Rule))
        .map(edit -> edits.renames().current(edit.station()))
        .collect(Collectors.toSet());
  }

  private boolean isListedByOwner(Frozen copy) {
    return announces(copy.peer(), copy.network(), Set.of())
        && federation.trackers().stream()
            .anyMatch(peer -> peer.cluster().equals(copy.peer()) && !peer.isDown());
  }

  boolean exist() {
    return !ended.isEmpty() || !conflicts.isEmpty();
  }

  /** The warnings for the status and the log. */
  Stream<String> notices() {
    return Stream.concat(
        frozen.stream().map(Frozen::text),
        PositionConflict.warnings(conflicts.stream()).values().stream());
  }

  CatalogueState state() {
    return copies.commits().now();
  }

  /**
   * @param selection with the stored names of networks
   * @param state from before the read took its snapshot
   */
  ReadWarnings of(Selection selection, Reach reach, CatalogueState state) {
    boolean federated = reach.scope() != Scope.LOCAL;
    NetworkAccess access =
        reach.anonymous() && exist()
            ? federation.accessOf(Ticket.ANONYMOUS, false)
            : NetworkAccess.ALL;
    Set<String> hidden = ArchivedCopy.hidden(state.registers(), selection.namedNetworks());
    var stale = new TreeMap<String, List<Notice>>();
    BiConsumer<String, Notice> add =
        (peer, notice) -> stale.computeIfAbsent(peer, absent -> new ArrayList<>()).add(notice);
    BiConsumer<String, String> warn =
        (peer, text) -> add.accept(peer, Notice.plain(Severity.WARNING, text));
    for (Frozen copy : frozen) {
      // Even while the owner shares the network, stations edited here have the records of the copy.
      if (access.allows(copy.network())
          && selects(selection, copy.network())
          && !hidden.contains(copy.network())) {
        warn.accept(copy.peer(), copy.text());
      }
    }
    for (String network : selection.namedNetworks()) {
      if (federated
          && federation.hasPeers()
          && federation.owners().isUnshared(network)
          && frozen.stream().noneMatch(copy -> copy.network().equals(network))) {
        add.accept(
            QualifiedName.owner(network),
            ReadCode.UNSHARED_NETWORK.of(new Argument.Network(network)));
      }
    }
    for (Frozen copy : ended) {
      if (!copy.hasRows()
          && access.allows(copy.network())
          && selects(selection, copy.network())
          && !editedHere(Set.of(copy.network())).isEmpty()) {
        warn.accept(
            copy.peer(),
            "the stations of %s that were edited here also have the records of a deleted copy, which may be outdated; withdraw those edits, or copy the network again"
                .formatted(copy.network()));
      }
    }
    Stream<PositionConflict> merged =
        conflicts.stream()
            .filter(one -> federated && selection.covers(one.station()))
            .filter(one ->
                !reach.anonymous() || (access.allows(one.station().network()) && isPublic(one)));
    return new ReadWarnings(
        state,
        this::state,
        federation.trackers(),
        selection,
        Objects.requireNonNullElse(reach.maxCopyAge(), maxCopyAge),
        stale,
        PositionConflict.warnings(merged));
  }

  private boolean selects(Selection selection, String network) {
    Set<String> named = selection.namedNetworks();
    List<StationInfo> own = lists.get(federation.cluster());
    if (selection.stations().isEmpty() || !named.isEmpty() || own == null || own.isEmpty()) {
      return named.isEmpty() || named.contains(network);
    }
    return own.stream()
        .map(StationInfo::key)
        .anyMatch(key -> key.network().equals(network) && selection.covers(key));
  }

  private boolean isPublic(PositionConflict conflict) {
    return Stream.of(conflict.cluster(), conflict.peer())
        .allMatch(cluster ->
            cluster.equals(federation.cluster())
                || announces(cluster, conflict.station().network(), Set.of(Grant.ANONYMOUS)));
  }

  private boolean announces(String peer, String network, Set<Grant> grants) {
    return federation.announced().stream()
        .anyMatch(one ->
            one.peer().equals(peer)
                && one.network().equals(network)
                && one.grants().containsAll(grants));
  }
}
