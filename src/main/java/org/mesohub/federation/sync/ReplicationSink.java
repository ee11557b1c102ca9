package org.mesohub.federation.sync;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.api.routing.Sharing;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.ReplicatedDays;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/** Applies rows replicated from other clusters. Thread-safe. */
public record ReplicationSink(
    Vertx vertx,
    Supplier<String> cluster,
    LocalCommits commits,
    ReplicatedDays replicatedDays,
    SharingPolicies policies,
    LongSupplier clockMicros) {
  /**
   * Maximum tolerated clock skew. Rows stamped in the future wait until the local clock passes
   * them, so that later local puts win; rows further ahead than this are rejected.
   */
  private static final long AHEAD_MICROS_MAX = 2_000_000;

  /**
   * Stores a replicated batch as one commit.
   *
   * @param from the name of the sending cluster
   * @param sharing the sender's access policy for the rows
   * @param caller the authenticated principal; null if authentication is not required
   */
  public Future<Taken> take(
      String from, VersionBatch rows, Sharing sharing, @Nullable String caller) {
    if (caller != null && !caller.equals(from)) {
      return refused(
          Reason.FORBIDDEN,
          "%s cannot push rows on behalf of %s: give that cluster a token whose principal is its name"
              .formatted(caller, from));
    }
    if (from.equals(cluster.get())) {
      return refused(
          Reason.INVALID,
          "the sending cluster and this one are both named %s; rename one of them".formatted(from));
    }
    long ahead = newest(rows.origins()) - clockMicros.getAsLong();
    if (ahead > AHEAD_MICROS_MAX) {
      return refused(
          Reason.UNAVAILABLE,
          "these rows were committed %,d ms in the future by this node's clock: synchronize the clocks of both clusters (NTP)"
              .formatted(ahead / 1_000));
    }
    return ahead < 0
        ? store(rows, from, sharing)
        : vertx.timer(ahead / 1_000 + 1).compose(later -> store(rows, from, sharing));
  }

  private static long newest(List<Origin> origins) {
    return origins.stream().mapToLong(Origin::originTimeMicros).max().orElse(Long.MIN_VALUE);
  }

  private Future<Taken> store(VersionBatch rows, String from, Sharing sharing) {
    VersionBatch remote = withoutLocalOrigin(rows);
    if (remote.rows().rows() == 0) {
      return Future.succeededFuture(new Taken(0, rows.rows().rows(), 0, commits.now().commit()));
    }
    long localRows = (long) rows.rows().rows() - remote.rows().rows();
    // Record first: a reader that finds a copy must know that its day may be incomplete.
    return vertx
        .executeBlocking(
            () -> {
              policies.keep(from, remote.rows(), sharing);
              replicatedDays.add(remote.rows());
              return remote;
            },
            false)
        .compose(recorded -> commits.take(recorded, from))
        .map(outcome ->
            new Taken(
                outcome.stored(),
                outcome.unchanged() + localRows,
                outcome.corrected(),
                commits.now().commit()));
  }

  /** Drops the rows that originated here: they are either still stored or were deleted. */
  private VersionBatch withoutLocalOrigin(VersionBatch rows) {
    var indexes = new int[rows.rows().rows()];
    int count = 0;
    for (int row = 0; row < indexes.length; row++) {
      if (!rows.origins().get(rows.origin()[row]).cluster().equals(cluster.get())) {
        indexes[count++] = row;
      }
    }
    return count == indexes.length ? rows : Batches.gather(rows, indexes, count);
  }

  private static Future<Taken> refused(Reason reason, String text) {
    return Future.failedFuture(new ApiException(reason, text));
  }
}
