package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A fan-out plan: which peers are queried for which (UTC day, network) pairs. Under {@link
 * Scope#AUTO} a peer is skipped for a pair only if its filter excludes the pair, if this cluster
 * owns the network and holds that day, or if this cluster mirrors it. A peer whose digest is stale
 * is assumed to hold everything.
 *
 * <p>A peer gets one sub-query for all its parts: a query for each part would take a slot each,
 * which can deadlock.
 *
 * @param shares the non-empty sub-queries, in the order of the peers
 * @param avoided the number of peers that are skipped
 */
public record Forwarding(List<Share> shares, int avoided) {
  /**
   * Maximum number of pairs probed in one filter: about thirty years of 400 networks. Beyond it,
   * the peer is assumed to hold everything.
   */
  static final long PAIRS_MAX = 1 << 22;

  /** Maximum number of pairs probed on an event loop; takes a few milliseconds. */
  static final long QUICK_MAX = 1 << 15;

  /** Plans a query, taking owners, mirrors and overflow into account. */
  public static Forwarding plan(
      Wanted wanted, Held held, List<PeerView> peers, HeldInPart overlap, long nowNanos) {
    if (wanted.scope() == Scope.LOCAL) {
      return new Forwarding(List.of(), 0);
    }
    HeldInPart skips = wanted.scope() == Scope.ALL ? HeldInPart.NOTHING : overlap;
    Held owned = owned(wanted, held, skips.ownNetworks());
    List<Share> needed = shares(wanted, owned, peers, overlap, skips::mirrors, nowNanos);
    // A mirror lacks the versions that lost on arrival, and a deletion elsewhere may uncover them.
    List<Share> shares =
        needed.isEmpty() || skips.whole().isEmpty()
            ? needed
            : shares(
                wanted,
                owned,
                peers,
                overlap,
                (peer, day, network) ->
                    skips.mirrors(peer, day, network)
                        && needed.stream().noneMatch(share -> share.has(day, network)),
                nowNanos);
    return new Forwarding(shares, peers.size() - shares.size());
  }

  /** Whether the local copy stands in for a peer. */
  private interface Mirror {
    boolean has(String peer, int epochDay, String network);
  }

  private static List<Share> shares(
      Wanted wanted,
      Held owned,
      List<PeerView> peers,
      HeldInPart overlap,
      Mirror mirror,
      long nowNanos) {
    var shares = new ArrayList<Share>();
    for (PeerView peer : peers) {
      NotedDays overflowed =
          overlap.overflowed().getOrDefault(peer.peer(), NotedDays.NONE).within(wanted);
      Held authoritative = owned.without(overflowed);
      var byDay = byDay(wanted, authoritative, mirror, peer, nowNanos);
      if (byDay != null && !overflowed.isEmpty()) {
        byDay = new NotedDays(byDay).with(overflowed.days()).days();
      }
      if (byDay == null || !byDay.isEmpty()) {
        shares.add(new Share(peer.peer(), byDay, authoritative.days()));
      }
    }
    return shares;
  }

  /** By epoch day, the networks that are held locally and also queried at a peer. */
  public SortedMap<Integer, SortedSet<String>> both(Held held) {
    BiPredicate<Integer, String> queried =
        (day, network) -> shares.stream().anyMatch(share -> share.has(day, network));
    return new TreeMap<>(new NotedDays(held.days()).filter(queried).days());
  }

  private static Held owned(Wanted wanted, Held held, Set<String> networks) {
    var own = new TreeSet<>(networks);
    var ownedCriteria = new Wanted(wanted.scope(), wanted.firstDay(), wanted.lastDay(), own);
    return new Held(
        held.filter(),
        own.isEmpty()
            ? NotedDays.NONE.days()
            : new NotedDays(held.days()).within(ownedCriteria).days());
  }

  /**
   * Whether any peer may hold matching rows, regardless of the local holdings. Also true if
   * deciding would take more than {@link #QUICK_MAX} probes.
   */
  public static boolean mayHold(Wanted wanted, List<PeerView> peers, long nowNanos) {
    long probes = 0;
    for (PeerView peer : peers) {
      if (!peer.isCurrent(nowNanos)) {
        return true;
      }
      for (Digest digest : peer.digests()) {
        int first = Math.max(wanted.firstDay(), digest.firstDay());
        int last = Math.min(wanted.lastDay(), digest.lastDay());
        SortedSet<String> networks = networks(wanted, digest);
        probes += pairs(first, last, networks);
        if (digest.filter().isSaturated()
            || probes > QUICK_MAX
            || matchesAny(digest, first, last, networks)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean matchesAny(
      Digest digest, int first, int last, SortedSet<String> networks) {
    for (int day = first; day <= last; day++) {
      if (digest.mayHold(day)) {
        for (String network : networks) {
          if (digest.mayHold(day, network)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static SortedSet<String> networks(Wanted wanted, Digest digest) {
    return wanted.networks() == null ? digest.networks() : wanted.networks();
  }

  private static long pairs(int first, int last, SortedSet<String> networks) {
    return last < first ? 0 : ((long) last - first + 1) * networks.size();
  }

  /** By epoch day, the networks to query at a peer; null for everything. */
  private static @Nullable SortedMap<Integer, SortedSet<String>> byDay(
      Wanted wanted, Held local, Mirror mirror, PeerView peer, long nowNanos) {
    if (!peer.isCurrent(nowNanos)) {
      return missing(wanted, local);
    }
    var byDay = new TreeMap<Integer, SortedSet<String>>();
    for (Digest digest : peer.digests()) {
      boolean direct = digest.cluster().equals(peer.peer());
      BiPredicate<Integer, String> skipped =
          (day, network) ->
              local.has(day, network) || (direct && mirror.has(peer.peer(), day, network));
      if (!addMatches(wanted, skipped, digest, byDay)) {
        return missing(wanted, local);
      }
    }
    return byDay;
  }

  /** The requested pairs that {@code local} lacks; null if they are unbounded or too many. */
  private static @Nullable SortedMap<Integer, SortedSet<String>> missing(
      Wanted wanted, Held local) {
    SortedSet<String> networks = wanted.networks();
    if (networks == null || pairs(wanted.firstDay(), wanted.lastDay(), networks) > QUICK_MAX) {
      return null;
    }
    var byDay = new TreeMap<Integer, SortedSet<String>>();
    for (int day = wanted.firstDay(); day <= wanted.lastDay(); day++) {
      for (String network : networks) {
        if (!local.has(day, network)) {
          byDay.computeIfAbsent(day, added -> new TreeSet<>()).add(network);
        }
      }
    }
    return byDay;
  }

  /** Adds the pairs that a digest may hold; false if it is saturated or they are too many. */
  private static boolean addMatches(
      Wanted wanted,
      BiPredicate<Integer, String> skipped,
      Digest digest,
      SortedMap<Integer, SortedSet<String>> byDay) {
    int first = Math.max(wanted.firstDay(), digest.firstDay());
    int last = Math.min(wanted.lastDay(), digest.lastDay());
    SortedSet<String> networks = networks(wanted, digest);
    if (digest.filter().isSaturated() || pairs(first, last, networks) > PAIRS_MAX) {
      return false;
    }
    // Consecutive days share one set, which makes it cheap to find their runs.
    var found = new ArrayList<String>();
    List<String> before = List.of();
    SortedSet<String> set = Collections.emptySortedSet();
    for (int day = first; day <= last; day++) {
      if (!digest.mayHold(day)) {
        continue;
      }
      found.clear();
      for (String network : networks) {
        if (digest.mayHold(day, network) && !skipped.test(day, network)) {
          found.add(network);
        }
      }
      if (!found.equals(before)) {
        before = List.copyOf(found);
        set = Collections.unmodifiableSortedSet(new TreeSet<>(found));
      }
      if (!set.isEmpty()) {
        byDay.merge(day, set, Forwarding::union);
      }
    }
    return true;
  }

  private static SortedSet<String> union(SortedSet<String> one, SortedSet<String> other) {
    var both = new TreeSet<>(one);
    both.addAll(other);
    return both;
  }
}
