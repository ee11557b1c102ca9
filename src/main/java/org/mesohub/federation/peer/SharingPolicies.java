package org.mesohub.federation.peer;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.FederationApi.PassedPolicies;
import org.mesohub.api.OwnerRenames;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PeerTable;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Determines which networks other clusters may read, as peers are added and removed: what the
 * shares, this cluster's configuration and the clusters that replicated rows to it allow.
 * Thread-safe.
 */
public final class SharingPolicies implements PassedPolicies {

  /** A reader that marks a replicated policy as derived from a share; not a valid cluster name. */
  private static final String BY_SHARE = "(share)";

  private final FederationSettings settings;
  private final Supplier<List<PeerTracker>> trackers;
  private final LocalCommits commits;
  private volatile Decoded cached = new Decoded(new TreeMap<>(), Map.of());
  private volatile Snapshot snapshot =
      new Snapshot(List.of(), AccessRules.of(Sharing.OPEN), OwnerRenames.NONE, UUID.randomUUID());

  /** Removed owners stay, because caches and alerts may still name their networks. */
  private final Set<String> owners = ConcurrentHashMap.newKeySet();

  private record Snapshot(List<Object> inputs, AccessRules shares, OwnerRenames renames, UUID id) {}

  /**
   * A snapshot of the registers, with the policies of the replication sources.
   *
   * @param closed the decoded policies, by register name
   */
  private record Decoded(SortedMap<String, Registers.Value> from, Map<String, Sharing> closed) {}

  public SharingPolicies(
      FederationSettings settings, Supplier<List<PeerTracker>> trackers, LocalCommits commits) {
    this.settings = settings;
    this.trackers = trackers;
    this.commits = commits;
  }

  /** Who may read what now; the same instance while nothing changes. */
  public AccessRules now() {
    return current().shares;
  }

  /** Changes with {@link #now}, with every setting and at a restart, and never recurs. */
  public UUID version() {
    return current().id;
  }

  /** The renames that connected peers announce; what the others last said may be outdated. */
  public OwnerRenames confirmedRenames() {
    if (renames().equals(OwnerRenames.NONE)) {
      return OwnerRenames.NONE;
    }
    List<PeerTracker> peers = trackers.get();
    return renames(
        peers,
        name -> peers.stream().anyMatch(peer -> peer.cluster().equals(name) && peer.isStreaming()));
  }

  private OwnerRenames renames(List<PeerTracker> peers, Predicate<String> live) {
    List<AnnouncedNetwork> announced =
        peers.stream().flatMap(peer -> peer.announced().stream()).toList();
    OwnerRenames all = OwnerRenames.of(announced, live, settings.names().get().followed());
    if (all.current().isEmpty()) {
      return all;
    }
    // An archived copy is this cluster's own, whatever names its former owner claims.
    var current = new TreeMap<>(all.current());
    ArchivedCopy.in(commits.now().registers()).forEach(copy -> current.remove(copy.name()));
    return new OwnerRenames(current, all.reused());
  }

  /** The renames that the peers last announced. */
  public OwnerRenames renames() {
    return current().renames;
  }

  private Snapshot current() {
    List<PeerTracker> peers = trackers.get();
    var inputs =
        new ArrayList<Object>(
            List.of(
                commits.now().registers().epoch(),
                settings.partners().get(),
                settings.closed(),
                peers));
    peers.forEach(peer -> inputs.add(isUnknown(peer) ? peer : peer.announced()));

    Snapshot last = snapshot;
    if (!last.inputs.equals(inputs)) {
      OwnerRenames renames = renames(peers, peer -> true);
      last = new Snapshot(inputs, derive(peers, renames), renames, UUID.randomUUID());
      snapshot = last;
    }
    return last;
  }

