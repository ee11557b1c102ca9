package org.mesohub.grpc.legacy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.catalog.DayEntry;
import org.mesohub.grpc.Principal;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;

/**
 * Decides what legacy (2018) callers may read and whose queries are forwarded. That protocol has no
 * routing header to prevent loops, and its clusters prove no more than their bearer token does.
 */
public final class LegacyAccessPolicy {
  /** Longest wait for the same question of another user, milliseconds. */
  private static final long SAME_MS = 3_000;

  /** After a wait in vain, as questions do come back, nobody waits for so long. */
  private static final long VAIN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private volatile long vainNanos = System.nanoTime() - VAIN_NANOS;

  private final @Nullable FederationApi federation;

  /**
   * @param federation null: there are no other clusters
   */
  public LegacyAccessPolicy(@Nullable FederationApi federation) {
    this.federation = federation;
  }

  /**
   * Networks that are kept from who calls.
   *
   * @param said name that is believed where nobody has to prove one
   * @param client whether it says that it is an end user
   */
  public SortedSet<String> closed(Principal caller, String said, boolean client) {
    FederationApi others = federation;
    String proved = caller.authenticatedName();
    return others == null
        ? Collections.emptySortedSet()
        : others.closedTo(proved == null ? said : proved, client);
  }

  /** What is left of a selection without some networks; null: nothing. */
  static Future<@Nullable Selection> without(
      SortedSet<String> closed, NodeApi node, Selection selection) {
    if (closed.isEmpty()) {
      return Future.succeededFuture(selection);
    }
    Selection named = node.canonical(selection);
    return node.days(named.range().intersect(TimeRange.ALL))
        .map(
            days -> {
              Set<String> open = new HashSet<>();
              for (Map.Entry<Day, DayEntry> day : days) {
                open.addAll(day.getValue().networks());
              }
              open.removeAll(closed);
              if (!named.networks().isEmpty()) {
                open.retainAll(named.networks());
              }
              return open.isEmpty()
                  ? null
                  : new Selection(
                      named.range(), named.stations(), open, named.bbox(), named.where());
            });
  }

  /**
   * Whether others may be asked for an end user, on the present context. What one of them is being
   * asked may have come back from there: it would go round until somebody's time is over. Then it
   * is not answered before this is; what another user asks for is.
   */
  Future<Boolean> mayForward(Vertx vertx, Selection selection) {
    FederationApi others = federation;
    Future<Void> answered =
        others == null ? Future.succeededFuture() : others.foreignAnswered(selection);
    if (answered.succeeded()) {
      return Future.succeededFuture(true);
    }
    if (System.nanoTime() - vainNanos < VAIN_NANOS) {
      return Future.succeededFuture(false);
    }
    return Future.fromCompletionStage(answered.toCompletionStage(), vertx.getOrCreateContext())
        .timeout(SAME_MS, TimeUnit.MILLISECONDS)
        .map(over -> true)
        .otherwise(
            vain -> {
              vainNanos = System.nanoTime();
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
  public Future<List<Listed<Day>>> foreignDays() {
    return federation == null ? Future.succeededFuture(List.of()) : federation.foreignDays();
  }
}
