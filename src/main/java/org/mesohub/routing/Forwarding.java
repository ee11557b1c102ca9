package org.mesohub.routing;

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
 * Plans which peers are asked for what. The unit is a network's UTC day. Under {@link Scope#AUTO} a
 * peer is skipped for it only if its filter says no, if this cluster owns the network and holds
 * that day, or if this cluster mirrors it. A peer's "no" counts only while it is confirmed;
 * otherwise it may hold everything.
 *
 * @param shares what each peer is asked for, in order of peers; peers with nothing to ask are
 *     absent
 * @param avoided peers not asked, as their filters say no to all that is wanted
 */
public record Forwarding(List<Share> shares, int avoided) {
  /**
   * A filter is not asked for more pairs than thirty years of four hundred networks have: its peer
   * is, for everything.
   */
  static final long PAIRS_MAX = 1 << 22;

  /** Pairs looked at where an event loop may wait for it, a few milliseconds. */
  static final long QUICK_MAX = 1 << 15;

  /**
   * Makes the plan.
   *
   * @param held networks of each epoch day that have rows here, exactly
   */
  public static Forwarding plan(Wanted wanted, Held held, List<PeerView> peers, long nowNanos) {
    return plan(wanted, held, peers, HeldInPart.NOTHING, nowNanos);
  }

  /** The same with owners, mirrors and overflow. */
  public static Forwarding plan(
      Wanted wanted, Held held, List<PeerView> peers, HeldInPart elsewhere, long nowNanos) {
    if (wanted.scope() == Scope.LOCAL) {
      return new Forwarding(List.of(), 0);
    }
    HeldInPart skips = wanted.scope() == Scope.ALL ? HeldInPart.NOTHING : elsewhere;
    Held owned = owned(wanted, held, skips.ownNetworks());
    List<Share> needed = shares(wanted, owned, peers, elsewhere, skips::mirrors, nowNanos);
    // A mirror lacks the versions that lost on arrival, and a deletion elsewhere may uncover them.
    List<Share> shares =
        needed.isEmpty() || skips.whole().isEmpty()
            ? needed
            : shares(
                wanted,
                owned,
                peers,
                elsewhere,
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
      HeldInPart elsewhere,
      Mirror mirror,
      long nowNanos) {
    var shares = new ArrayList<Share>();
    for (PeerView peer : peers) {
      NotedDays taken =
          elsewhere.overflowed().getOrDefault(peer.peer(), NotedDays.NONE).within(wanted);
      Held whole = owned.without(taken);
      var byDay = byDay(wanted, whole, mirror, peer, nowNanos);
      if (byDay != null && !taken.isEmpty()) {
        byDay = new NotedDays(byDay).with(taken.days()).days();
      }
      if (byDay == null || !byDay.isEmpty()) {
        shares.add(new Share(peer.peer(), byDay, whole.days()));
      }
    }
    return shares;
  }

  /** What is held here and asked of peers all the same. */
  public SortedMap<Integer, SortedSet<String>> both(Held held) {
    var both = new TreeMap<Integer, SortedSet<String>>();
    held.days()
        .forEach(
            (day, networks) -> {
              var asked = new TreeSet<>(networks);
              asked.removeIf(
                  network -> shares.stream().noneMatch(share -> share.has(day, network)));
              if (!asked.isEmpty()) {
                both.put(day, asked);
              }
            });
    return both;
  }

  private static Held owned(Wanted wanted, Held held, Set<String> networks) {
    var own = new TreeSet<>(networks);
    var ofOwn = new Wanted(wanted.scope(), wanted.firstDay(), wanted.lastDay(), own);
    return new Held(
        held.filter(),
        own.isEmpty() ? NotedDays.NONE.days() : new NotedDays(held.days()).within(ofOwn).days());
  }

  /**
   * Whether somebody may hold something that is wanted, whatever is held here; true as well when
   * that takes long to tell.
   */
  public static boolean mayHold(Wanted wanted, List<PeerView> peers, long nowNanos) {
    long looks = 0;
    for (PeerView peer : peers) {
      if (!peer.isCurrent(nowNanos)) {
        return true;
      }
      for (Digest digest : peer.digests()) {
        int first = Math.max(wanted.firstDay(), digest.firstDay());
        int last = Math.min(wanted.lastDay(), digest.lastDay());
        SortedSet<String> networks = networks(wanted, digest);
        looks += pairs(first, last, networks);
        if (digest.filter().isSaturated()
            || looks > QUICK_MAX
            || any(digest, first, last, networks)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean any(Digest digest, int first, int last, SortedSet<String> networks) {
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

  /** The networks of each day that a peer is asked for; null: everything. */
  private static @Nullable SortedMap<Integer, SortedSet<String>> byDay(
      Wanted wanted, Held here, Mirror mirror, PeerView peer, long nowNanos) {
    if (!peer.isCurrent(nowNanos)) {
      return missing(wanted, here);
    }
    var byDay = new TreeMap<Integer, SortedSet<String>>();
    for (Digest digest : peer.digests()) {
      boolean direct = digest.cluster().equals(peer.peer());
      BiPredicate<Integer, String> skipped =
          (day, network) ->
              here.has(day, network) || (direct && mirror.has(peer.peer(), day, network));
      if (!add(wanted, skipped, digest, byDay)) {
        return missing(wanted, here);
      }
    }
    return byDay;
  }

  /** What is wanted and not here, where networks and days are named and few; else null. */
  private static @Nullable SortedMap<Integer, SortedSet<String>> missing(Wanted wanted, Held here) {
    SortedSet<String> networks = wanted.networks();
    if (networks == null || pairs(wanted.firstDay(), wanted.lastDay(), networks) > QUICK_MAX) {
      return null;
    }
    var byDay = new TreeMap<Integer, SortedSet<String>>();
    for (int day = wanted.firstDay(); day <= wanted.lastDay(); day++) {
      for (String network : networks) {
        if (!here.has(day, network)) {
          byDay.computeIfAbsent(day, added -> new TreeSet<>()).add(network);
        }
      }
    }
    return byDay;
  }

  /** Adds what a digest may hold; false when that cannot be told. */
  private static boolean add(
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
