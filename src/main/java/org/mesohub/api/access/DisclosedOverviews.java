package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Overviews;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;

/** Overviews with only what is disclosed to their reader. */
record DisclosedOverviews(Overviews overviews, Disclosures disclosures) implements Overviews {
  @Override
  public Future<Overview> list(
      OverviewRequest request, Predicate<String> networks, @Nullable List<StationStatus> ofOwners) {
    return overviews.list(request.disclosing(disclosures), networks, ofOwners);
  }

  @Override
  public Future<List<StationStatus>> states(
      OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs) {
    return overviews.states(request.disclosing(disclosures), networks, shownAs);
  }

  @Override
  public Future<List<Health>> health(Predicate<String> networks) {
    return overviews.health(networks);
  }
}
