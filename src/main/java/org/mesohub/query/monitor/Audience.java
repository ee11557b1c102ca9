package org.mesohub.query.monitor;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
 */
record Audience(Disclosures disclosures, boolean anonymous) {
  /** The readers who see everything. */
  static final Audience WHOLE = new Audience(Disclosures.WHOLE, false);

  /**
   * @param networks those of all clusters
   */
  static Audience of(OverviewRequest request, Set<String> networks, Predicate<String> readable) {
    List<String> visible = networks.stream().filter(readable).toList();
    return visible.size() == networks.size()
            && request.disclosures().isWhole()
            && !request.anonymous()
        ? WHOLE
        : of(visible, request.disclosures(), request.anonymous());
  }

  static Audience of(Collection<String> visible, Disclosures disclosures, boolean anonymous) {
    Map<String, Disclosure> named =
        visible.stream().collect(Collectors.toMap(network -> network, disclosures::of));
    return new Audience(new Disclosures(named, Disclosure.DEFAULT), anonymous);
  }

  boolean isWhole() {
    return disclosures.otherwise().isWhole();
  }

  boolean sees(String network) {
    return isWhole() || disclosures.byNetwork().containsKey(network);
  }

  Board narrow(Board all) {
    if (isWhole()) {
      return all;
    }
    var withholding = new Withholding(disclosures);
    return new Board(
        all.stations().stream()
            .filter(one -> sees(one.key().network()))
            .map(withholding::of)
            .toList(),
        all.timeMicros(),
        all.damaged());
  }

  Survey narrow(Survey all) {
    if (isWhole()) {
      return all;
    }
    var withholding = new Withholding(disclosures);
    var stations = new HashMap<>(all.stations());
    stations.keySet().removeIf(key -> !sees(key.network()));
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
