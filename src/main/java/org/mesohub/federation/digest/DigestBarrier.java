package org.mesohub.federation.digest;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.RelayedList;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerDirectory;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.proto.v1.ConfirmedVersions;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.storage.scan.Selection;

/**
 * A read barrier over the digests of peers. Once it has passed, each digest either includes what
 * its cluster acknowledged before the barrier began, or is marked stale, so that the peer is
 * queried. Callers share rounds: one is in flight at a time. Callable from any context.
 */
public final class DigestBarrier {
  private static final long POLL_MS = 1;

  /** Among confirmed versions, means that a downstream cluster is up but could not be confirmed. */
  static final String LAGGING = "(lagging)";

  private final Vertx vertx;
  private final Context loop;
  private final FederationSettings settings;
  private final PeerDirectory peers;
  private final Duration roundTimeout;

  /** Peers that some round is waiting for, once for each round. */
  private final Queue<PeerTracker> pending = new ConcurrentLinkedQueue<>();

  // Confined to the loop.
  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private boolean running;

  public DigestBarrier(
      Vertx vertx,
      Context loop,
      FederationSettings settings,
      PeerDirectory peers,
      Duration roundTimeout) {
    this.roundTimeout = roundTimeout;
    this.vertx = vertx;
    this.loop = loop;
    this.settings = settings;
    this.peers = peers;
  }

  /** Passes the barrier for a client's read. Never fails, and completes before the deadline. */
  public Future<Void> await(long deadlineNanos) {
    var passed = new CompletableFuture<Void>();
    loop.runOnContext(v -> {
      waiting.add(passed);
      nextRound();
    });
    return new WaitBudget(vertx, settings.patience(), deadlineNanos)
        .await(
            Future.fromCompletionStage(passed, vertx.getOrCreateContext()),
            "digests were not confirmed")
        .recover(timeoutId -> {
          pending.forEach(PeerTracker::markDigestStale);
          return Future.succeededFuture();
        });
  }

