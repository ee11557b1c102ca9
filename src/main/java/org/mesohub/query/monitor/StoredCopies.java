package org.mesohub.query.monitor;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.QualifiedName;
import org.mesohub.weather.overview.StationStatus;

/** The copies of partners' networks. Once one is stale, its rows do not show a station's state. */
final class StoredCopies {
  private final Set<String> clusters;
  private final Set<String> down;
  private final Map<String, String> frozen;

  StoredCopies(Survey known, Map<String, String> frozen) {
    this.clusters = known.routes().stream().map(Survey.Route::cluster).collect(Collectors.toSet());
    this.down = known.down();
    this.frozen = frozen;
  }

  boolean isOwn(String network) {
    String owner = QualifiedName.owner(network);
    return owner.isEmpty() || !(clusters.contains(owner) || frozen.containsKey(network));
  }

  /** Attributes a station that was read from a copy to its owner. */
  StationStatus mark(StationStatus row) {
    String network = row.status().key().network();
    return isOwn(network) || !row.cluster().isEmpty()
        ? row
        : row.at(QualifiedName.owner(network), warning(network).isPresent());
  }

  /** Empty unless a network is a stale copy. */
  Optional<String> warning(String network) {
    String owner = QualifiedName.owner(network);
    return down.contains(owner) && !frozen.containsKey(network)
        ? Optional.of(
            "the copy of network %s is not updated while cluster %s does not respond; see 'mesohub peer status'"
                .formatted(network, owner))
        : Optional.ofNullable(frozen.get(network)).filter(text -> !text.isEmpty());
  }

  boolean isFrozen(String network) {
    return frozen.containsKey(network) && !isDeleted(network);
  }

  /** Whether only the records of stations remain of a copy. */
  boolean isDeleted(String network) {
    return "".equals(frozen.get(network));
  }
}
