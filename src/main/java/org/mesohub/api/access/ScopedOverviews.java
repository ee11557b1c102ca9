package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Overviews;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;

/** The overview of a caller's networks. */
record ScopedOverviews(NodeApi node, NetworkView view) implements Overviews {
  @Override
  public Future<Overview> list(
      OverviewRequest request, Predicate<String> networks, @Nullable List<StationStatus> ofOwners) {
    return node.overviews().list(scoped(request), networks.and(view::shows), ofOwners);
  }

  @Override
  public Future<List<StationStatus>> states(
      OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs) {
    return node.overviews().states(scoped(request), networks.and(view::shows), shownAs);
  }

  private OverviewRequest scoped(OverviewRequest request) {
    return view.scope().publicOnly() ? request.anonymously() : request;
  }

  @Override
  public Future<List<Health>> health(Predicate<String> networks) {
    return node.overviews().health(networks.and(view::shows));
  }
}
