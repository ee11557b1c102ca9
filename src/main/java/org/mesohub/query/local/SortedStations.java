package org.mesohub.query.local;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.scan.Selection;

/** Binary searches in a list of stations that is in key order. */
final class SortedStations {
  private SortedStations() {}

  /**
   * The stations that a selection names by their current ids, or else the first of each of its
   * networks.
   */
  static List<StationInfo> find(List<StationInfo> sorted, Selection selection) {
    Map<String, Set<String>> ids =
        selection.stations().stream()
            .collect(
                Collectors.groupingBy(
                    StationSelector::network,
                    Collectors.mapping(StationSelector::station, Collectors.toSet())));
    var found = new ArrayList<StationInfo>();
    for (int first = 0, end; first < sorted.size(); first = end) {
      String network = sorted.get(first).key().network();
      end = search(sorted, first, sorted.size(), key -> !key.network().equals(network));
      if (!selection.networks().isEmpty() && !selection.networks().contains(network)) {
        continue;
      }
      if (ids.isEmpty()) {
        found.add(sorted.get(first));
      }
      var named = new HashSet<>(ids.getOrDefault("", Set.of()));
      named.addAll(ids.getOrDefault(network, Set.of()));
      for (String id : named) {
        var wanted = new StationKey(network, id);
        int at = search(sorted, first, end, key -> key.compareTo(wanted) >= 0);
        if (at < end && sorted.get(at).key().equals(wanted)) {
          found.add(sorted.get(at));
        }
      }
    }
    return found;
  }

  /**
   * The first position whose key passes a test that all later keys pass too; {@code end} for none.
   */
  private static int search(
      List<StationInfo> sorted, int start, int end, Predicate<StationKey> test) {
    int low = start;
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(sorted.get(middle).key())) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
