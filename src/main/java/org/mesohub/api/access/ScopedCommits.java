package org.mesohub.api.access;

import io.vertx.core.Future;
import org.mesohub.api.Commits;
import org.mesohub.api.NetworkScope;

/**
 * The commits that touch only a token's networks. Anonymous readers see none: they name principals.
 */
record ScopedCommits(Commits commits, NetworkScope scope) implements Commits {
  @Override
  public Future<Page> list(Filter filter) {
    return scope.publicOnly() ? forbidden() : commits.list(filter.withNetworks(scope::permits));
  }

  @Override
  public Future<Reverted> revert(Revert request) {
    return scope.publicOnly() ? forbidden() : commits.revert(request.withNetworks(scope::permits));
  }

  private <T> Future<T> forbidden() {
    return Future.failedFuture(scope.forbidden("commits"));
  }
}
