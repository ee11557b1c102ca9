package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Overviews;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;

/** The overview of the stations of a token's groups, whose checks know no other stations. */
record GroupOverviews(
    Overviews overviews, NetworkScope scope, Supplier<Future<GroupMembers>> members)
    implements Overviews {
  @Override
  public Future<Overview> list(
      OverviewRequest request, Predicate<String> networks, @Nullable List<StationStatus> ofOwners) {
    return members
        .get()
        .compose(group ->
            overviews.list(request.among(Set.copyOf(group.histories().keySet())), networks, null));
  }

  @Override
  public Future<List<StationStatus>> states(
      OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs) {
    return Future.failedFuture(scope.forbidden("the states of all stations"));
  }

  @Override
  public Future<List<Health>> health(Predicate<String> networks) {
    return Future.failedFuture(scope.forbidden("the states of all stations"));
  }
}