  /** Shares and policies follow an owner's rename at once, before the log has recorded it. */
  private AccessRules derive(List<PeerTracker> peers, OwnerRenames renames) {
    var partners = new HashMap<String, Map<String, Set<Grant>>>();
    settings
        .partners()
        .get()
        .forEach((name, partner) -> partners.put(name, renames.extend(partner.shares())));
    var received = new HashMap<String, Set<Grant>>();
    var ofOwners = new HashMap<String, Disclosure>();
    var unreached = new HashSet<String>();
    List<String> configured =
        settings.peers().stream()
            .filter(peer -> !peer.added())
            .map(FederationSettings.Peer::cluster)
            .toList();
    Set<String> removed =
        PeerTable.of(configured, commits.now().registers()).names(PeerTable.Entry::isFormerPartner);
    owners.addAll(partners.keySet());
    for (PeerTracker peer : peers) {
      boolean partner = partners.containsKey(peer.cluster());
      if (partner && isUnknown(peer)) {
        unreached.add(peer.cluster());
      }
      for (AnnouncedNetwork one : peer.announced()) {
        String owner = QualifiedName.owner(one.network());
        if (!owner.isEmpty() && (partner || !one.grants().contains(Grant.JOINT))) {
          owners.add(owner);
          received.merge(one.network(), one.grants(), SharingPolicies::wider);
          Disclosure announced = one.disclosure();
          if (announced != null
              && (owner.equals(peer.cluster()) || !ofOwners.containsKey(one.network()))) {
            ofOwners.put(one.network(), announced);
          }
        }
      }
    }
    Set<String> copied = copies().map(QualifiedName::owner).collect(Collectors.toSet());
    owners.addAll(copied);
    unreached.removeAll(copied);
    Sharing policy = effective(peers.stream().map(PeerTracker::cluster).toList(), "");
    return new AccessRules(
        new Sharing(renames.extend(policy.closed())),
        partners,
        removed,
        received,
        Set.copyOf(owners),
        unreached,
        settings.transit(),
        chosen(ofOwners));
  }

  /** This cluster's choices, together with those that the owners of other networks announce. */
  private Disclosures chosen(Map<String, Disclosure> ofOwners) {
    Disclosures own =
        StoredDisclosures.of(commits.now().registers(), settings.names().get().aliases());
    var all = new HashMap<>(own.byNetwork());
    ofOwners.forEach((network, ofOwner) -> all.put(network, own.of(network).passingOn(ofOwner)));
    return new Disclosures(all, own.otherwise());
  }

  /** The grants of the better of two routes. Their union could allow what neither does. */
  private static Set<Grant> wider(Set<Grant> one, Set<Grant> other) {
    return Stream.of(Grant.FORWARD, Grant.ANONYMOUS)
            .allMatch(grant -> other.contains(grant) || !one.contains(grant))
        ? other
        : one;
  }

  /** Whether nothing is known of what a peer lets this cluster pass on. */
  public static boolean isUnknown(PeerTracker peer) {
    return peer.view().digest() == null
        && peer.announced().isEmpty()
        && (peer.peer().joint() == null
            || peer.holdings().stream().anyMatch(one -> one.networks() == null));
  }

  /** The networks of current and former partners of which rows are stored here. */
  private Stream<String> copies() {
    return commits.now().registers().startingWith(Sharing.GIVEN).entrySet().stream()
        .flatMap(source ->
            text(source.getValue())
                .lines()
                .filter(network ->
                    source.getKey().equals(Sharing.GIVEN + QualifiedName.owner(network))));
  }

  /** The peers to which a request with this path is forwarded: those that may add to its result. */
  public List<PeerTracker> sources(List<String> path) {
    AccessRules shares = now();
    NetworkAccess access = shares.along(path);
    return trackers.get().stream()
        .filter(peer -> !path.contains(peer.cluster()) && isSource(peer, shares, access))
        .toList();
  }

  /**
   * Those of some networks (empty: all shared ones) that are withheld from a request only because
   * the owner of a copy has not announced its grants. They must not be left out silently.
   */
  public List<String> undecided(Ticket ticket, Set<String> networks) {
    AccessRules shares = now();
    List<String> unknown =
        trackers.get().stream()
            .filter(peer -> shares.isPartner(peer.cluster()) && isUnknown(peer))
            .map(PeerTracker::cluster)
            .filter(owner -> ticket.mayAsk(owner) && !shares.unreached().contains(owner))
            .toList();
    Set<String> only = shares.along(ticket.path()).only();
    return (only != null ? only : shares.transit() ? networks : Set.<String>of())
        .stream()
            .filter(network -> networks.isEmpty() || networks.contains(network))
            .filter(network -> unknown.contains(QualifiedName.owner(network)))
            .toList();
  }

