package org.mesohub.grpc.legacy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.grpc.Principal;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;

/**
 * Decides what legacy (2018) callers may read and whose queries are forwarded. That protocol has no
 * routing header to prevent loops, and its clusters prove no more than their bearer token does.
 */
public final class LegacyAccessPolicy {
  /** Longest wait for an identical query that is in flight to a legacy peer. */
  private static final long DUPLICATE_WAIT_MS = 3_000;

  /** Time without further waits after one has timed out, which shows that queries do loop back. */
  private static final long COOLDOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private volatile long lastTimeoutNanos = System.nanoTime() - COOLDOWN_NANOS;

  private final @Nullable FederationApi federation;

  /**
   * @param federation null: there are no other clusters
   */
  public LegacyAccessPolicy(@Nullable FederationApi federation) {
    this.federation = federation;
  }

  /**
   * Returns what policies and shares let a caller read.
   *
   * @param claimedName the sender's claimed name, trusted only if no tokens are configured
   * @param client whether the sender claims to be an end user
   */
  public NetworkAccess access(Principal caller, String claimedName, boolean client) {
    FederationApi api = federation;
    String authenticated = caller.authenticatedName();
    return api == null
        ? NetworkAccess.ALL
        : api.accessOf(authenticated == null ? claimedName : authenticated, client);
  }

  /** Removes hidden networks from a selection; yields null if no network remains. */
  static Future<@Nullable Selection> without(
      NetworkAccess access, NodeApi node, Selection selection) {
    if (access.allowsAll()) {
      return Future.succeededFuture(selection);
    }
    Selection canonical = node.relayed(1).canonical(selection);
    return node.days(canonical.range().intersect(TimeRange.ALL))
        .map(days -> {
          Set<String> visible = new HashSet<>();
          for (Map.Entry<Day, DayEntry> day : days) {
            visible.addAll(day.getValue().networks());
          }
          visible.removeIf(network -> !access.allows(network));
          if (!canonical.networks().isEmpty()) {
            visible.retainAll(canonical.networks());
          }
          return visible.isEmpty() ? null : canonical.withNetworks(visible);
        });
  }

  /**
   * Decides whether an end user's query may be forwarded; completes on the current context. A query
   * identical to one in flight to a legacy peer may be its echo, and would loop until a deadline.
   * It therefore waits for the one in flight, which can finish first only if this query is not its
   * echo. If the wait times out, the query is answered locally, which breaks the loop.
   */
  Future<Boolean> mayForward(Vertx vertx, Selection selection) {
    FederationApi api = federation;
    Future<Void> inFlight = api == null ? Future.succeededFuture() : api.foreignAnswered(selection);
    if (inFlight.succeeded()) {
      return Future.succeededFuture(true);
    }
    if (System.nanoTime() - lastTimeoutNanos < COOLDOWN_NANOS) {
      return Future.succeededFuture(false);
    }
    return Future.fromCompletionStage(inFlight.toCompletionStage(), vertx.getOrCreateContext())
        .timeout(DUPLICATE_WAIT_MS, TimeUnit.MILLISECONDS)
        .map(ignored -> true)
        .otherwise(timeout -> {
          lastTimeoutNanos = System.nanoTime();
          return false;
        });
  }

  /** Whether the caller authenticated as a configured peer. */
  public boolean isPeer(Principal caller) {
    String name = caller.authenticatedName();
    return federation != null
        && name != null
        && federation.peers().stream().anyMatch(peer -> peer.cluster().equals(name));
  }

  /** Whether a request is this cluster's own, still in progress, which a peer has sent back. */
  boolean isEcho(String originalSender, Selection selection) {
    return federation != null
        && originalSender.equals(federation.cluster())
        && !federation.foreignAnswered(selection).isComplete();
  }

  /** See {@link FederationApi#foreignDays}. */
  public Future<List<Listed<Day>>> legacyDays() {
    return federation == null ? Future.succeededFuture(List.of()) : federation.foreignDays();
  }
}
