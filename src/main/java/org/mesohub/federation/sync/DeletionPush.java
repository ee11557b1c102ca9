package org.mesohub.federation.sync;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PassedDeletions;
import org.mesohub.proto.v1.TakenDeletions;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.Tombstone;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes deletions to a peer. They are few and idempotent, so the cursor is in memory and a new
 * leader sends them all again. A peer that refuses them is offered them again later, and gets its
 * rows meanwhile. Used by one thread, except for {@link #gaps}.
 */
public final class DeletionPush {
  private static final Logger LOG = LoggerFactory.getLogger(DeletionPush.class);
  private static final long RETRY_NANOS = 3_000_000_000L;

  private final String cluster;
  private final String peer;
  private final SingleResponseCalls call;

  /** The peer has applied all deletions up to this commit. */
  private volatile long applied;

  private long retryNanos = System.nanoTime();
  private boolean warned;

  public DeletionPush(String cluster, String peer, SingleResponseCalls call) {
    this.cluster = cluster;
    this.peer = peer;
    this.call = call;
  }

  void push(CatalogueState state, Choice choice) throws InterruptedException {
    if (applied == state.commit() || System.nanoTime() - retryNanos < 0) {
      return;
    }
    for (Tombstone deletion : pending(state, choice).filter(Tombstone::isReplicable).toList()) {
      if (!send(deletion)) {
        retryNanos = System.nanoTime() + RETRY_NANOS;
        return;
      }
      // A revert may have further tombstones in the same commit.
      applied = deletion.retracts() ? deletion.commit() - 1 : deletion.commit();
    }
    applied = state.commit();
  }

  private boolean send(Tombstone deletion) throws InterruptedException {
    PassedDeletions message =
        PassedDeletions.newBuilder()
            .setCluster(cluster)
            .addDeletions(VersionCodec.write(deletion))
            .build();
    try {
      TakenDeletions response =
          SingleResponseCalls.await(call.begin(FederationServiceGrpcClient.TakeDeletions, message));
      warned = false;
      return response.getAccepted();
    } catch (PeerFailure e) {
      if (!warned) {
        LOG.warn(
            "peer {} did not accept the deletion of commit {}; retrying: {}",
            peer,
            deletion.commit(),
            e.getMessage());
      }
      warned = true;
      return false;
    }
  }

  /** Starts over, for a peer that has lost commits or is to get other rows. */
  void reset() {
    applied = 0;
  }

  /** Days with deletions that the peer is not known to have applied. */
  List<DaysPart> gaps(CatalogueState state, Choice choice) {
    return DaysPart.covering(pending(state, choice).map(DeletionExchange::days).toList());
  }

  private Stream<Tombstone> pending(CatalogueState state, Choice choice) {
    return DeletionExchange.outgoing(state.tombstones(), peer, choice)
        .filter(deletion -> deletion.commit() > applied || !deletion.isReplicable());
  }
}