  /**
   * Fails as FORBIDDEN if a partner's request names a network that it may read by a former name. It
   * has not heard of the rename yet, and would take the missing rows for none.
   */
  public void requireCurrentNames(Ticket ticket, Set<String> networks) {
    Map<String, String> own = settings.names().get().former();
    Map<String, String> passedOn = renames().current();
    for (String name : networks) {
      String current = own.getOrDefault(name, passedOn.get(name));
      if (current == null) {
        continue;
      }
      NetworkAccess access = now().along(ticket.path());
      // Any other peer may have its own network of that name.
      if ((access.only() != null || QualifiedName.isQualified(name))
          && access.allows(current)
          && !networks.contains(current)) {
        throw new ApiException(Reason.FORBIDDEN, renamedText(name, current));
      }
    }
  }

  /** Fails as UNAVAILABLE if an owner has renamed a network since a client's read resolved it. */
  public void requireFollowed(Set<String> networks) {
    Map<String, String> renamed = renames().current();
    for (String name : networks) {
      String current = renamed.containsKey(name) ? confirmedRenames().current().get(name) : null;
      if (current != null && !networks.contains(current)) {
        throw ApiException.unavailable(renamedText(name, current));
      }
    }
  }

  private static String renamedText(String name, String current) {
    return "network %s was renamed to %s: try again, or use the new name".formatted(name, current);
  }

  private static boolean isSource(PeerTracker peer, AccessRules shares, NetworkAccess access) {
    SortedSet<String> only = access.only();
    if (!shares.isPartner(peer.cluster())
        && shares.transit()
        && (only == null
            || isUnknown(peer)
            || peer.view().digests().stream()
                .anyMatch(one -> !access.among(one.networks()).isEmpty()))) {
      return only == null || !only.isEmpty();
    }
    if (isUnknown(peer)) {
      return only == null
          ? shares.transit()
          : only.stream()
              .filter(network -> !shares.received().containsKey(network))
              .map(QualifiedName::owner)
              // An owner that is not a partner may be behind any peer.
              .anyMatch(owner ->
                  owner.equals(peer.cluster()) || !(owner.isEmpty() || shares.isPartner(owner)));
    }
    return peer.announced().stream()
        .anyMatch(one ->
            one.grants().contains(Grant.FORWARD)
                && access.allows(one.network())
                && (shares.transit() || shares.isForeign(one.network())));
  }

  @Override
  public SortedSet<String> forbiddenTo(String peer) {
    return effective(List.of(peer), "").denied(List.of(peer));
  }

  /** As {@link #replicable}, for a cluster that need not be a peer. */
  public Choice pullable(String cluster, Choice choice) {
    Choice allowed = replicable(cluster, choice);
    SortedSet<String> denied = now().policy().denied(List.of(cluster));
    denied.addAll(allowed.closed());
    return allowed.without(denied);
  }

  /**
   * A text that changes with what peers share, which takes no commit; empty if there is nothing.
   */
  public String receivedVersion() {
    long hash = 0;
    for (PeerTracker peer : trackers.get()) {
      for (Digest digest : peer.view().digests()) {
        hash = hash * 1_000_003 + List.copyOf(digest.networks()).hashCode();
      }
      for (AnnouncedNetwork one : peer.announced()) {
        int grants = one.grants().stream().mapToInt(grant -> grant.name().hashCode()).sum();
        hash =
            hash * 1_000_003
                + Objects.hash(one.network(), grants, one.description(), one.disclosure());
      }
    }
    return hash == 0 ? "" : " " + Long.toHexString(hash);
  }

  /** Narrows a replication filter to what a peer may store. Only an owner gives copies. */
  public Choice replicable(String peer, Choice choice) {
    AccessRules shares = now();
    if (!shares.isPartner(peer)) {
      SortedSet<String> denied = forbiddenTo(peer);
      copies().forEach(denied::add);
      // These are declared before their first rows arrive.
      settings.partners().get().values().forEach(partner -> denied.addAll(partner.copies()));
      return choice.without(denied);
    }
    SortedSet<String> networks = shares.granted(peer, Grant.COPY);
    networks.removeIf(network -> !choice.has(network));
    var none = new TreeSet<>(Set.of(NetworkAccess.NO_NETWORK));
    return new Choice(
        networks.isEmpty() ? none : networks, none, choice.firstDay(), choice.lastDay());
  }

