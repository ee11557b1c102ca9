package org.mesohub.storage.segment;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

/**
 * A deletion. Reads at or after its commit do not see the matching versions of earlier commits.
 *
 * @param commit local commit of the deletion
 * @param range times deleted
 * @param networks networks deleted; empty for every network
 * @param stations stations deleted; empty for every station
 * @param author null for a local deletion that is not replicated to other clusters. Otherwise the
 *     range and networks are narrowed to the days and networks that lost rows.
 */
public record Tombstone(
    long commit,
    TimeRange range,
    Set<String> networks,
    List<StationSelector> stations,
    @Nullable Author author) {
  /**
   * The cluster that made a deletion. At other clusters, the deletion hides only the versions that
   * came from that cluster.
   *
   * @param cluster empty for this one
   * @param commit commit of the deletion at that cluster
   * @param timeMicros no deleted version was committed later. A restored cluster reuses commit
   *     numbers, and its new rows must survive the deletions of its lost history.
   * @param retraction for a revert, the versions that it hides; null for a deletion
   */
  public record Author(
      String cluster, long commit, long timeMicros, @Nullable Retraction retraction) {
    /** The time of a deletion that recorded none. */
    public static final long UNKNOWN_TIME = Long.MAX_VALUE;

    /** The author of a deletion, as opposed to a revert. */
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

  /**
   * Whether this tombstone hides a version of the given origin, provided that it covers the
   * version's key.
   */
  public boolean hides(Origin origin) {
    return origin.commit() < commit && (author == null || author.hides(origin));
  }

  /**
   * Whether this is the tombstone of a revert, which may hide a version and leave earlier ones
   * visible.
   */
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

  /**
   * Returns this tombstone restricted to the wanted networks; empty if it names only other networks
   * or their stations.
   */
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
