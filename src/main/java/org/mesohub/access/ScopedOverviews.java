package org.mesohub.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Overviews;
import org.mesohub.overview.Health;
import org.mesohub.overview.Overview;
import org.mesohub.overview.OverviewRequest;

/** The overview of a caller's networks. */
record ScopedOverviews(NodeApi node, NetworkView view) implements Overviews {
  @Override
  public Future<Overview> list(OverviewRequest request, Predicate<String> networks) {
    return node.overviews()
        .list(
            view.scope().publicOnly() ? request.anonymously() : request, networks.and(view::shows));
  }

  @Override
  public Future<List<Health>> health(Predicate<String> networks) {
    return node.overviews().health(networks.and(view::shows));
  }
}