  /**
   * The policy to send to a peer, which may still be connecting. It omits that peer's own
   * restrictions, or two clusters that replicate a network to each other could never lift one.
   */
  @Override
  public Sharing toldTo(String peer) {
    Sharing policy =
        effective(
            Stream.concat(Stream.of(peer), trackers.get().stream().map(PeerTracker::cluster))
                .toList(),
            peer);
    // A receiver that stores the rows under their bare name does not apply announced grants to
    // them.
    var limits = new HashMap<String, Set<String>>();
    now()
        .partners()
        .getOrDefault(peer, Map.of())
        .forEach((network, grants) -> {
          boolean anonymous = grants.contains(Grant.ANONYMOUS);
          if (!grants.contains(Grant.FORWARD)
              || !(anonymous || policy.closed().containsKey(network))) {
            var readers = new TreeSet<>(List.of(BY_SHARE, peer, settings.cluster()));
            if (anonymous) {
              readers.add(Ticket.ANONYMOUS);
            }
            limits.put(network, readers);
          }
        });
    return policy.and(new Sharing(limits));
  }

  /**
   * @param ignoredSource the replication source whose policy is left out; empty for none
   */
  private Sharing effective(Collection<String> peers, String ignoredSource) {
    Sharing allowed = settings.closed().isEmpty() ? Sharing.OPEN : settings.sharing(peers);
    for (var source : sourcePolicies().entrySet()) {
      if (!source.getKey().equals(Sharing.CLOSED + ignoredSource)) {
        allowed = allowed.and(source.getValue());
      }
    }
    return allowed;
  }

  private Map<String, Sharing> sourcePolicies() {
    SortedMap<String, Registers.Value> from =
        commits.now().registers().startingWith(Sharing.CLOSED);
    Decoded stored = cached;
    if (!stored.from.equals(from)) {
      var closed = new HashMap<String, Sharing>();
      from.forEach((register, value) -> closed.put(register, Sharing.of(text(value))));
      stored = new Decoded(new TreeMap<>(from), Map.copyOf(closed));
      cached = stored;
    }
    return stored.closed;
  }

  private static String text(Registers.@Nullable Value value) {
    return value == null ? "" : value.bytes().toString(StandardCharsets.UTF_8);
  }

  /** Records a source's policy for replicated rows, before they are stored. Blocks. */
  public void keep(String from, ObservationBatch rows, Sharing allowed) {
    var networks = new TreeSet<String>();
    rows.stations().stream().map(StationKey::network).forEach(networks::add);
    recordReplicated(from, networks, allowed);
  }

  /** Records that a cluster replicates some networks, and their policies; blocks. */
  public void recordReplicated(String from, Collection<String> networks, Sharing allowed) {
    updateRegister(
        Sharing.GIVEN + from,
        stored -> {
          var all = new TreeSet<>(networks);
          stored.lines().forEach(all::add);
          return String.join("\n", all);
        });
    keep(from, networks, allowed);
  }

  private void keep(String from, Collection<String> networks, Sharing sent) {
    // For a partner's own networks, its announcement is more exact and more recent.
    var closed = new HashMap<String, Collection<String>>(sent.closed());
    closed
        .entrySet()
        .removeIf(one ->
            one.getValue().contains(BY_SHARE) && QualifiedName.owner(one.getKey()).equals(from));
    var allowed = new Sharing(closed);
    updateRegister(
        Sharing.CLOSED + from, stored -> Sharing.of(stored).with(networks, allowed).toText());
  }

  @Override
  public SortedSet<String> keep(
      String from, Collection<String> networks, Sharing allowed, @Nullable String caller) {
    if (caller != null && !caller.equals(from)) {
      throw new ApiException(
          Reason.FORBIDDEN,
          caller + " cannot set the access policy of rows replicated from " + from);
    }
    SortedSet<String> replicated = replicatedNetworks(from);
    var stored = new TreeSet<>(networks);
    stored.retainAll(replicated);
    Partner partner = settings.partners().get().get(from);
    if (partner != null) { // it has no say in own networks, even if it once pushed rows of them
      stored.removeIf(network ->
          !QualifiedName.owner(network).equals(from)
              && !partner.granted(Grant.JOINT).contains(network));
    }
    keep(from, stored, allowed);
    return replicated;
  }

