package org.mesohub.federation.digest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.PeerView;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.sync.DeletionExchange.Puller;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * What this cluster advertises to a subscriber besides its digest: the networks that it may read,
 * the peers that it forwards queries to, and the clusters behind them.
 */
public final class TransitRoutes implements DigestPublisher.Downstream {
  private final FederationSettings settings;
  private final Supplier<List<PeerTracker>> trackers;

  private final SharingPolicies policies;
  private final Supplier<List<Puller>> pullers;
  private final Consumer<List<PeerTracker>> keepFresh;
  private final DigestUnion unions = new DigestUnion();
  private final RuledTimes ruledTimes = new RuledTimes();
  private volatile Supplier<Map<String, NetworkDescription>> descriptions = Map::of;

  /**
   * @param pullers supplies the clusters that pull from this one
   * @param keepFresh keeps the digest streams of some peers from being quiet
   */
  public TransitRoutes(
      FederationSettings settings,
      Supplier<List<PeerTracker>> trackers,
      SharingPolicies policies,
      Supplier<List<Puller>> pullers,
      Consumer<List<PeerTracker>> keepFresh) {
    this.policies = policies;
    this.pullers = pullers;
    this.keepFresh = keepFresh;
    this.settings = settings;
    this.trackers = trackers;
  }

  /** Sets the source of the descriptions of own networks. */
  public void describe(Supplier<Map<String, NetworkDescription>> own) {
    descriptions = own;
  }

  @Override
  public boolean mirrorsAll(String subscriber) {
    return pullers.get().stream()
        .anyMatch(one -> one.cluster().equals(subscriber) && one.choice().networks().isEmpty());
  }

  @Override
  public boolean pulls(String subscriber) {
    return pullers.get().stream().anyMatch(one -> one.cluster().equals(subscriber));
  }

