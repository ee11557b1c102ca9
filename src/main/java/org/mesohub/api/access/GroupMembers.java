package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.api.NodeApi;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;

/**
 * The stations to which a token's groups limit it. This cluster's own records decide, with all
 * their attributes, and it has none of a partner's network.
 *
 * @param histories by current id
 */
public record GroupMembers(SortedMap<StationKey, RecordHistory> histories) {
  /**
   * @param node has no caller
   * @param networks empty for all of this cluster's own
   * @param asOfCommit 0 for the latest
   */
  public static Future<GroupMembers> of(
      NodeApi node, Groups groups, Set<String> networks, long asOfCommit) {
    var filter =
        new StationEdits.Filter(
            Selection.ALL.withNetworks(networks),
            Set.of(),
            false,
            asOfCommit,
            network -> !QualifiedName.isQualified(network));
    long now = System.currentTimeMillis() * 1_000;
    return node.edits()
        .histories(filter)
        .map(all ->
            new GroupMembers(all)
                .where(key ->
                    groups.matches(
                        Groups.attributes(all.getOrDefault(key, RecordHistory.NONE), now))));
  }

  GroupMembers where(Predicate<StationKey> test) {
    var some = new TreeMap<>(histories);
    some.keySet().removeIf(test.negate());
    return new GroupMembers(some);
  }

  boolean has(StationKey station) {
    return histories.containsKey(station);
  }

  /**
   * The members that a selection covers by any of their ids, in place of its stations.
   *
   * @param asked with the stored names of networks
   */
  Selection narrow(Selection asked) {
    Predicate<StationKey> covered = asked.withUnicodeForms().covering();
    List<StationSelector> named =
        histories.entrySet().stream()
            .filter(one -> one.getValue().keys(one.getKey()).anyMatch(covered))
            .map(one -> new StationSelector(one.getKey().network(), one.getKey().station()))
            .toList();
    Selection narrowed = asked.withStations(named);
    return named.isEmpty() ? narrowed.withNetworks(NetworkView.NO_NETWORK) : narrowed;
  }
}
