package org.mesohub.http;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.observation.StationKey;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;

/**
 * The stations that only other clusters have, as these told last. Whoever is the first to want them
 * waits for the answer, later ones take what is known while it is asked for anew. Thread-safe.
 */
final class FarStations {
  /** Pause between two questions; they cost a few megabytes where there are many stations. */
  static final long PAUSE_NANOS = 60_000_000_000L;

  /** Longest wait for other clusters. */
  private static final long PATIENCE_NANOS = 3_000_000_000L;

  private final NodeApi node;
  private final BooleanSupplier alone;
  private final LongSupplier nanoTime;
  private Future<List<StationInfo>> told = Future.succeededFuture(List.of());
  private boolean asking;
  private boolean asked;
  private long askedNanos;

  /**
   * @param alone whether there are no other clusters now
   */
  FarStations(NodeApi node, BooleanSupplier alone, LongSupplier nanoTime) {
    this.node = node;
    this.alone = alone;
    this.nanoTime = nanoTime;
  }

  /** In no order; the same list for as long as nothing changes. */
  synchronized Future<List<StationInfo>> known() {
    if (alone.getAsBoolean()) {
      told = Future.succeededFuture(List.of());
      asked = false;
      return told;
    }
    if (!asking && (!asked || nanoTime.getAsLong() - askedNanos > PAUSE_NANOS)) {
      boolean first = !asked;
      asking = true;
      asked = true;
      askedNanos = nanoTime.getAsLong();
      List<StationInfo> before = told.succeeded() ? told.result() : List.of();
      Future<List<StationInfo>> answer =
          ask(before)
              .timeout(
                  2 * PATIENCE_NANOS, TimeUnit.NANOSECONDS) // the list of this cluster included
              .otherwise(before)
              .onSuccess(this::answered);
      if (first) {
        told = answer;
      }
    }
    return told;
  }

  private synchronized void answered(List<StationInfo> list) {
    asking = false;
    if (!told.isComplete() || told.result() != list) {
      told = Future.succeededFuture(list);
    }
  }

  private Future<List<StationInfo>> ask(List<StationInfo> before) {
    return ask(node, before)
        .recover(
            e ->
                ApiException.isCorrupt(e)
                    ? ask(node.skippingDamage(), before)
                    : Future.failedFuture(e));
  }

  private Future<List<StationInfo>> ask(NodeApi node, List<StationInfo> before) {
    return node.stations(Selection.ALL)
        .compose(
            own ->
                node.reaching(new Reach(Scope.ALL, nanoTime.getAsLong() + PATIENCE_NANOS))
                    .listStations(Selection.ALL)
                    .map(all -> withoutOwn(own, all, before)));
  }

  /** What a cluster that does not answer has told before stays. */
  private static List<StationInfo> withoutOwn(
      List<StationInfo> own, Listed<StationInfo> all, List<StationInfo> before) {
    Set<StationKey> here = own.stream().map(StationInfo::key).collect(Collectors.toSet());
    List<StationInfo> far =
        all.items().stream().filter(station -> !here.contains(station.key())).toList();
    if (all.peers().stream().anyMatch(PeerOutcome::isIncomplete)) {
      Set<StationKey> now = far.stream().map(StationInfo::key).collect(Collectors.toSet());
      far =
          Stream.concat(
                  far.stream(), before.stream().filter(station -> !now.contains(station.key())))
              .toList();
    }
    return far.equals(before) ? before : far;
  }
}
