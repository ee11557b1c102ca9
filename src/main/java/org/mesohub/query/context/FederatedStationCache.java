package org.mesohub.query.context;

import io.vertx.core.Future;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Scope;
import org.mesohub.storage.scan.Selection;

/**
 * Caches the merged station list of this cluster and its peers. Every use is validated against the
 * peers' confirmed versions; one listing is in flight at a time. Each user records the outcomes of
 * the peers in its own context. Thread-safe.
 */
public final class FederatedStationCache {
  /** Retention and sharing rules change a peer's list without a commit. */
  static final long AGE_MAX_NANOS = 60_000_000_000L;

  /** How long a list that lacks a peer is reused; the {@code Retry-After} of the response. */
  static final long RETRY_NANOS = 1_000_000_000L;

  private final ReadContext context;
  private final Reach reach;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private @Nullable Future<Snapshot> latest;
  private long listings;

  /**
   * @param versions of the peers, read before the listing began, like the local epoch
   */
  private record Snapshot(
      String versions, long epoch, long endedNanos, Listed<StationInfo> stations) {
    boolean isValid(String currentVersions, long currentEpoch, long nowNanos) {
      boolean incomplete =
          stations.peers().stream().anyMatch(peer -> peer.isIncomplete() || peer.copyMicros() != 0);
      return versions.equals(currentVersions)
          && epoch >= currentEpoch
          && nowNanos - endedNanos < (incomplete ? RETRY_NANOS : AGE_MAX_NANOS)
          && (incomplete || stations.peers().stream().noneMatch(this::isUnconfirmed));
    }

    /** A peer that responds to queries but sends no digests may commit unnoticed. */
    private boolean isUnconfirmed(PeerOutcome peer) {
      return Stream.of(versions.split(" ", -1))
          .anyMatch(version -> version.startsWith(peer.cluster() + "=") && version.endsWith("?"));
    }
  }

  /**
   * @param context limited to the networks of the callers that share the list
   */
  public FederatedStationCache(ReadContext context, Scope scope, LongSupplier nanoTime) {
    this.context = context;
    this.reach = new Reach(scope, Reach.NO_DEADLINE, action -> {}, false, null);
    this.nanoTime = nanoTime;
  }

  /**
   * Returns a list that includes every write acknowledged in any cluster before the call, or names
   * the peers that failed. Returns the same object until something changes.
   */
  public Future<Listed<StationInfo>> current() {
    long startedBefore = listings();
    return context
        .peerVersions(true)
        .compose(versions ->
            context.version().compose(own -> snapshot(startedBefore, versions, own.epoch())))
        .map(Snapshot::stations);
  }

  private synchronized long listings() {
    return listings;
  }

  /**
   * @param startedBefore listings started before the request; any later one is recent enough
   */
  private synchronized Future<Snapshot> snapshot(long startedBefore, String versions, long epoch) {
    Future<Snapshot> last = latest;
    if (last != null && listings > startedBefore) {
      return last;
    }
    if (last != null && !last.isComplete()) {
      return last.transform(done -> snapshot(startedBefore, versions, epoch));
    }
    if (last != null
        && last.succeeded()
        && last.result().isValid(versions, epoch, nanoTime.getAsLong())) {
      return last;
    }
    Future<Snapshot> next =
        list().map(stations -> new Snapshot(versions, epoch, nanoTime.getAsLong(), stations));
    listings++;
    latest = next;
    return next;
  }

  private Future<Listed<StationInfo>> list() {
    ReadContext all = context.aside(Notices.acceptingFailures()).reaching(reach);
    return all.listStations(Selection.ALL)
        .recover(e ->
            ApiException.isCorrupt(e)
                ? all.skippingDamage().listStations(Selection.ALL)
                : Future.failedFuture(e));
  }
}
