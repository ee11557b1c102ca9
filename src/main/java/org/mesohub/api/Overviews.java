package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;

/**
 * The present state of stations that are not retired. Results include every acknowledged write.
 * Failures are {@link ApiException}s.
 */
public interface Overviews {
  /** Fails all operations as INVALID. */
  Overviews NONE =
      new Overviews() {
        @Override
        public Future<Overview> list(
            OverviewRequest request,
            Predicate<String> networks,
            @Nullable List<StationStatus> ofOwners) {
          return unsupported();
        }

        @Override
        public Future<List<StationStatus>> states(
            OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs) {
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
  static Future<Overview> of(
      NodeApi node, OverviewRequest asked, @Nullable List<StationStatus> ofOwners) {
    node.checkAccess(asked.selection());
    return node.overviews()
        .list(asked.selecting(node.canonical(asked.selection())), any -> true, ofOwners);
  }

  /**
   * @param request with the stored names of networks
   * @param networks those that may be shown
   * @param ofOwners the selected stations of all peers; null to read their rows, if the request is
   *     federated
   */
  Future<Overview> list(
      OverviewRequest request, Predicate<String> networks, @Nullable List<StationStatus> ofOwners);

  /**
   * The selected stations of this cluster, {@link StationStatus#detached detached} for a peer's
   * {@link #list}. Fails if some may be missing.
   *
   * @param shownAs the name under which a search finds a network
   */
  Future<List<StationStatus>> states(
      OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs);

  /** The stations with rows, in key order, with their last findings. Starts no checks. */
  Future<List<Health>> health(Predicate<String> networks);
}