  public SortedSet<String> replicatedNetworks(String from) {
    Registers registers = commits.now().registers();
    var replicated =
        new TreeSet<>(Sharing.of(text(registers.get(Sharing.CLOSED + from))).closed().keySet());
    text(registers.get(Sharing.GIVEN + from)).lines().forEach(replicated::add);
    return replicated;
  }

  /** Updates a register, which costs a log entry only if its value changes. */
  private void updateRegister(String register, UnaryOperator<String> change) {
    boolean written =
        Optimistic.retry(() -> {
          Registers before = commits.now().registers();
          String stored = text(before.get(register));
          String next = change.apply(stored);
          return next.equals(stored)
              || commits.set(before.change(register, ByteString.copyFromUtf8(next)));
        });
    if (!written) {
      throw ApiException.unavailable("the access policy of these rows could not be recorded");
    }
  }

  /**
   * Whether a pull cursor was advanced under the policies that apply to its cluster now. If not, it
   * may have passed rows or values that were withheld then. Blocks.
   */
  public boolean isCursorValid(
      String puller, PassCursor cursor, Choice allowed, Disclosures disclosed) {
    SortedSet<String> denied = allowed.closed();
    Choice policy = now().isPartner(puller) ? allowed : Choice.ALL.without(denied);
    String register = "pull-policy/" + puller;
    String current = denied.isEmpty() ? "" : PassCursor.ChoiceId.of(policy, disclosed).toString();
    if (!commits.leads()) {
      return true;
    }
    if (!cursor.isBegun()) {
      updateRegister(register, before -> current);
    }
    return current.equals(text(commits.now().registers().get(register)));
  }

  /** The networks that deletions name: a peer needs those even where no row is left. */
  public Stream<String> networksOfDeletions() {
    return commits.now().tombstones().stream()
        .flatMap(tombstone ->
            Stream.concat(
                tombstone.networks().stream(),
                tombstone.stations().stream().map(StationSelector::network)));
  }

  /**
   * What the caller with this name may read.
   *
   * @param client whether the caller claims not to be a cluster; ignored if a peer has its name
   */
  public NetworkAccess accessOf(String name, boolean client) {
    AccessRules shares = now();
    return client
            && !shares.isPartner(name)
            && trackers.get().stream().noneMatch(tracker -> tracker.cluster().equals(name))
        ? NetworkAccess.ALL
        : shares.to(name);
  }

  /**
   * One sentence for each pending invitation and each network that only one side holds as joint.
   */
  public List<String> remarks(long nowMicros) {
    var remarks = new ArrayList<String>();
    Partner.KIND
        .in(commits.now().registers())
        .forEach((name, partner) -> {
          if (partner.hasInvitation()) {
            long expires = partner.getInvitation().getExpiresUs();
            remarks.add(
                "the invitation of %1$s %2$s %3$s; mesohub peer remove %1$s cancels it"
                    .formatted(
                        name,
                        expires > nowMicros ? "is pending until" : "expired at",
                        Instant.ofEpochSecond(expires / 1_000_000)));
          }
        });
    for (PeerTracker peer : trackers.get()) {
      Set<String> joint = peer.peer().joint();
      if (peer.announced().isEmpty()) {
        continue;
      }
      var onlyHere = new TreeSet<String>(joint == null ? Set.of() : joint);
      var onlyThere = new TreeSet<String>();
      for (AnnouncedNetwork one : peer.announced()) {
        if (!one.grants().contains(Grant.JOINT)) {
          if (!now().isForeign(one.network())) {
            onlyHere.add(one.network());
          }
        } else if (joint != null && !onlyHere.remove(one.network())) {
          onlyThere.add(QualifiedName.bare(one.network()));
        }
      }
      oneSided(onlyHere, settings.cluster(), peer.cluster()).ifPresent(remarks::add);
      oneSided(onlyThere, peer.cluster(), settings.cluster()).ifPresent(remarks::add);
    }
    return remarks;
  }

  private static Optional<String> oneSided(Set<String> networks, String merging, String other) {
    return networks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s holds %s jointly with %s, which has not declared that: use peer share --joint on both sides, or peer separate on both"
                .formatted(merging, String.join(", ", networks), other));
  }
}
