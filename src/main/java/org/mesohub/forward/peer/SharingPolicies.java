package org.mesohub.forward.peer;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.FederationApi.PassedPolicies;
import org.mesohub.catalog.Registers;
import org.mesohub.concurrent.Optimistic;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.LocalCommits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.routing.Choice;
import org.mesohub.routing.PassCursor;
import org.mesohub.routing.Sharing;

/**
 * Determines which networks other clusters may read, as peers are added and removed: what both this
 * cluster's configuration and the clusters that replicated rows to it allow. Thread-safe.
 */
public final class SharingPolicies implements PassedPolicies {

  private final FederationSettings settings;
  private final Supplier<List<PeerTracker>> trackers;
  private final LocalCommits commits;
  private volatile Decoded cached = new Decoded(new TreeMap<>(), Map.of());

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

  /** The effective policy for the current peers. */
  public Sharing now() {
    return effective(trackers.get().stream().map(PeerTracker::cluster).toList(), "");
  }

  /**
   * The policy to send to a peer, which may still be connecting. It omits that peer's own
   * restrictions, or two clusters that replicate a network to each other could never lift one.
   */
  @Override
  public Sharing toldTo(String peer) {
    return effective(
        Stream.concat(Stream.of(peer), trackers.get().stream().map(PeerTracker::cluster)).toList(),
        peer);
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

  private void keep(String from, Collection<String> networks, Sharing allowed) {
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
        Optimistic.retry(
            () -> {
              Registers.Value before = commits.now().registers().get(register);
              String stored = text(before);
              String next = change.apply(stored);
              return next.equals(stored)
                  || commits.set(
                      register,
                      before == null ? 0 : before.version(),
                      ByteString.copyFromUtf8(next));
            });
    if (!written) {
      throw ApiException.unavailable("the access policy of these rows could not be recorded");
    }
  }

  /**
   * Whether a pull cursor was advanced under the policies that apply to its cluster now. If not, it
   * may have passed rows that were withheld then. Blocks.
   */
  public boolean isCursorValid(String puller, PassCursor cursor, SortedSet<String> denied) {
    String register = "pull-policy/" + puller;
    String current =
        denied.isEmpty() ? "" : PassCursor.ChoiceId.of(Choice.ALL.without(denied)).toString();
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
        .flatMap(
            tombstone ->
                Stream.concat(
                    tombstone.networks().stream(),
                    tombstone.stations().stream().map(StationSelector::network)));
  }

  /** The networks that a peer may not read. */
  public SortedSet<String> closedTo(String peer) {
    return effective(List.of(peer), "").denied(List.of(peer));
  }

  /**
   * The networks that the caller with this name may not read.
   *
   * @param client whether the caller claims not to be a cluster; ignored if a peer has its name
   */
  public SortedSet<String> closedTo(String name, boolean client) {
    return client && trackers.get().stream().noneMatch(tracker -> tracker.cluster().equals(name))
        ? Collections.emptySortedSet()
        : now().denied(List.of(name));
  }
}
