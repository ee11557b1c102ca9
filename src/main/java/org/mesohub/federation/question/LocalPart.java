package org.mesohub.federation.question;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.SharedRows;

/**
 * What this cluster has of the networks that a selection concerns, which their owners cannot know.
 * Its methods take time in proportion to the edits.
 *
 * @param networks all that have rows here
 * @param named the stations that the selection names
 * @param found those of them that have rows or records here; without any named, the stations of the
 *     joint networks of peers
 */
record LocalPart(
    Set<String> networks,
    CatalogueState state,
    List<StationSelector> named,
    List<StationInfo> found,
    List<PeerTracker> peers) {

  /** The networks with rows here. */
  Set<String> stored() {
    return networks.stream().filter(this::isConcerned).collect(Collectors.toSet());
  }

  /** False if the selection names stations, and none of them has rows or records here. */
  boolean mayHaveSelected(String network) {
    return named.isEmpty()
        || found.stream().anyMatch(station -> station.key().network().equals(network));
  }

  /** The networks for which this cluster has made edits that cannot travel with a question. */
  Set<String> recorded() {
    Ledger ledger = state.edits().ledger();
    Stream<Edit> records =
        ledger.inForce().stream()
            .filter(edit -> isOwn(edit) && !(edit.change() instanceof Change.Rule));
    Stream<Edit> withdrawnHere =
        ledger.all().stream().filter(edit -> !isOwn(edit) && isOwn(ledger.withdrawalOf(edit)));
    return Stream.concat(records, withdrawnHere)
        .map(edit -> edit.station().network())
        .distinct()
        .filter(this::isConcerned)
        .collect(Collectors.toSet());
  }

  /**
   * Those of some joint networks that have listed stations, deletions or edits here, which their
   * holder may lack.
   *
   * @param sendsRules whether the rules that were made here travel with the question
   */
  Set<String> withTraces(Set<String> joint, boolean sendsRules) {
    if (joint.isEmpty()) {
      return joint;
    }
    var traced = new HashSet<String>();
    found.forEach(station -> traced.add(station.key().network()));
    SharedRows.deleted(state, TimeRange.ALL).values().forEach(traced::addAll);
    state.edits().ledger().inForce().stream()
        .filter(edit -> !(sendsRules && isOwn(edit)))
        .forEach(edit -> traced.add(edit.station().network()));
    traced.retainAll(joint);
    return traced;
  }

  /** The flags and adjustments in force that were made here, of any network. */
  List<Edit> rules(boolean forVisitor) {
    return state.edits().ledger().inForce().stream()
        .filter(edit -> isOwn(edit) && edit.change() instanceof Change.Rule)
        .map(rule -> forVisitor ? Disclosure.withoutPrivateText(rule) : rule)
        .toList();
  }

  private static boolean isOwn(@Nullable Edit edit) {
    return edit != null && edit.stamp().cluster().isEmpty();
  }

  /** False for a partner's network that has none of the named stations, here or as last listed. */
  private boolean isConcerned(String network) {
    return !QualifiedName.isQualified(network)
        || mayHaveSelected(network)
        || named.stream().anyMatch(station -> mayBeIn(station, network));
  }

  private boolean mayBeIn(StationSelector station, String network) {
    if (!station.network().isEmpty()) {
      return station.network().equals(network);
    }
    List<Set<String>> lists =
        peers.stream()
            .flatMap(peer -> Stream.ofNullable(peer.remembered().stations().get(network)))
            .toList();
    return lists.isEmpty() || lists.stream().anyMatch(ids -> ids.contains(station.station()));
  }
}
