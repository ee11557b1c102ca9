package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The routing header of a forwarded query: its id, path, hop limit and call budget. It ensures that
 * the query reaches each cluster at most once.
 *
 * @param requestId the key by which clusters deduplicate the query
 * @param origin the cluster that received the query from a client
 * @param path the clusters traversed, from the origin to the caller
 * @param asked the clusters that a cluster on the path queries directly, or has ruled out
 * @param hopsLeft how many more times in sequence the query may be forwarded
 * @param callsLeft how many more calls between clusters the query may cause in total
 * @param routes this cluster's choice among its links, which is not sent
 */
public record Ticket(
    RequestId requestId,
    String origin,
    List<String> path,
    Set<String> asked,
    int hopsLeft,
    int callsLeft,
    Routes routes) {
  public static final int PATH_MAX = 16;

  /** Maximum number of calls that one query may cause. */
  public static final int CALLS_MAX = 1_000;

  /**
   * Begins the path of an anonymous reader's query. No policy can name it, so every cluster, of any
   * release, withholds its restricted networks.
   */
  public static final String ANONYMOUS = "(anonymous)";

  /** Among {@link #asked}, marks a request that no client has made, which statistics omit. */
  public static final String BACKGROUND = "(background)";

  /** Creates a header whose routes are not chosen yet. */
  public Ticket(
      RequestId requestId,
      String origin,
      List<String> path,
      Set<String> asked,
      int hopsLeft,
      int callsLeft) {
    this(requestId, origin, path, asked, hopsLeft, callsLeft, Routes.NONE);
  }

  public Ticket {
    path = List.copyOf(path);
    asked = Set.copyOf(asked);
    if (path.isEmpty() || path.size() > PATH_MAX || !path.get(0).equals(origin)) {
      throw new IllegalArgumentException(
          "a path of %s for a query of %s: expected 1 to %d clusters, the first of them the origin"
              .formatted(path, origin, PATH_MAX));
    }
    if (hopsLeft < 0 || callsLeft < 0 || callsLeft > CALLS_MAX) {
      throw new IllegalArgumentException(
          "%d hops and %d calls left: expected no negative numbers, and %d calls at most"
              .formatted(hopsLeft, callsLeft, CALLS_MAX));
    }
  }

  /** Creates the header for the query of a client of this cluster. */
  public static Ticket issue(RequestId requestId, String cluster, int hops) {
    return new Ticket(requestId, cluster, List.of(cluster), Set.of(), hops, CALLS_MAX);
  }

  /** Creates the header for a client's query, marked if the client is anonymous. */
  public static Ticket issue(RequestId requestId, String cluster, int hops, boolean anonymous) {
    return anonymous
        ? new Ticket(
            requestId,
            ANONYMOUS,
            List.of(ANONYMOUS, cluster),
            Set.of(),
            Math.min(hops, PATH_MAX - 1),
            CALLS_MAX)
        : issue(requestId, cluster, hops);
  }

  /** The number of clusters on the path. */
  public int clusters() {
    return Math.max(1, path.size() - (origin.equals(ANONYMOUS) ? 1 : 0));
  }

  /** The last cluster on the path, which sends the query. */
  public String caller() {
    return path.getLast();
  }

  public boolean hasVisited(String cluster) {
    return path.contains(cluster);
  }

  /** Whether a cluster is neither on the path nor left to another route. */
  public boolean mayAsk(String cluster) {
    return !hasVisited(cluster) && !asked.contains(cluster) && !routes.bypassed().contains(cluster);
  }

  /** Returns this header with its hop limit capped at {@code hops}. */
  public Ticket within(int hops) {
    return hops >= hopsLeft
        ? this
        : new Ticket(requestId, origin, path, asked, hops, callsLeft, routes);
  }

  /** Returns a copy by which no cluster queries the given ones. */
  public Ticket skipping(Collection<String> clusters) {
    var skipped = new HashSet<>(asked);
    skipped.addAll(clusters);
    return new Ticket(
        requestId, origin, path, skipped, hopsLeft, callsLeft, routes.skipping(clusters));
  }

  public Ticket with(Routes chosen) {
    return new Ticket(requestId, origin, path, asked, hopsLeft, callsLeft, chosen);
  }

  /** Returns a copy with another request id. */
  public Ticket renamed(RequestId newId) {
    return new Ticket(newId, origin, path, asked, hopsLeft, callsLeft, routes);
  }

  /** The header that {@code cluster} forwards to the targets, which divide the call budget. */
  public Ticket passedOn(String cluster, Collection<String> targets) {
    var extendedPath = new ArrayList<>(path);
    if (!caller().equals(cluster)) {
      extendedPath.add(cluster);
    }
    var queried = new HashSet<>(asked);
    queried.addAll(targets);
    int count = targets.size();
    return new Ticket(
        requestId,
        origin,
        extendedPath,
        queried,
        hopsLeft - 1,
        Math.max(0, callsLeft - count) / count,
        routes);
  }

  /** The maximum number of peers to which the query may be forwarded. */
  public int fanOutMax() {
    return hopsLeft == 0 ? 0 : callsLeft;
  }
}
