package org.mesohub.federation.query;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.api.routing.Copies;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Share;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.VersionRead;

/**
 * The fan-out plan of a read: which peer gets which part of the query, and where their rows may
 * overlap.
 *
 * @param overlap days and networks of which several clusters may have rows or deletions
 * @param sharesNetwork whether several clusters may have rows of one network, on any days
 * @param soleSource whether one peer is queried, and this cluster adds no rows or station lists
 * @param local by day, the networks that have rows or deletions in this cluster
 * @param owned (network, cluster) pairs, as in {@code FederationSettings}
 * @param name equal for equal shares; part of the key by which concurrent reads are coalesced
 * @param commit the local rows and edits are at least as new as this one
 */
public record FanOutPlan(
    List<Share> shares,
    VersionRead overlap,
    boolean sharesNetwork,
    boolean soleSource,
    SortedMap<Integer, SortedSet<String>> local,
    EditUnion edits,
    Set<String> owned,
    String name,
    long commit) {
  static final FanOutPlan NO_PEERS =
      new FanOutPlan(
          List.of(),
          new VersionRead(List.of()),
          false,
          false,
          Collections.emptySortedMap(),
          EditUnion.of(Ledger.EMPTY, null, () -> station -> false),
          Set.of(),
          "",
          0);

  /** Builds a plan, in time proportional to days and networks: do not call it on an event loop. */
  static FanOutPlan of(
      List<Share> shares,
      SortedMap<Integer, SortedSet<String>> local,
      boolean hasLists,
      EditUnion edits,
      Set<String> owned,
      long commit) {
    List<DaysPart> parts = Copies.of(shares, local).parts();
    VersionRead overlap =
        parts == null
            ? VersionRead.UNFILTERED
            : new VersionRead(
                parts.stream()
                    .map(part ->
                        new VersionRead.Days(part.firstDay(), part.lastDay(), part.networks()))
                    .toList());
    return new FanOutPlan(
        shares,
        overlap,
        Copies.shareNetwork(shares, local),
        shares.size() == 1 && local.isEmpty() && !hasLists,
        local,
        edits,
        owned,
        shares.stream().map(Share::name).collect(Collectors.joining(" ")),
        commit);
  }

  /** This plan with the edits that peers have reported; do not call it on an event loop. */
  FanOutPlan with(Query query, List<EditUnion.Report> peers, Predicate<Edit> accepted) {
    return new FanOutPlan(
        shares,
        overlap,
        sharesNetwork,
        soleSource,
        local,
        edits.with(query, local, peers, accepted),
        owned,
        name,
        commit);
  }

  /** The sub-query that each cluster runs: a version read if needed, else the query itself. */
  Query part(Query query, Order order) {
    return needsVersions(query, order) ? versions(query, order) : query;
  }

  /** Whether the merge needs row versions, because each cluster's resolved rows are not enough. */
  boolean needsVersions(Query query, Order order) {
    return query.versions() != null
        || !edits.disputed().isEmpty()
        || (order == Order.KEYS ? !overlap.unfiltered().isEmpty() : sharesNetwork)
        || (query.selection().bbox() != null && !soleSource)
        || !query.selection().where().stream().allMatch(Conditions::isPortable)
        || query.quality().stored(query.variables()).stream().anyMatch(FanOutPlan::mayBeRejected);
  }

  /** A cluster rejects a variable that it neither knows nor stores, except in a version read. */
  private static boolean mayBeRejected(String variable) {
    return VariableDictionary.named(variable).isEmpty();
  }

  /** The version read that each cluster runs for a query. */
  Query versions(Query original, Order order) {
    // A hub leaves renames to the cluster that merges.
    Query query =
        portable(
            original.versions() == null
                ? QueryEdits.withStoredIds(original, edits.union())
                : original);
    if (order == Order.STATIONS || !query.selection().hasFilter()) {
      return query.asVersions(VersionRead.UNFILTERED);
    }
    var unfiltered = new LinkedHashSet<>(overlap.unfiltered());
    unfiltered.addAll(edits.unfiltered());
    if (query.versions() != null) {
      unfiltered.addAll(query.versions().unfiltered());
    }
    return query.asVersions(new VersionRead(List.copyOf(unfiltered)));
  }

  /** Leaves the conditions that are not portable to the merge, and reads their columns for it. */
  private static Query portable(Query query) {
    var variables = new LinkedHashSet<>(query.variables());
    if (!variables.isEmpty()) {
      query.selection().where().stream()
          .filter(condition -> !Conditions.isPortable(condition))
          .forEach(condition -> variables.addAll(Conditions.variables(condition)));
    }
    return query.toBuilder()
        .selection(Conditions.portable(query.selection()))
        .variables(List.copyOf(variables))
        .build();
  }

  FanOutPlan without(Set<String> peers) {
    return new FanOutPlan(
        shares.stream().filter(share -> !peers.contains(share.peer())).toList(),
        overlap,
        sharesNetwork,
        soleSource,
        local,
        edits,
        owned,
        name + " without " + peers,
        commit);
  }
}
