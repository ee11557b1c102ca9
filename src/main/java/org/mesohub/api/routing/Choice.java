package org.mesohub.api.routing;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A replication filter: the networks and days whose rows one cluster replicates to another.
 *
 * @param networks networks to replicate; empty for all
 * @param closed networks that the receiver may not read, even if {@code networks} lists them
 * @param firstDay first epoch day
 * @param lastDay last epoch day, included
 */
public record Choice(
    SortedSet<String> networks, SortedSet<String> closed, int firstDay, int lastDay) {

  public static final Choice ALL =
      new Choice(
          Collections.emptySortedSet(),
          Collections.emptySortedSet(),
          Integer.MIN_VALUE,
          Integer.MAX_VALUE);

  public Choice {
    networks = Collections.unmodifiableSortedSet(new TreeSet<>(networks));
    closed = Collections.unmodifiableSortedSet(new TreeSet<>(closed));
  }

  /** Returns a copy whose {@link #closed} networks are replaced by {@code denied}. */
  public Choice without(SortedSet<String> denied) {
    return new Choice(networks, denied, firstDay, lastDay);
  }

  public boolean has(String network) {
    return !closed.contains(network) && (networks.isEmpty() || networks.contains(network));
  }

  boolean has(int epochDay, String network) {
    return firstDay <= epochDay && epochDay <= lastDay && has(network);
  }

  /** Whether the filter matches at least one of the given networks on a day. */
  public boolean has(int epochDay, SortedSet<String> dayNetworks) {
    return firstDay <= epochDay && epochDay <= lastDay && dayNetworks.stream().anyMatch(this::has);
  }

  /** This filter for some networks only; null if it has none of them. */
  public @Nullable Choice within(Collection<String> candidates) {
    var both = new TreeSet<>(candidates.stream().filter(this::has).toList());
    return both.isEmpty() ? null : new Choice(both, closed, firstDay, lastDay);
  }
}
