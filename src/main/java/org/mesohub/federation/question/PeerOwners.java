package org.mesohub.federation.question;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.listing.ListFanOut;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerRoutes;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.grpc.GuestRules;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.question.Owners;
import org.mesohub.storage.scan.Selection;

/**
 * Finds the peers that answer a question. A network with a qualified name has one owner and is read
 * by one link, so that owner's result is the whole result, unless this cluster has a copy or
 * records of the network. Its flags and adjustments travel with the question. Thread-safe.
 *
 * @param current supplies the links to the current peers
 * @param relayed the routing header of a peer's question; null for a client's
 * @param relayedRules the rules that came with a peer's question
 */
public record PeerOwners(
    Supplier<? extends Links> current, @Nullable Ticket relayed, List<Edit> relayedRules)
    implements Owners {
  private static final long CLOCK_OFFSET_MICROS_MAX = 60_000_000;

  /** The readable networks of a peer, and the rules that the asking cluster has for them. */
  private record Part(Set<String> networks, List<Edit> rules) {}

  /** What it uses of the federation. */
  public interface Links {

    ListFanOut lister();

    /** By cluster. */
    Map<String, PeerClient> clients();

    /** This cluster alone. */
    NodeApi local();

    /** Whether a read would carry a warning about a copy or positions. */
    boolean hasWarnings(Selection rows, Reach reach);
  }

  @Override
  public Owners passingOn(
      Ticket received,
      @Nullable String caller,
      Set<String> readable,
      List<Edit> rules,
      long deadlineNanos) {
    ListFanOut lister = current.get().lister();
    Ticket ticket = lister.guard().admit(received, caller);
    lister.guard().deduplicate(ticket, List.of(), deadlineNanos);
    NetworkAccess access = lister.policies().now().along(ticket.path());
    if (!readable.stream().allMatch(access::allows)
        || !lister.policies().undecided(ticket, readable).isEmpty()) {
      throw Owners.declined("it names a network that its path may not read");
    }
    return new PeerOwners(current, ticket, rules);
  }

  @Override
  public Future<List<Owner>> of(Selection rows, Predicate<String> readable, Reach reach) {
    Links links = current.get();
    ListFanOut lister = links.lister();
    FederationSettings settings = lister.settings();
    Ticket header =
        relayed == null
            ? Ticket.issue(
                RequestIds.random(), settings.cluster(), settings.hops(), reach.anonymous())
            : relayed;
    List<PeerTracker> sources =
        relayed == null ? lister.trackers() : lister.policies().sources(header.path());
    Ticket ticket = PeerRoutes.choose(header, sources, settings.cluster());
    List<PeerTracker> candidates =
        sources.stream().filter(peer -> peer.mayContribute(rows)).toList();
    if (candidates.isEmpty() && relayed == null) {
      return Future.succeededFuture(List.of());
    }
    if (links.hasWarnings(rows, reach)) {
      throw Owners.declined("its result needs a warning");
    }
    Set<String> named = rows.namedNetworks();
    Predicate<String> selected =
        readable.and(network -> named.isEmpty() || named.contains(network));
    NodeApi local = links.local();
    long commit = lister.planner().commits().now().commit();
    return lister
        .queried(local, rows, relayed == null ? reach.scope() : Scope.ALL, candidates, ticket)
        .compose(
            peers ->
                peers.isEmpty() && relayed == null
                    ? Future.succeededFuture(List.of())
                    : localPart(links, rows, candidates)
                        .compose(
                            here ->
                                lister
                                    .workers()
                                    .executeBlocking(
                                        () -> {
                                          requireSoleHolder(here.stored(), selected, candidates);
                                          Map<PeerTracker, Part> parts =
                                              networks(
                                                  lister, peers, ticket, readable, selected, here);
                                          requireFollowed(peers, commit);
                                          return parts;
                                        },
                                        false))
                        .map(networks -> owners(links, networks, ticket, reach)));
  }

  private Future<LocalPart> localPart(Links links, Selection rows, List<PeerTracker> peers) {
    NodeApi local = links.local();
    Future<List<NodeApi.StationInfo>> named =
        rows.stations().isEmpty()
            ? Future.succeededFuture(List.of())
            : local.stations(Selection.ALL.withStations(rows.stations()));
    return named.compose(
        stations ->
            local
                .networks()
                .map(
                    stored ->
                        new LocalPart(
                            stored,
                            links.lister().planner().commits().now().edits(),
                            rows.stations(),
                            stations,
                            peers)));
  }

  /**
   * This cluster answers alone for the networks that it stores. A peer that has only other days of
   * one may still have its records, or the earlier level of a rain gauge.
   */
  private static void requireSoleHolder(
      Set<String> stored, Predicate<String> selected, List<PeerTracker> peers) {
    for (PeerTracker peer : peers) {
      if (peer.remembered().networks().stream().anyMatch(selected.and(stored::contains))) {
        throw Owners.declined(
            "cluster " + peer.cluster() + " has rows of a network that is stored here");
      }
    }
  }

  private static void requireFollowed(List<PeerTracker> peers, long commit) {
    if (peers.stream().anyMatch(peer -> peer.awaitsRename(commit))) {
      throw Owners.declined("the rules or the copy here have not followed the rename of a network");
    }
  }

  /** The readable networks of each peer that has a selected one. */
  private Map<PeerTracker, Part> networks(
      ListFanOut lister,
      List<PeerTracker> peers,
      Ticket ticket,
      Predicate<String> readable,
      Predicate<String> selected,
      LocalPart here) {
    Routes routes = ticket.routes();
    var taken = new HashSet<>(here.stored());
    // The rules and records of a hub count for its own readers only.
    if (relayed == null) {
      taken.addAll(here.recorded());
    }
    List<Edit> rules =
        relayed == null ? here.rules(ticket.origin().equals(Ticket.ANONYMOUS)) : relayedRules;
    AccessRules shares = lister.policies().now();
    if (relayed != null && taken.stream().anyMatch(selected.and(shares::isForeign))) {
      throw Owners.declined("this hub has a copy of another cluster's network");
    }
    var networks = new LinkedHashMap<PeerTracker, Part>();
    for (PeerTracker peer : peers) {
      requireAvailable(peer, routes);
      LinkNames names = peer.names(routes);
      Set<String> offered = offered(peer, readable.and(network -> names.toRemote(network) != null));
      for (String network : offered) {
        if (selected.test(network) && !(isOwnedThere(peer, network) && taken.add(network))) {
          throw Owners.declined("several clusters have rows or records of " + network);
        }
      }
      if (offered.stream().anyMatch(selected)) {
        List<Edit> ofPeer =
            rules.stream().filter(rule -> offered.contains(rule.station().network())).toList();
        if (ofPeer.size() > GuestRules.RULES_MAX) {
          throw Owners.declined("too many rules would have to travel with it");
        }
        networks.put(peer, new Part(offered, ofPeer));
      }
    }
    return networks;
  }

  private static void requireAvailable(PeerTracker peer, Routes routes) {
    if (!peer.names().isPartner() || peer.isLegacy()) {
      throw Owners.declined("cluster " + peer.cluster() + " answers no questions");
    }

    // An owner judges the present by its own clock.
    if (Math.abs(peer.identityLog().clockAheadMicros()) > CLOCK_OFFSET_MICROS_MAX) {
      throw Owners.declined("the clock of cluster " + peer.cluster() + " differs");
    }
    // The networks of a cluster that a hub cannot reach may be missing from its announcement.
    if (!peer.isStreaming()
        || peer.holdings(routes).stream().anyMatch(one -> one.isDown() || one.networks() == null)) {
      throw Owners.declined("cluster " + peer.cluster() + " or one behind it is down");
    }
  }

  private static Set<String> offered(PeerTracker peer, Predicate<String> readable) {
    return peer.announced().stream()
        .map(AnnouncedNetwork::network)
        .filter(readable)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A request cannot name the stations of a network that has a slash in its name. */
  private static boolean isOwnedThere(PeerTracker peer, String network) {
    return QualifiedName.isQualified(network)
        && !Objects.requireNonNull(peer.peer().joint()).contains(network)
        && !network.contains("/");
  }

  private static List<Owner> owners(
      Links links, Map<PeerTracker, Part> networks, Ticket ticket, Reach reach) {
    if (networks.isEmpty()) {
      return List.of();
    }
    if (networks.size() > ticket.fanOutMax()) {
      throw Owners.declined("the hop limit is reached");
    }
    ListFanOut lister = links.lister();
    Ticket passed =
        ticket.passedOn(
            lister.settings().cluster(),
            networks.keySet().stream().map(PeerTracker::cluster).toList());
    var owners = new ArrayList<Owner>();
    networks.forEach(
        (peer, part) ->
            owners.add(
                new OwnerCall(
                    lister.vertx(),
                    lister.workers(),
                    peer,
                    Objects.requireNonNull(links.clients().get(peer.cluster())),
                    part.networks(),
                    part.rules(),
                    passed,
                    reach.deadlineNanos())));
    return owners;
  }
}
