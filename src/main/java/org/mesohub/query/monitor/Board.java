package org.mesohub.query.monitor;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    return stations.stream().map(one -> one.key().network()).collect(Collectors.toSet());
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
