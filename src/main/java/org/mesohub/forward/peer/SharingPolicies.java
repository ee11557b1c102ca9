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
  private final Supplier<List<PeerTracker>> books;
  private final LocalCommits commits;
  private volatile Read last = new Read(new TreeMap<>(), Map.of());

  /**
   * What others allow.
   *
   * @param closed by register
   */
  private record Read(SortedMap<String, Registers.Value> from, Map<String, Sharing> closed) {}

  public SharingPolicies(
      FederationSettings settings, Supplier<List<PeerTracker>> books, LocalCommits commits) {
    this.settings = settings;
    this.books = books;
    this.commits = commits;
  }

  /** As they are now. */
  public Sharing now() {
    return among(books.get().stream().map(PeerTracker::cluster).toList(), "");
  }

  /**
   * The same with a peer that may only just be met, but for what that one allows itself: told that,
   * two that give each other rows of a network could never open it again.
   */
  @Override
  public Sharing toldTo(String peer) {
    return among(
        Stream.concat(Stream.of(peer), books.get().stream().map(PeerTracker::cluster)).toList(),
        peer);
  }

  /**
   * @param but a cluster whose word does not count
   */
  private Sharing among(Collection<String> peers, String but) {
    Sharing allowed = settings.closed().isEmpty() ? Sharing.OPEN : settings.sharing(peers);
    for (var others : closed().entrySet()) {
      if (!others.getKey().equals(Sharing.CLOSED + but)) {
        allowed = allowed.and(others.getValue());
      }
    }
    return allowed;
  }

  private Map<String, Sharing> closed() {
    SortedMap<String, Registers.Value> from =
        commits.now().registers().startingWith(Sharing.CLOSED);
    Read known = last;
    if (!known.from.equals(from)) {
      var closed = new HashMap<String, Sharing>();
      from.forEach((register, value) -> closed.put(register, Sharing.of(text(value))));
      known = new Read(new TreeMap<>(from), Map.copyOf(closed));
      last = known;
    }
    return known.closed;
  }

  private static String text(Registers.@Nullable Value value) {
    return value == null ? "" : value.bytes().toString(StandardCharsets.UTF_8);
  }

  /** Notes what a cluster allows of rows that it gives, before they are stored; blocks. */
  public void keep(String from, ObservationBatch rows, Sharing allowed) {
    var networks = new TreeSet<String>();
    rows.stations().stream().map(StationKey::network).forEach(networks::add);
    keepGiven(from, networks, allowed);
  }

  /** Records that a cluster replicates some networks, and their policies; blocks. */
  public void keepGiven(String from, Collection<String> networks, Sharing allowed) {
    note(
        Sharing.GIVEN + from,
        known -> {
          var all = new TreeSet<>(networks);
          known.lines().forEach(all::add);
          return String.join("\n", all);
        });
    keep(from, networks, allowed);
  }

  private void keep(String from, Collection<String> networks, Sharing allowed) {
    note(Sharing.CLOSED + from, known -> Sharing.of(known).with(networks, allowed).toText());
  }

  @Override
  public SortedSet<String> keep(
      String from, Collection<String> networks, Sharing allowed, @Nullable String caller) {
    if (caller != null && !caller.equals(from)) {
      throw new ApiException(
          Reason.FORBIDDEN,
          caller + " cannot set the access policy of rows replicated from " + from);
    }
    SortedSet<String> given = given(from);
    var known = new TreeSet<>(networks);
    known.retainAll(given);
    keep(from, known, allowed);
    return given;
  }

  /** Networks that a cluster has given rows of. */
  public SortedSet<String> given(String from) {
    Registers registers = commits.now().registers();
    var given =
        new TreeSet<>(Sharing.of(text(registers.get(Sharing.CLOSED + from))).closed().keySet());
    text(registers.get(Sharing.GIVEN + from)).lines().forEach(given::add);
    return given;
  }

  /** Changes a register, which costs an entry of the log when that is news. */
  private void note(String register, UnaryOperator<String> change) {
    boolean written =
        Optimistic.retry(
            () -> {
              Registers.Value before = commits.now().registers().get(register);
              String known = text(before);
              String next = change.apply(known);
              return next.equals(known)
                  || commits.set(
                      register,
                      before == null ? 0 : before.version(),
                      ByteString.copyFromUtf8(next));
            });
    if (!written) {
      throw new ApiException(
          Reason.UNAVAILABLE, "the access policy of these rows could not be recorded");
    }
  }

  /**
   * Whether a pull cursor was advanced under the policies that apply to its cluster now. If not, it
   * may have passed rows that were withheld then. Blocks.
   */
  public boolean isCursorValid(String puller, PassCursor at, SortedSet<String> denied) {
    String register = "pull-policy/" + puller;
    String current =
        denied.isEmpty() ? "" : PassCursor.ChoiceId.of(Choice.ALL.without(denied)).toString();
    if (!commits.leads()) {
      return true;
    }
    if (!at.isBegun()) {
      note(register, before -> current);
    }
    return current.equals(text(commits.now().registers().get(register)));
  }

  /** The networks that deletions name: a peer needs those even where no row is left. */
  public Stream<String> networksOfDeletions() {
    return commits.now().tombstones().stream()
        .flatMap(
            one ->
                Stream.concat(
                    one.networks().stream(),
                    one.stations().stream().map(StationSelector::network)));
  }

  /** Networks that a peer is not told. */
  public SortedSet<String> closedTo(String peer) {
    return among(List.of(peer), "").denied(List.of(peer));
  }

  /**
   * Networks that are kept from whoever calls by this name.
   *
   * @param client whether it says that it is no cluster; a peer is not believed that
   */
  public SortedSet<String> closedTo(String name, boolean client) {
    return client && books.get().stream().noneMatch(book -> book.cluster().equals(name))
        ? Collections.emptySortedSet()
        : now().denied(List.of(name));
  }
}
