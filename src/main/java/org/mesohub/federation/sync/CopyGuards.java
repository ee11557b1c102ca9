package org.mesohub.federation.sync;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.CopyGuard;
import org.mesohub.storage.catalog.Registers;

/**
 * Keeps the {@link GuardedCopies} as their owners announce them. Thread-safe; its methods block.
 */
public final class CopyGuards {
  private final LocalCommits commits;

  /** The inputs of the last update. */
  private List<Object> updated = List.of();

  /** The last edit and the copies for which the own attributes were determined. */
  private List<Object> attributed = List.of();

  public CopyGuards(LocalCommits commits) {
    this.commits = commits;
  }

  /** Updates the guards of all stored copies, also of those that are no longer pulled. */
  public synchronized @Nullable Void update(List<PeerTracker> peers) {
    Registers registers = commits.now().registers();
    List<PeerTracker> partners =
        peers.stream().filter(peer -> peer.peer().joint() != null && peer.isStreaming()).toList();
    List<Object> inputs =
        List.of(
            registers.epoch(),
            commits.now().edits().commit(),
            partners.stream().map(PeerTracker::announced).toList());
    if (commits.leads() && !inputs.equals(updated)) {
      partners.forEach(
          owner -> follow(owner, new ExchangedRows(registers, owner.cluster()).received()));
      updateOwnAttributes();
      updated = inputs;
    }
    return null;
  }

  /** Guards the copies that are about to be pulled, and returns those that are kept unread. */
  synchronized Set<String> beforePull(PeerTracker owner, Collection<String> networks) {
    if (owner.isStreaming()) { // a remembered announcement may be older than the guards
      follow(owner, networks);
    }
    Map<String, CopyGuard> guards = guards();
    var kept = new TreeSet<>(networks);
    kept.removeIf(name -> !guards.getOrDefault(name, CopyGuard.getDefaultInstance()).getObeyed());
    return kept;
  }

  /** Records which copies a completed round has given their private parts. */
  synchronized void afterPull(List<AnnouncedNetwork> announced, Set<String> kept) {
    Map<String, CopyGuard> guards = guards();
    for (AnnouncedNetwork one : announced) {
      if (kept.contains(one.network())) {
        boolean isWhole =
            one.grants().contains(Grant.PRIVATE) && !one.grants().contains(Grant.JOINT);
        change(guards, one.network(), guard -> guard.setWhole(isWhole));
      }
    }
  }

  /** Lets readers get only the present values of a guarded copy. */
  synchronized void hideSuperseded(String owner, String network) {
    Map<String, CopyGuard> guards = guards();
    if (guards.containsKey(network) && QualifiedName.owner(network).equals(owner)) {
      change(guards, network, guard -> guard.setPresentOnly(true));
    }
  }

  /** Stores copied edits, once the names of their attributes no longer count as this cluster's. */
  synchronized boolean storing(List<Edit> copied, BooleanSupplier store) {
    Map<String, SortedSet<String>> names = attributes(copied);
    Map<String, CopyGuard> guards = guards();
    names.keySet().retainAll(guards.keySet());
    names.forEach((network, ofOwner) ->
        change(
            guards,
            network,
            guard -> {
              var own = new TreeSet<>(guard.getOwnAttributesList());
              own.removeAll(ofOwner);
              guard.clearOwnAttributes().addAllOwnAttributes(own);
            }));
    return store.getAsBoolean();
  }

  private void follow(PeerTracker owner, Collection<String> networks) {
    Map<String, CopyGuard> guards = guards();
    Set<String> archived = ArchivedCopy.hidden(commits.now().registers(), Set.of());
    boolean isObeyed = commits.guardsCopies();
    for (AnnouncedNetwork one : owner.announced()) {
      Disclosure chosen = one.disclosure();
      String network = one.network();
      if (chosen != null
          && networks.contains(network)
          && QualifiedName.owner(network).equals(owner.cluster())
          && !archived.contains(network)) {
        Disclosure shown = one.grants().contains(Grant.INDOOR) ? chosen.withIndoor(true) : chosen;
        change(
            guards,
            network,
            guard ->
                guard
                    .setShown(StoredDisclosures.write(network, shown))
                    .setObeyed(isObeyed || guard.getObeyed()));
      }
    }
  }

  /** A station's history does not tell who has set an attribute, so its name decides. */
  private void updateOwnAttributes() {
    Map<String, CopyGuard> guards = guards();
    List<Object> inputs = List.of(commits.now().edits().commit(), guards.keySet());
    if (guards.isEmpty() || inputs.equals(attributed)) {
      return;
    }
    List<Edit> all = commits.editsAfter(0);
    Map<String, SortedSet<String>> own =
        attributes(all.stream().filter(edit -> edit.stamp().cluster().isEmpty()).toList());
    Map<String, SortedSet<String>> copied =
        attributes(all.stream().filter(edit -> !edit.stamp().cluster().isEmpty()).toList());
    for (String network : guards.keySet()) {
      SortedSet<String> names = own.getOrDefault(network, new TreeSet<>());
      names.removeAll(copied.getOrDefault(network, new TreeSet<>()));
      change(guards, network, guard -> guard.clearOwnAttributes().addAllOwnAttributes(names));
    }
    attributed = inputs;
  }

  /** The names of the free attributes in some edits, by network. */
  private static Map<String, SortedSet<String>> attributes(List<Edit> edits) {
    var names = new HashMap<String, SortedSet<String>>();
    for (Edit edit : edits) {
      if (edit.change() instanceof Change.Describe fields) {
        names
            .computeIfAbsent(edit.station().network(), absent -> new TreeSet<>())
            .addAll(fields.attributes().keySet());
      }
    }
    return names;
  }

  private Map<String, CopyGuard> guards() {
    return GuardedCopies.in(commits.now().registers());
  }

  private void change(
      Map<String, CopyGuard> guards, String network, Consumer<CopyGuard.Builder> change) {
    CopyGuard before = guards.getOrDefault(network, CopyGuard.getDefaultInstance());
    CopyGuard.Builder next = before.toBuilder();
    change.accept(next);
    if (!next.build().equals(before)
        && !commits.set(
            commits
                .now()
                .registers()
                .change(GuardedCopies.PREFIX + network, next.build().toByteString()))) {
      throw ApiException.unavailable(
          "what readers get of the copy " + network + " could not be recorded; trying again");
    }
  }
}
