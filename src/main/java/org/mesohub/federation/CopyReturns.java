package org.mesohub.federation;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.mesohub.api.ApiException;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.sync.Reclaim;
import org.mesohub.federation.sync.ReturnedCopies;
import org.mesohub.grpc.ReclaimParts;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.ReclaimRequest;
import org.mesohub.support.concurrent.Threads;

/**
 * Both ends of the return of a lost cluster's networks from its partner's copies.
 *
 * @param clients the connections to the peers, by name
 */
public record CopyReturns(
    Vertx vertx,
    FederationSettings settings,
    LocalCommits commits,
    WorkerExecutor workers,
    LongSupplier clockMicros,
    Map<String, PeerClient> clients) {

  /** Opens the copies that a partner asks for. Blocks. */
  public ReclaimParts open(String partner, ReclaimRequest request) {
    return new ReturnedCopies(
        commits, workers, settings.cluster(), partner, request.getNetworksList());
  }

  /** Takes networks back from a partner, on a thread of its own. Call it on the leader. */
  public CompletableFuture<List<Notice>> reclaim(PeerNetworks request) {
    String partner = request.getCluster();
    PeerClient client = clients.get(partner);
    if (client == null || !settings.partners().get().containsKey(partner)) {
      return CompletableFuture.failedFuture(
          ApiException.invalid(
              "%s is not a partner: ask its administrator to invite this cluster with --replace, and join first"
                  .formatted(partner)));
    }
    var reclaim = new Reclaim(vertx, settings, commits, clockMicros, partner);
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return reclaim.run(client, request.getNetworksList());
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.shuttingDown(e);
          }
        },
        task -> Threads.daemon("mesohub-reclaim", task).start());
  }
}