  @Override
  public Set<String> quiet() {
    return trackers.get().stream()
        .flatMap(tracker -> tracker.quiet().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public void keepFresh(String subscriber) {
    keepFresh.accept(policies.sources(List.of(subscriber)));
  }

  /** The networks that a subscriber would be offered in a state. */
  public List<AnnouncedNetwork> offered(String subscriber, CatalogueState state) {
    var held = new HashSet<String>();
    state.days().values().forEach(day -> held.addAll(day.present()));
    return offered(subscriber, state, held, at(subscriber, System.nanoTime()));
  }

  /** Removes from some clusters those of which a partner must not learn. */
  public void retainKnown(String subscriber, Set<String> clusters) {
    if (policies.now().isPartner(subscriber)) {
      List<String> known =
          at(subscriber, System.nanoTime()).stream().map(Reachable::cluster).toList();
      clusters.removeIf(name -> !known.contains(name) && !name.equals(DigestBarrier.LAGGING));
    }
  }

  @Override
  public List<AnnouncedNetwork> offered(
      String subscriber, CatalogueState state, Set<String> held, List<Reachable> routes) {
    AccessRules shares = policies.now();
    var own = new HashSet<>(held);
    own.addAll(shares.granted(subscriber));
    var networks = new HashSet<>(own);
    routes.stream()
        .flatMap(route -> Stream.ofNullable(route.digest()))
        .forEach(digest -> networks.addAll(digest.networks()));
    var passedOn = new HashMap<String, AnnouncedNetwork>();
    var ruled = new HashMap<>(ruledTimes.of(state));
    ruled.keySet().retainAll(own);
    for (PeerTracker source : policies.sources(List.of(subscriber))) {
      for (AnnouncedNetwork one : source.announced()) {
        if (one.grants().contains(Grant.FORWARD)) {
          passedOn.putIfAbsent(one.network(), one);
          Optional.ofNullable(one.ruled())
              .ifPresent(times -> ruled.merge(one.network(), times, RuledTimes::hull));
          // Otherwise only the digests count: an announcement could circulate among hubs for ever.
          if (shares.isForeign(one.network()) || source.view().digest() == null) {
            networks.add(one.network());
          }
        }
      }
    }
    Set<String> reached = routes.stream().map(Reachable::cluster).collect(Collectors.toSet());
    networks.removeIf(
        name -> shares.isForeign(name) && !reached.contains(QualifiedName.owner(name)));
    Map<String, NetworkDescription> described = descriptions.get();
    var offered = new ArrayList<AnnouncedNetwork>();
    shares
        .grants(subscriber, networks)
        .forEach((network, grants) -> {
          AnnouncedNetwork source = passedOn.get(network);
          NetworkDescription description =
              source == null ? NetworkDescription.NONE : source.description();
          if (shares.isForeign(network) || !own.contains(network)) {
            grants.remove(Grant.COPY);
            if (source == null || !source.grants().contains(Grant.ANONYMOUS)) {
              grants.remove(Grant.ANONYMOUS);
            }
          } else {
            description = described.getOrDefault(network, description);
          }
          List<String> former =
              source != null && shares.isForeign(network)
                  ? source.former()
                  : settings.names().get().formerNamesOf(network);
          Disclosure disclosure =
              shares.isPartner(subscriber)
                  ? shares.chosen().of(network)
                  : source == null ? null : source.disclosure();
          // The owner of a network gets every query of it.
          boolean isJoint =
              !shares.isForeign(network)
                  && (!shares.isPartner(subscriber) || grants.contains(Grant.JOINT));
          offered.add(
              new AnnouncedNetwork(
                  network,
                  settings.cluster(),
                  grants,
                  description,
                  former,
                  disclosure,
                  isJoint ? ruled.get(network) : null));
        });
    return offered;
  }

  @Override
  public @Nullable Copied copied(String subscriber) {
    return trackers.get().stream()
        .filter(tracker -> tracker.cluster().equals(subscriber))
        .findFirst()
        .map(PeerTracker::pushProgress)
        .map(pushed ->
            new Copied(
                pushed.commit(),
                policies.replicable(subscriber, pushed.choice()),
                pushed.taker(),
                pushed.gaps()))
        .orElse(null);
  }

  @Override
  public long state() {
    return settings.transit() || !settings.partners().get().isEmpty()
        ? trackers.get().stream().mapToLong(TransitRoutes::state).sum()
        : 0;
  }

  private static long state(PeerTracker tracker) {
    return tracker.view().digests().stream().mapToLong(Digest::completeToMicros).sum()
        + Objects.hash(tracker.cluster(), tracker.isDown(), tracker.quiet(), tracker.announced());
  }

  /** The routes to advertise; empty unless this cluster is a hub. */
  @Override
  public List<Reachable> at(String subscriber, long nowNanos) {
    Map<String, Reachable> reachable = new LinkedHashMap<>();
    List<PeerTracker> sources = policies.sources(List.of(subscriber));
    NetworkAccess access = policies.now().to(subscriber);
    for (PeerTracker tracker : sources) {
      Reachable route =
          route(tracker.view(), tracker.transitDigest(), tracker.about(), 1, nowNanos);
      add(route, subscriber, reachable);
    }
    for (PeerTracker tracker : sources) {
      Map<String, About> identities = tracker.identityLog().downstream();
      for (PeerView.Behind downstream : tracker.view().behind()) {
        PeerView view = downstream.view();
        String cluster = view.peer();
        if (!concerns(view, access)) {
          continue;
        }
        About about = identities.get(cluster);
        Reachable route = route(view, view.digest(), about, 1 + downstream.hops(), nowNanos);
        Reachable both = combined(reachable.get(cluster), route, access);
        if (both != null) {
          reachable.put(cluster, both);
        } else if (sources.stream().noneMatch(peer -> peer.cluster().equals(cluster))) {
          add(route, subscriber, reachable);
        }
      }
    }
    return List.copyOf(reachable.values());
  }

  /**
   * One route in place of two by which an owner shares different networks; null if either would do.
   */
  private @Nullable Reachable combined(
      @Nullable Reachable known, Reachable route, NetworkAccess access) {
    if (known == null) {
      return null;
    }
    Digest one = known.digest();
    Digest other = route.digest();
    if (one == null || other == null || foreign(one, access).equals(foreign(other, access))) {
      return null;
    }
    return new Reachable(
        known.cluster(),
        Math.max(known.hops(), route.hops()),
        Math.min(known.version(), route.version()),
        Math.max(known.ageMillis(), route.ageMillis()),
        unions.of(one, other),
        known.about());
  }

  private List<String> foreign(Digest digest, NetworkAccess access) {
    return access.among(digest.networks()).stream().filter(policies.now()::isForeign).toList();
  }

  /** Whether a subscriber may learn of a cluster: a partner only if it could get rows from it. */
  private boolean concerns(PeerView cluster, NetworkAccess access) {
    SortedSet<String> only = access.only();
    Digest digest = cluster.digest();
    return only == null
        || access.among(only).stream()
            .anyMatch(network ->
                QualifiedName.owner(network).equals(cluster.peer())
                    || (digest == null ? settings.transit() : digest.networks().contains(network)));
  }

  /**
   * Adds a route of up to one hop beyond the limit, so that a result which lacks that cluster is
   * reported as incomplete. Of several routes to one cluster, the freshest wins.
   */
  private void add(Reachable route, String subscriber, Map<String, Reachable> routes) {
    if (route.hops() <= settings.hops()
        && !route.cluster().equals(subscriber)
        && !route.cluster().equals(settings.cluster())) {
      routes.merge(
          route.cluster(),
          route,
          (before, after) ->
              before.ageMillis() < 0
                      || (after.ageMillis() >= 0 && after.ageMillis() < before.ageMillis())
                  ? after
                  : before);
    }
  }

  private static Reachable route(
      PeerView view, @Nullable Digest digest, @Nullable About about, int hops, long nowNanos) {
    long age = digest == null ? -1 : (nowNanos - view.confirmedNanos()) / 1_000_000;
    return new Reachable(view.peer(), hops, view.version(), age, digest, about);
  }
}
