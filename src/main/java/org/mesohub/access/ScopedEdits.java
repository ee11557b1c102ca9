package org.mesohub.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.SortedMap;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.StationKey;
import org.mesohub.station.History;

/** The edits of a token's networks. Anonymous readers see none: they name principals. */
record ScopedEdits(StationEdits edits, NetworkScope scope) implements StationEdits {
  @Override
  public Future<Outcome> edit(Request request) {
    return scope.publicOnly() ? forbidden() : edits.edit(request.withNetworks(scope::permits));
  }

  @Override
  public Future<List<Entry>> list(Filter filter) {
    return scope.publicOnly() ? forbidden() : edits.list(filter.withNetworks(scope::permits));
  }

  @Override
  public Future<SortedMap<StationKey, History>> histories(Filter filter) {
    return scope.publicOnly() ? forbidden() : edits.histories(filter.withNetworks(scope::permits));
  }

  private <T> Future<T> forbidden() {
    return Future.failedFuture(scope.forbidden("the edits of stations"));
  }
}
