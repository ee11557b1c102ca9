package org.mesohub.segment;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

/**
 * A deletion: versions committed before it that match are gone for reads at or after its commit.
 *
 * @param commit local commit of the deletion
 * @param range times deleted
 * @param networks networks deleted; empty for every network
 * @param stations stations deleted; empty for every station
 * @param author null if the deletion is this cluster's and is not replicated to others; with an
 *     author, range and networks are limited to the days and networks that lost rows
 */
public record Tombstone(
    long commit,
    TimeRange range,
    Set<String> networks,
    List<StationSelector> stations,
    @Nullable Author author) {
  /**
   * The cluster that deleted. Anywhere else, the deletion applies to that cluster's versions only.
   *
   * @param cluster empty for this one
   * @param commit commit of the deletion at that cluster
   * @param timeMicros no deleted version was committed later. A restored cluster reuses commit
   *     numbers, and its new rows must survive the deletions of its lost history.
   * @param retraction of a revert, the only versions that it hides; null for a deletion
   */
  public record Author(
      String cluster, long commit, long timeMicros, @Nullable Retraction retraction) {
    /** The time of a deletion that recorded none. */
    public static final long UNKNOWN_TIME = Long.MAX_VALUE;

    /** Of a deletion. */
    public Author(String cluster, long commit, long timeMicros) {
      this(cluster, commit, timeMicros, null);
    }

    private boolean hides(Origin origin) {
      if (cluster.isEmpty()) {
        return retraction == null || retraction.hasStored(origin);
      }
      return cluster.equals(origin.cluster())
          && origin.originCommit() < commit
          && origin.originTimeMicros() <= timeMicros
          && (retraction == null || retraction.hasCopy(origin));
    }
  }

  /** A deletion without an author. */
  public Tombstone(
      long commit, TimeRange range, Set<String> networks, List<StationSelector> stations) {
    this(commit, range, networks, stations, null);
  }

  /** Whether the selector covers a station, whatever the time. */
  public boolean covers(StationKey key) {
    return (networks.isEmpty() || networks.contains(key.network()))
        && (stations.isEmpty() || stations.stream().anyMatch(s -> s.matches(key)));
  }

  /** Whether versions of an origin are deleted where the selector covers their key. */
  public boolean hides(Origin origin) {
    return origin.commit() < commit && (author == null || author.hides(origin));
  }

  /** Whether it is of a revert, and so may hide a version without hiding the earlier ones. */
  public boolean retracts() {
    return author != null && author.retraction != null;
  }

  /** The cluster that deleted; empty for this one. */
  public String cluster() {
    return author == null ? "" : author.cluster;
  }

  /** Whether other clusters may apply it to the copies that they store. */
  public boolean isReplicable() {
    return author != null && author.timeMicros != Author.UNKNOWN_TIME;
  }

  /**
   * The deletion as it applies to versions from any cluster: with an author, without a local
   * commit.
   *
   * @param holder name of the cluster that stores this tombstone
   */
  public Tombstone exported(String holder) {
    Author known = author == null ? new Author("", commit, Author.UNKNOWN_TIME) : author;
    return new Tombstone(
        Long.MAX_VALUE,
        range,
        networks,
        stations,
        known.cluster.isEmpty()
            ? new Author(holder, known.commit, known.timeMicros, known.retraction)
            : known);
  }

  /** The same without the names of other networks and their stations; empty if nothing is left. */
  public Optional<Tombstone> ofNetworks(Predicate<String> wanted) {
    Set<String> someNetworks = Set.copyOf(networks.stream().filter(wanted).toList());
    List<StationSelector> someStations =
        stations.stream().filter(s -> s.network().isEmpty() || wanted.test(s.network())).toList();
    return someNetworks.isEmpty() != networks.isEmpty()
            || someStations.isEmpty() != stations.isEmpty()
        ? Optional.empty()
        : Optional.of(new Tombstone(commit, range, someNetworks, someStations, author));
  }
}
