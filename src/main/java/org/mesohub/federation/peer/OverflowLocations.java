package org.mesohub.federation.peer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.PeerView;
import org.mesohub.federation.LocalCommits;
import org.mesohub.storage.catalog.Registers;

/**
 * Records which peers received rows while this cluster was full, in one replicated key-value entry
 * per peer. Thread-safe.
 */
public final class OverflowLocations {
  /**
   * A peer's entries are pruned only after this node has led, and sent that peer no put, for this
   * long. Until then, rows that its digest lacks may still be in flight.
   */
  static final long QUIET_NANOS = 3_600_000_000_000L;

  private final LocalCommits commits;
  private final Map<String, Long> lastPutNanos = new ConcurrentHashMap<>();
  private volatile Decoded cached = new Decoded(new TreeMap<>(), Map.of());
  private volatile long leadsSinceNanos;

  private record Decoded(
      SortedMap<String, Registers.Value> registers, Map<String, NotedDays> daysByCluster) {}

  public OverflowLocations(LocalCommits commits, long nowNanos) {
    this.commits = commits;
    this.leadsSinceNanos = nowNanos;
  }

  /** The overflow days by cluster, as this node has applied them; omits clusters without any. */
  public Map<String, NotedDays> now() {
    SortedMap<String, Registers.Value> registers =
        commits.now().registers().startingWith(NotedDays.OVERFLOW);
    Decoded current = cached;
    if (!current.registers.equals(registers)) {
      var daysByCluster = new HashMap<String, NotedDays>();
      registers.forEach((name, value) ->
          daysByCluster.put(name.substring(NotedDays.OVERFLOW.length()), DaySetStore.read(value)));
      current = new Decoded(new TreeMap<>(registers), Map.copyOf(daysByCluster));
      cached = current;
    }
    return current.daysByCluster;
  }

  /** The days and networks that overflowed to a cluster. */
  public NotedDays of(String cluster) {
    return now().getOrDefault(cluster, NotedDays.NONE);
  }

  /** The status of a cluster that is no longer an overflow target; null if it holds no rows. */
  public @Nullable Overflowing state(String cluster) {
    NotedDays days = of(cluster);
    return days.isEmpty() ? null : new Overflowing(false, 0, 0, days, "");
  }

  /** A warning for each cluster that holds overflow rows but is no longer a peer. */
  public List<String> removedPeerWarnings(Set<String> peers) {
    return now().keySet().stream()
        .filter(cluster -> !peers.contains(cluster))
        .sorted()
        .map(cluster ->
            ("%1$s holds overflow rows from when this cluster was full, but is no longer a"
                    + " peer, so queries miss them; add it again, or discard the record:"
                    + " mesohub peer remove %1$s")
                .formatted(cluster))
        .toList();
  }

  /**
   * Records the location of rows before the cluster commits them, which costs a log entry only if
   * the set changes. Blocks. Mutually exclusive with {@link #prune}, which assumes that no put is
   * in flight.
   */
  public synchronized void add(
      String cluster, SortedMap<Integer, SortedSet<String>> days, long nowNanos) {
    lastPutNanos.put(cluster, nowNanos);
    register(cluster).add(days);
  }

  private DaySetStore register(String cluster) {
    return new DaySetStore(commits, NotedDays.OVERFLOW + cluster);
  }

  /**
   * Removes the entries that a peer's fresh digest excludes, once {@link #QUIET_NANOS} have passed.
   * Blocks; call it periodically.
   */
  public synchronized void prune(List<PeerView> peers, long nowNanos) {
    if (!commits.leads()) {
      leadsSinceNanos = nowNanos;
      return;
    }
    for (PeerView peer : peers) {
      DaySetStore register = register(peer.peer());
      Registers.Value before = register.value();
      long lastPut = lastPutNanos.getOrDefault(peer.peer(), leadsSinceNanos);
      if (before == null
          || peer.digest() == null
          || !peer.isCurrent(nowNanos)
          || nowNanos - lastPut < QUIET_NANOS
          || nowNanos - leadsSinceNanos < QUIET_NANOS) {
        continue;
      }
      NotedDays current = DaySetStore.read(before);
      NotedDays remaining = current.within(peer.digest());
      if (!remaining.equals(current)) {
        register.set(before, remaining);
      }
    }
  }
}
