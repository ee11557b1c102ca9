package org.mesohub.federation.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.routing.HeldInPart;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

/**
 * Adds to a plan the peers whose flags or adjustments cover days that they do not hold. A response
 * has the rules of all days from the first to the last that it was asked for, so two days suffice.
 */
final class RulingPeers {

  private RulingPeers() {}

  /** Whether any of some peers may have such rules for a read. */
  static boolean anyOf(List<PeerTracker> peers, Wanted wanted) {
    return peers.stream().anyMatch(peer -> !ruled(peer, wanted).isEmpty());
  }

  /** By network, the wanted times for which a peer announces such rules. */
  private static Map<String, TimeRange> ruled(PeerTracker peer, Wanted wanted) {
    var days =
        new TimeRange(
            new Day(wanted.firstDay()).startMicros(), new Day(wanted.lastDay()).endMicros());
    SortedSet<String> networks = wanted.networks();
    var ruled = new HashMap<String, TimeRange>();
    for (AnnouncedNetwork one : peer.announced()) {
      TimeRange times = one.ruled();
      if (times != null
          && !times.intersect(days).isEmpty()
          && (networks == null || networks.contains(one.network()))) {
        ruled.put(one.network(), times.intersect(days));
      }
    }
    return ruled;
  }

  /** The shares of a plan with those for rules, in the order of the peers. */
  static List<Share> add(
      List<Share> shares, List<PeerTracker> peers, Wanted wanted, HeldInPart relation) {
    var all = new ArrayList<Share>();
    for (PeerTracker peer : peers) {
      Optional<Share> forRows =
          shares.stream().filter(one -> one.peer().equals(peer.cluster())).findFirst();
      Share share =
          forRows.orElseGet(() -> new Share(peer.cluster(), new TreeMap<>(), new TreeMap<>()));
      SortedMap<Integer, SortedSet<String>> planned = share.networksByDay();
      var added = new TreeMap<Integer, SortedSet<String>>();
      ruled(peer, wanted)
          .forEach((network, times) -> {
            List<Integer> ends = List.of(times.firstDay().epochDay(), times.lastDay().epochDay());
            // A peer without others behind it sends the rules of the whole range with any rows.
            boolean isAsked =
                planned == null
                    || (peer.view().behind().isEmpty()
                        && planned.values().stream().anyMatch(day -> day.contains(network)));
            // Only an owner's rules count, and a copy has those of its source.
            boolean isKnown =
                relation.ownNetworks().contains(network)
                    || (wanted.scope() != Scope.ALL
                        && ends.stream()
                            .allMatch(day -> relation.mirrors(peer.cluster(), day, network)));
            if (!isAsked && !isKnown) {
              ends.forEach(
                  day -> added.computeIfAbsent(day, absent -> new TreeSet<>()).add(network));
            }
          });
      if (planned == null || added.isEmpty()) {
        forRows.ifPresent(all::add);
      } else {
        all.add(
            new Share(peer.cluster(), new NotedDays(planned).with(added).days(), share.notOf()));
      }
    }
    return all;
  }
}
