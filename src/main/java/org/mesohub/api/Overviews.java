package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.Internal;
import org.mesohub.overview.Health;
import org.mesohub.overview.Overview;
import org.mesohub.overview.OverviewRequest;

/**
 * The present state of stations that are not retired. Results include every acknowledged write.
 * Failures are {@link ApiException}s.
 */
@Internal(shared = true)
public interface Overviews {
  /** Fails both operations as INVALID. */
  Overviews NONE =
      new Overviews() {
        @Override
        public Future<Overview> list(OverviewRequest request, Predicate<String> networks) {
          return unsupported();
        }

        @Override
        public Future<List<Health>> health(Predicate<String> networks) {
          return unsupported();
        }

        private <T> Future<T> unsupported() {
          return Future.failedFuture(ApiException.invalid("this node has no overview"));
        }
      };

  /** The overview for a node's caller, who may name networks by aliases or bare names. */
  static Future<Overview> of(NodeApi node, OverviewRequest asked) {
    node.checkAccess(asked.selection());
    return node.overviews().list(asked.selecting(node.canonical(asked.selection())), any -> true);
  }

  /**
   * @param request with the stored names of networks
   * @param networks those that may be shown
   */
  Future<Overview> list(OverviewRequest request, Predicate<String> networks);

  /** The stations with rows, in key order, with their last findings. Starts no checks. */
  Future<List<Health>> health(Predicate<String> networks);
}
