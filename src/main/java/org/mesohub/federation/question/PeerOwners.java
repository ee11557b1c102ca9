package org.mesohub.federation.question;

import io.vertx.core.Future;
import java.io.Reader;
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
import org.mesohub.api.NodeApi;
import org.mesohub.api.Reach;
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
import org.mesohub.observation.station.Edit;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Owners.Owner;
import org.mesohub.query.question.Plan;
import org.mesohub.storage.scan.Selection;

/**
 * Assigns networks to the peers that answer a question. If one cluster alone has the rows and
 * records of a network, its result is the whole result. The flags and adjustments of the asking
 * cluster travel with the question. Thread-safe.
 *
 * @param current supplies the links to the current peers
 * @param relayed the routing header of a peer's question; null for a client's
 * @param relayedRules the rules that came with a peer's question
 */
public record PeerOwners(
    Supplier<? extends Links> current, @Nullable Ticket relayed, List<Edit> relayedRules)
    implements Owners {
  private static final long CLOCK_OFFSET_MICROS_MAX = 60_000_000;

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
  public Future<Plan> plan(Selection rows, Reader reader) {
    Links links = current.get();
    ListFanOut lister = links.lister();
    FederationSettings settings = lister.settings();
    Reach reach = reader.reach();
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
      return Future.succeededFuture(Plan.ROWS);
    }
    if (links.hasWarnings(rows, reach)) {
      throw Owners.declined("its result needs a warning");
    }
    long commit = lister.planner().commits().now().commit();
    return lister
        .queried(
            links.local(), rows, relayed == null ? reach.scope() : Scope.ALL, candidates, ticket)
        .compose(queried -> {
          if (queried.isEmpty() && relayed == null) {
            return Future.succeededFuture(Plan.ROWS);
          }
          queried.forEach(peer -> requireKnown(peer, ticket.routes(), commit));
          var holders = Holders.of(candidates, ticket.routes(), reader.readable());
          return localPart(links, rows, candidates, holders)
              .compose(here ->
                  lister
                      .workers()
                      .executeBlocking(
                          () -> assign(links, rows, reader, ticket, queried, holders, here),
                          false));
        });
  }

  private static Future<LocalPart> localPart(
      Links links, Selection rows, List<PeerTracker> peers, Holders holders) {
    NodeApi local = links.local();
    // A list of stations may describe a joint network that has no rows here.
    Selection keys =
        rows.stations().isEmpty()
            ? Selection.ALL.withNetworks(holders.joint())
            : Selection.ALL.withStations(rows.stations());
    Future<List<NodeApi.StationInfo>> listed =
        keys.equals(Selection.ALL) ? Future.succeededFuture(List.of()) : local.stations(keys);
    return listed.compose(stations ->
        local
            .networks()
            .map(stored ->
                new LocalPart(
                    stored,
                    links.lister().planner().commits().now(),
                    rows.stations(),
                    stations,
                    peers)));
  }

  /** Otherwise the read of rows has to report or to bypass the peer. */
  private static void requireKnown(PeerTracker peer, Routes routes, long commit) {
    // The networks of a cluster that a hub cannot reach may be missing from its digests.
    if (peer.isLegacy()
        || !peer.isStreaming()
        || peer.holdings(routes).stream().anyMatch(one -> one.isDown() || one.networks() == null)) {
      throw Owners.declined(
          "the networks of cluster " + peer.cluster() + " or of one behind it are unknown");
    }
    if (peer.awaitsRename(commit)) {
      throw Owners.declined("the rules or the copy here have not followed the rename of a network");
    }
  }

  /**
   * @param queried the peers that may have selected rows
   */
  private Plan assign(
      Links links,
      Selection rows,
      Reader reader,
      Ticket ticket,
      List<PeerTracker> queried,
      Holders holders,
      LocalPart here) {
    ListFanOut lister = links.lister();
    Set<String> named = rows.namedNetworks();
    Predicate<String> selected = network -> named.isEmpty() || named.contains(network);
    Set<String> stored = here.stored().stream().filter(reader.shown()).collect(Collectors.toSet());
    if (relayed != null
        && stored.stream().anyMatch(selected.and(lister.policies().now()::isForeign))) {
      throw Owners.declined("this hub has a copy of another cluster's network");
    }
    var concerned = new HashSet<>(stored);
    // A hub's records of a partner's network count for its own readers only.
    here.recorded().stream()
        .filter(network -> relayed == null || holders.joint().contains(network))
        .forEach(concerned::add);
    concerned.addAll(here.withTraces(holders.joint(), relayed == null));
    concerned.addAll(lister.settings().claimed());
    List<Edit> rules =
        relayed == null ? here.rules(ticket.origin().equals(Ticket.ANONYMOUS)) : relayedRules;

    var parts = new LinkedHashMap<PeerTracker, Set<String>>();
    for (PeerTracker peer : queried) {
      Set<String> networks = holders.onlyAt(peer);
      networks.removeIf(
          network -> concerned.contains(network) || !mayAsk(reader, network, holders));
      if (networks.stream().anyMatch(selected) && canAnswer(peer, rulesOf(networks, rules))) {
        parts.put(peer, networks);
      }
    }
    if (parts.size() > ticket.fanOutMax()) {
      throw Owners.declined("the hop limit is reached");
    }
    Set<String> own = stored.stream().filter(here::mayHaveSelected).collect(Collectors.toSet());
    // The other peers have no selected rows of the networks that they alone hold.
    Set<String> fetched =
        holders.networks().stream()
            .filter(selected)
            .filter(network ->
                own.contains(network)
                    || queried.stream().anyMatch(peer -> holders.has(peer, network)))
            .filter(network -> parts.values().stream().noneMatch(part -> part.contains(network)))
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> local =
        own.stream()
            .filter(selected.and(network -> !fetched.contains(network)))
            .collect(Collectors.toCollection(TreeSet::new));
    return new Plan(owners(links, parts, rules, ticket, reader.reach()), local, fetched);
  }

  /** A request cannot name the stations of a network that has a slash in its name. */
  private static boolean mayAsk(Reader reader, String network, Holders holders) {
    return !network.contains("/")
        && (holders.joint().contains(network) ? reader.ofPeer() : reader.ofPartner()).test(network);
  }

  /** An owner judges the present by its own clock. */
  private static boolean canAnswer(PeerTracker peer, List<Edit> rules) {
    return Math.abs(peer.identityLog().clockAheadMicros()) <= CLOCK_OFFSET_MICROS_MAX
        && rules.size() <= GuestRules.RULES_MAX;
  }

  private static List<Edit> rulesOf(Set<String> networks, List<Edit> rules) {
    return rules.stream().filter(rule -> networks.contains(rule.station().network())).toList();
  }

  private static List<Owner> owners(
      Links links,
      Map<PeerTracker, Set<String>> parts,
      List<Edit> rules,
      Ticket ticket,
      Reach reach) {
    if (parts.isEmpty()) {
      return List.of();
    }
    ListFanOut lister = links.lister();
    Ticket passed =
        ticket.passedOn(
            lister.settings().cluster(),
            parts.keySet().stream().map(PeerTracker::cluster).toList());
    var owners = new ArrayList<Owner>();
    parts.forEach((peer, networks) ->
        owners.add(
            new OwnerCall(
                lister.vertx(),
                lister.workers(),
                peer,
                Objects.requireNonNull(links.clients().get(peer.cluster())),
                networks,
                rulesOf(networks, rules),
                passed,
                reach.deadlineNanos())));
    return owners;
  }
}
