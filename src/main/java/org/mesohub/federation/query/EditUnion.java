package org.mesohub.federation.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.VersionRead.Days;

/**
 * The rules, moves and renames of a federated read, as far as its clusters have reported them. A
 * cluster resolves and filters its rows by its own edits, which is wrong where those differ from
 * the union. Immutable.
 *
 * @param local all edits of this cluster
 * @param moves finds the moves of this cluster for a query, and may block; null without records
 * @param outdated finds the stations of stopped copies whose owner has their current records
 * @param union the edits that count for the read
 * @param disputed by network, the days on which a cluster with rows differs from the union
 */
record EditUnion(
    Ledger local,
    @Nullable Function<Query, List<Edit>> moves,
    Supplier<Predicate<StationKey>> outdated,
    Ledger union,
    Map<String, Days> disputed) {
  /**
   * The holdings and edits of one cluster.
   *
   * @param holdings by epoch day, the networks of which it may have rows; null for any
   */
  record Report(@Nullable SortedMap<Integer, SortedSet<String>> holdings, List<Edit> edits) {
    private boolean mayHold(Days days) {
      return holdings == null
          || holdings.subMap(days.first(), days.last() + 1).values().stream()
              .anyMatch(networks -> networks.containsAll(days.networks()));
    }
  }

  /** The initial, empty union, before any query is known. */
  static EditUnion of(
      Ledger local,
      @Nullable Function<Query, List<Edit>> moves,
      Supplier<Predicate<StationKey>> outdated) {
    return new EditUnion(local, moves, outdated, Ledger.EMPTY, Map.of());
  }

  /**
   * Adds the edits of this cluster and of peers. Takes time proportional to all local edits.
   *
   * @param accepted which edits of peers count
   */
  EditUnion with(
      Query query,
      SortedMap<Integer, SortedSet<String>> localHoldings,
      List<Report> peers,
      Predicate<Edit> accepted) {
    var all = new ArrayList<>(union.all());
    peers.forEach(peer -> peer.edits.stream().filter(accepted).forEach(all::add));
    var reported = new Ledger(all);
    Query named = QueryEdits.withStoredIds(query, reported);
    var localEdits = new ArrayList<>(QueryEdits.of(local, named, reported));
    all.addAll(localEdits);
    List<Edit> localMoves = moves == null ? List.of() : moves.apply(named);
    localEdits.addAll(localMoves);
    all.addAll(withoutOutdated(localMoves, peers));
    var next = new Ledger(all);
    var days = new HashMap<>(disputed);
    Stream.concat(Stream.of(new Report(localHoldings, localEdits)), peers.stream())
        .forEach(report ->
            differences(next, new Ledger(report.edits))
                .map(EditUnion::days)
                .filter(report::mayHold)
                .forEach(affected -> add(days, affected)));
    return new EditUnion(local, moves, outdated, next, days);
  }

  /** Moves travel without withdrawals, so those of an owner replace those of a stopped copy. */
  private List<Edit> withoutOutdated(List<Edit> localMoves, List<Report> peers) {
    if (localMoves.isEmpty()) {
      return localMoves;
    }
    Predicate<StationKey> isOutdated = outdated.get();
    return localMoves.stream()
        .filter(move ->
            !isOutdated.test(move.station())
                || peers.stream().noneMatch(peer -> peer.mayHold(days(move))))
        .toList();
  }

  /** This cluster's stations in a box, without those of a stopped copy whose owner responded. */
  InsideStations withoutOutdated(InsideStations inside, List<Report> peers) {
    if (inside.isEmpty()) {
      return inside;
    }
    Predicate<StationKey> isOutdated = outdated.get();
    var reported = new HashMap<String, Boolean>();
    Function<String, Boolean> isReported =
        network -> peers.stream().anyMatch(peer -> peer.mayHold(days(TimeRange.ALL, network)));
    return inside.filtered(
        key -> !isOutdated.test(key) || !reported.computeIfAbsent(key.network(), isReported));
  }

  private static Stream<Edit> differences(Ledger one, Ledger other) {
    return Stream.concat(onlyIn(one, other), onlyIn(other, one));
  }

  private static Stream<Edit> onlyIn(Ledger one, Ledger other) {
    Set<String> ids = other.inForce().stream().map(EditUnion::identity).collect(Collectors.toSet());
    return one.inForce().stream().filter(edit -> !ids.contains(identity(edit)));
  }

  private static String identity(Edit edit) {
    return edit.revision() + " " + QualifiedName.owner(edit.station().network());
  }

  private static Days days(Edit edit) {
    return days(RulePeriod.reach(edit), edit.station().network());
  }

  private static Days days(TimeRange range, String network) {
    return new Days(range.firstDay().epochDay(), range.lastDay().epochDay(), Set.of(network));
  }

  private static void add(Map<String, Days> byNetwork, Days days) {
    byNetwork.merge(
        days.networks().iterator().next(),
        days,
        (a, b) ->
            new Days(Math.min(a.first(), b.first()), Math.max(a.last(), b.last()), a.networks()));
  }

  /**
   * The days on which no cluster may filter versions: they are tested only after the ids of a
   * station are merged.
   */
  Collection<Days> unfiltered() {
    var days = new TreeMap<>(disputed);
    union.inForce().stream()
        .filter(edit -> edit.change() instanceof Change.Identity)
        .forEach(edit -> add(days, days(edit)));
    return days.values();
  }
}
