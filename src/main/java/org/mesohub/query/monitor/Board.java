package org.mesohub.query.monitor;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.Status;

/**
 * The stations of one snapshot, retired ones included.
 *
 * @param stations in key order
 * @param timeMicros the clock by which their days were chosen
 * @param damaged the networks that may have further stations in lost chunks, ascending
 */
record Board(List<Status> stations, long timeMicros, List<String> damaged) {
  static final Board EMPTY = new Board(List.of(), 0, List.of());

  Set<String> networks() {
    var networks = new HashSet<String>();
    for (int from = 0; from < stations.size(); ) {
      String network = stations.get(from).key().network();
      networks.add(network);
      from = end(network, from);
    }
    return networks;
  }

  /** The position after the stations of a network, by a binary search from one of them. */
  private int end(String network, int from) {
    int low = from + 1;
    for (int high = stations.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (stations.get(middle).key().network().equals(network)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The damaged networks that a caller has selected and may see. */
  List<String> damaged(Selection selection, Predicate<String> visible) {
    Set<String> named = selection.namedNetworks();
    return damaged.stream()
        .filter(visible)
        .filter(one -> named.isEmpty() || named.contains(one))
        .toList();
  }
}
