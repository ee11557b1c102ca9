package org.mesohub.federation.peer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.OwnerRenames;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.QualifiedName;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.NetworkRename;

/**
 * Finds the networks of peers whose rows must not be read yet, because this cluster still has its
 * rules or its copy under a former name. Thread-safe.
 */
public final class PendingRenames {
  /** By network, the results of {@link NetworkRename#hasContent} after a commit. */
  private record Stored(long commit, Map<String, Boolean> networks) {}

  private final LocalCommits commits;
  private final Supplier<OwnerRenames> renames;
  private volatile Stored stored = new Stored(-1, Map.of());

  public PendingRenames(LocalCommits commits, Supplier<OwnerRenames> renames) {
    this.commits = commits;
    this.renames = renames;
  }

  /**
   * Whether rows of a network would miss rules, or repeat a copy.
   *
   * @param commit the oldest state of this cluster that the read uses
   */
  public boolean concerns(PeerTracker peer, String network, long commit) {
    if (!QualifiedName.isQualified(network)) {
      return false;
    }
    List<String> announced = peer.announced().stream().map(AnnouncedNetwork::network).toList();
    // Rows can overtake the announcement, so an unknown network may be any other of its owner.
    Stream<String> former =
        announced.contains(network)
            ? renames.get().current().entrySet().stream()
                .filter(one -> one.getValue().equals(network))
                .map(Map.Entry::getKey)
            : announced.stream().filter(other -> QualifiedName.haveSameOwner(other, network));
    return former.anyMatch(this::isStored) || isRenamedAfter(commit);
  }

  /** Whether it {@link #concerns} any network that a peer announces. */
  public boolean concernsAny(PeerTracker peer, long commit) {
    return renames.get().current().entrySet().stream()
            .filter(one -> isStored(one.getKey()))
            .anyMatch(one ->
                peer.announced().stream()
                    .anyMatch(offered -> offered.network().equals(one.getValue())))
        || isRenamedAfter(commit);
  }

  /** Call it after {@link #isStored}, or a rename between the two would escape both. */
  private boolean isRenamedAfter(long commit) {
    return NameRegisters.lastRename(commits.now().registers()) > commit
        && !renames.get().current().isEmpty();
  }

  private boolean isStored(String network) {
    CatalogueState state = commits.now();
    Stored known = stored;
    if (known.commit != state.commit()) {
      known = new Stored(state.commit(), new ConcurrentHashMap<>());
      stored = known;
    }
    return known.networks.computeIfAbsent(network, name -> NetworkRename.hasContent(state, name));
  }
}
