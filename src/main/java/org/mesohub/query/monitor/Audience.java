package org.mesohub.query.monitor;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.Withholding;

/**
 * The readers who see the same networks and variables, and so get the same findings. Its checks
 * read nothing else, since even the absence of a finding would tell of hidden neighbours.
 *
 * @param disclosures names each visible network, unless it is whole
 * @param anonymous whether peers must withhold what anonymous readers may not see
 * @param among as in {@link OverviewRequest}
 */
record Audience(Disclosures disclosures, boolean anonymous, @Nullable Set<StationKey> among) {
  /** The readers who see everything. */
  static final Audience WHOLE = new Audience(Disclosures.WHOLE, false, null);

  /**
   * @param networks those of all clusters
   */
  static Audience of(OverviewRequest request, Set<String> networks, Predicate<String> readable) {
    List<String> visible = networks.stream().filter(readable).toList();
    return visible.size() == networks.size()
            && request.disclosures().isWhole()
            && !request.anonymous()
            && request.among() == null
        ? WHOLE
        : of(visible, request.disclosures(), request.anonymous(), request.among());
  }

  static Audience of(
      Collection<String> visible,
      Disclosures disclosures,
      boolean anonymous,
      @Nullable Set<StationKey> among) {
    Map<String, Disclosure> named =
        visible.stream().collect(Collectors.toMap(network -> network, disclosures::of));
    return new Audience(new Disclosures(named, Disclosure.DEFAULT), anonymous, among);
  }

  boolean isWhole() {
    return disclosures.otherwise().isWhole();
  }

  boolean sees(String network) {
    return isWhole() || disclosures.byNetwork().containsKey(network);
  }

  private boolean knows(StationKey station) {
    return sees(station.network()) && (among == null || among.contains(station));
  }

  Board narrow(Board all) {
    if (isWhole()) {
      return all;
    }
    var withholding = new Withholding(disclosures);
    return new Board(
        all.stations().stream().filter(one -> knows(one.key())).map(withholding::of).toList(),
        all.timeMicros(),
        all.damaged());
  }

  Survey narrow(Survey all) {
    if (isWhole()) {
      return all;
    }
    var withholding = new Withholding(disclosures);
    var stations = new HashMap<>(all.stations());
    stations.keySet().removeIf(key -> !knows(key));
    stations.replaceAll(
        (key, one) -> new Survey.Entry(withholding.of(one.listing()), one.cluster()));
    return new Survey(
        all.routes().stream().map(route -> route.only(this::sees)).toList(),
        stations,
        all.rules(),
        all.failed());
  }

  /** Withholds variables. A read must name its stations. */
  PinnedReads narrow(PinnedReads all) {
    return isWhole()
        ? all
        : new PinnedReads(
            all.state(),
            all.engine().andThen(rows -> new WithheldCells(rows, disclosures)),
            all.latest().andThen(rows -> new WithheldCells(rows, disclosures)),
            all.directory(),
            all.errors(),
            () -> {});
  }
}