  private void nextRound() {
    if (running || waiting.isEmpty()) {
      return;
    }
    running = true;
    List<CompletableFuture<Void>> callers = List.copyOf(waiting);
    waiting.clear();
    Ticket ticket = Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops());
    Future.succeededFuture()
        .compose(now -> round(peers.trackers(), ticket, roundTimeout))
        .onComplete(done -> {
          running = false;
          callers.forEach(caller -> caller.complete(null));
          nextRound();
        });
  }

  /** Serves another cluster's barrier: returns the confirmed versions of downstream clusters. */
  public Future<Map<String, Long>> relay(RelayedList request, List<PeerTracker> sources) {
    return round(
        sources,
        request.ticket().within(settings.hops()),
        settings.patience(request.patienceMillis()));
  }

  private Future<Map<String, Long>> round(
      List<PeerTracker> candidates, Ticket ticket, Duration timeout) {
    List<PeerTracker> trackers =
        candidates.stream().filter(tracker -> ticket.mayAsk(tracker.cluster())).toList();
    List<String> direct =
        trackers.stream()
            .filter(tracker -> !tracker.breaker().isOpen())
            .map(PeerTracker::cluster)
            .toList();
    if (trackers.isEmpty() || ticket.fanOutMax() < trackers.size()) {
      return Future.succeededFuture(Map.of());
    }
    var versions = new ConcurrentHashMap<String, Long>();
    var confirmedBy = new ConcurrentHashMap<String, Set<String>>();
    var calls = new ArrayList<Future<?>>();
    for (PeerTracker tracker : trackers) {
      // A stale digest rules nothing out, so it needs no confirmation, unless that refreshes it.
      if (tracker.isQuiet()
          || (tracker.view().digest() != null
              && System.nanoTime() - tracker.view().confirmedNanos() <= PeerView.CONFIRMED_NANOS)) {
        var targets = new HashSet<>(direct.isEmpty() ? List.of(tracker.cluster()) : direct);
        targets.removeAll(secondRoutes(tracker));
        targets.add(tracker.cluster());
        Ticket passed = ticket.passedOn(settings.cluster(), targets);
        pending.add(tracker);
        calls.add(
            confirm(tracker, passed, timeout)
                .transform(confirmed -> {
                  if (confirmed.succeeded()) {
                    confirmedBy.put(tracker.cluster(), confirmed.result().keySet());
                    if (confirmed.result().containsKey(LAGGING)) {
                      tracker.markDigestStale();
                    }
                    confirmed
                        .result()
                        .forEach((cluster, version) -> versions.merge(cluster, version, Math::min));
                  } else {
                    tracker.markDigestStale();
                  }
                  pending.remove(tracker);
                  return Future.succeededFuture();
                }));
      }
    }
    var anywhere = new HashSet<>(direct);
    anywhere.addAll(ticket.asked());
    anywhere.addAll(ticket.path());
    return Future.all(calls)
        .map(all -> {
          // One route to a cluster is enough, unless each has its own networks.
          anywhere.addAll(versions.keySet());
          for (PeerTracker tracker : trackers) {
            Set<String> unconfirmed = secondRoutes(tracker);
            unconfirmed.removeIf(cluster -> !ticket.mayAsk(cluster));
            unconfirmed.removeAll(confirmedBy.getOrDefault(tracker.cluster(), Set.of()));
            var covered = new HashSet<>(anywhere);
            covered.removeAll(unconfirmed);
            // Neither the hop limit nor a slow hub shows that the clusters behind it are down.
            PeerView view = tracker.view().without(covered);
            if (view.behind().stream().anyMatch(other -> other.hops() >= ticket.hopsLeft())) {
              tracker.markDigestStale();
            } else if (view.of(tracker.cluster()).isCurrent(System.nanoTime())) {
              tracker.markDigestsStale(cluster -> !covered.contains(cluster));
            }
            if (!tracker.isDown()
                && view.digest() != null
                && !tracker.view().of(tracker.cluster()).isCurrent(System.nanoTime())) {
              versions.put(LAGGING, 0L);
            }
          }
          return versions;
        });
  }

  /** The partners of this cluster that are also behind a peer; a new, mutable set. */
  private static Set<String> secondRoutes(PeerTracker peer) {
    var clusters = new HashSet<String>();
    peer.view().behind().forEach(one -> clusters.add(one.view().peer()));
    if (!clusters.isEmpty()) {
      clusters.retainAll(peer.names().partners().keySet());
    }
    return clusters;
  }

  private Future<Map<String, Long>> confirm(PeerTracker tracker, Ticket ticket, Duration timeout) {
    PeerClient client = peers.clients().get(tracker.cluster());
    if (client == null) {
      return Future.failedFuture("no longer a peer");
    }
    var request = FederationCodec.write(new RelayedList(ticket, Selection.ALL, timeout.toMillis()));
    long sentNanos = System.nanoTime();
    return ListCall.unary(vertx, client, FederationServiceGrpcClient.Confirm, request, timeout)
        .andThen(response -> {
          if (response.succeeded()) {
            tracker.onConfirmed(response.result().containsVersions(LAGGING));
          } else if (PeerClient.failure(response.cause()).state() != PeerOutcome.State.REFUSED) {
            tracker.onUnconfirmed(sentNanos);
          }
        })
        .map(ConfirmedVersions::getVersionsMap)
        .compose(versions -> {
          if (!versions.containsKey(tracker.cluster())) {
            return Future.failedFuture("not confirmed");
          }
          Promise<Map<String, Long>> reached = Promise.promise();
          awaitDigest(tracker, versions, System.nanoTime() + timeout.toNanos(), reached);
          return reached.future();
        });
  }

  private void awaitDigest(
      PeerTracker tracker,
      Map<String, Long> versions,
      long untilNanos,
      Promise<Map<String, Long>> reached) {
    if (!tracker.isStreaming()) {
      reached.fail("the digest stream is closed");
    } else if (tracker.view().hasReached(versions)
        && Collections.disjoint(tracker.quiet(), versions.keySet())) {
      reached.complete(versions);
    } else if (System.nanoTime() - untilNanos > 0) {
      reached.fail("the digest is stale");
    } else {
      vertx.setTimer(POLL_MS, later -> awaitDigest(tracker, versions, untilNanos, reached));
    }
  }
}
