package org.mesohub.forward.digest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.routing.About;
import org.mesohub.routing.Digest;
import org.mesohub.routing.PeerView;

/**
 * The routes that this cluster advertises as a hub: the peers that it forwards queries to, and the
 * clusters behind them.
 */
public final class TransitRoutes implements DigestPublisher.Downstream {
  private final FederationSettings settings;
  private final Supplier<List<PeerTracker>> trackers;

  public TransitRoutes(FederationSettings settings, Supplier<List<PeerTracker>> trackers) {
    this.settings = settings;
    this.trackers = trackers;
  }

  @Override
  public @Nullable Copied copied(String subscriber) {
    return trackers.get().stream()
        .filter(tracker -> tracker.cluster().equals(subscriber))
        .findFirst()
        .map(PeerTracker::pushProgress)
        .orElse(null);
  }

  @Override
  public long filters() {
    return settings.transit()
        ? trackers.get().stream()
            .flatMap(tracker -> tracker.view().digests().stream())
            .mapToLong(Digest::completeToMicros)
            .sum()
        : 0;
  }

  /** The routes to advertise; empty unless this cluster is a hub. */
  @Override
  public List<Reachable> at(String subscriber, long nowNanos) {
    Map<String, Reachable> reachable = new LinkedHashMap<>();
    if (settings.transit()) {
      for (PeerTracker tracker : trackers.get()) {
        add(
            tracker.view(),
            tracker.transitDigest(),
            tracker.about(),
            1,
            subscriber,
            nowNanos,
            reachable);
      }
      for (PeerTracker tracker : trackers.get()) {
        if (tracker.cluster().equals(subscriber)) {
          continue; // split horizon: a query never goes back to its caller
        }
        Map<String, About> identities = tracker.identityLog().downstream();
        for (PeerView.Behind downstream : tracker.view().behind()) {
          String cluster = downstream.view().peer();
          if (trackers.get().stream().anyMatch(peer -> peer.cluster().equals(cluster))) {
            continue;
          }
          About about = identities.get(cluster);
          add(
              downstream.view(),
              downstream.view().digest(),
              about,
              1 + downstream.hops(),
              subscriber,
              nowNanos,
              reachable);
        }
      }
    }
    return List.copyOf(reachable.values());
  }

  /** Adds a route within the hop limit. Of several to one cluster, the freshest wins. */
  private void add(
      PeerView view,
      @Nullable Digest digest,
      @Nullable About about,
      int hops,
      String subscriber,
      long nowNanos,
      Map<String, Reachable> routes) {
    if (hops < settings.hops()
        && !view.peer().equals(subscriber)
        && !view.peer().equals(settings.cluster())) {
      long age = digest == null ? -1 : (nowNanos - view.confirmedNanos()) / 1_000_000;
      var route = new Reachable(view.peer(), hops, view.version(), age, digest, about);
      routes.merge(
          view.peer(),
          route,
          (before, after) ->
              before.ageMillis() < 0
                      || (after.ageMillis() >= 0 && after.ageMillis() < before.ageMillis())
                  ? after
                  : before);
    }
  }
}
