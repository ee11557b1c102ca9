package org.mesohub.query.monitor;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.overview.Checked;
import org.mesohub.weather.overview.Current;
import org.mesohub.weather.overview.StationStatus;
import org.mesohub.weather.overview.Status;

/** The stations of this cluster joined with those of peers, at one instant. */
final class View {
  final Board own;
  private final PeerMonitor.Peers peers;
  private final Set<String> down;
  private final Predicate<Survey.Entry> isUnread;
  private final Collection<Status> stations;

  View(Board own, PeerMonitor.Peers peers) {
    this.own = own;
    this.peers = peers;
    this.down = peers.survey().down();
    this.isUnread = peers.survey().unread();
    this.stations = peers.survey().stations().isEmpty() ? own.stations() : joined();
  }

  private Collection<Status> joined() {
    var all = new TreeMap<StationKey, Status>();
    own.stations().forEach(one -> all.put(one.key(), one));
    all.putAll(peers.read());
    var values = new Current.Factory();
    for (Survey.Entry one : peers.survey().stations().values()) {
      if (isUnread.test(one)) {
        var unread = new TrackedStation(one.listing(), own.timeMicros(), 0);
        if (one.listing().hasRows()) {
          unread.fail("its cluster does not respond");
        }
        all.put(unread.key(), unread.status(values));
      }
    }
    return all.values();
  }

  int size() {
    return stations.size();
  }

  /** Those of some networks that are not retired, in key order. */
  Stream<Status> visible(Predicate<String> networks) {
    return visible(networks, any -> true);
  }

  /** The same among those that pass a test, which comes first. */
  Stream<Status> visible(Predicate<String> networks, Predicate<Status> wanted) {
    return stations.stream()
        .filter(wanted)
        .filter(one -> networks.test(one.key().network()))
        .filter(one -> !one.listing().isRetiredAt(own.timeMicros()));
  }

  boolean hasFederated() {
    return !peers.read().isEmpty();
  }

  /** Whether a station's state comes from federated reads. */
  boolean isFederated(Status station) {
    return peers.read().containsKey(station.key());
  }

  /** Whether a station is known only from this cluster's store. */
  boolean isOnlyStored(StationKey station) {
    return !peers.survey().stations().containsKey(station);
  }

  StationStatus report(Status station, @Nullable Checked checked, Predicate<String> evidence) {
    var report = StationStatus.of(station, checked, evidence, own.timeMicros());
    Survey.Entry entry = peers.survey().stations().get(station.key());
    return entry == null ? report : report.at(entry.cluster(), isUnread.test(entry));
  }

  /** The clusters that are down and may hold one of some networks. */
  List<String> down(Predicate<String> networks) {
    BiPredicate<String, String> isCarried = peers.survey().carried();
    return down.stream()
        .filter(cluster -> {
          Set<String> held = peers.survey().networks(route -> route.cluster().equals(cluster));
          return held.isEmpty()
              || held.stream().filter(one -> !isCarried.test(cluster, one)).anyMatch(networks);
        })
        .toList();
  }
}
