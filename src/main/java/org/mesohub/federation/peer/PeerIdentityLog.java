package org.mesohub.federation.peer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Contradictions.Heard;

/**
 * Records the cluster identity seen at each endpoint of a peer, the clusters that it reports behind
 * it, and its clock skew. Thread-safe.
 */
public final class PeerIdentityLog {
  /** An endpoint's identity expires after this long, since its cluster may have been recreated. */
  private static final long TTL_NANOS = 600_000_000_000L;

  /** Clock skew is reported above this, until it falls to half of it. */
  static final long SKEW_MICROS_MAX = 10_000_000;

  static final String CLONED =
      "two clones of it are running, as when a data folder was copied; results that need it are incomplete until one is stopped";

  private final Map<String, Seen> direct = new LinkedHashMap<>();
  private Map<String, About> downstream = Map.of();
  private long clockAheadMicros;
  private boolean skewed;
  private volatile boolean cloned;

  private record Seen(About about, long nanos) {}

  synchronized void recordIdentity(About about, String endpoint, long nowNanos) {
    direct.put(endpoint, new Seen(about, nowNanos));
    direct.values().removeIf(seen -> nowNanos - seen.nanos() > TTL_NANOS);
  }

  /** Replaces the downstream clusters; one that announces no identity retains its previous one. */
  synchronized void downstream(List<String> clusters, Map<String, About> announced) {
    Map<String, About> updated = new LinkedHashMap<>();
    for (String cluster : clusters) {
      About about = announced.getOrDefault(cluster, downstream.get(cluster));
      if (about != null) {
        updated.put(cluster, about);
      }
    }
    downstream = updated;
  }

  public synchronized Map<String, About> downstream() {
    return downstream;
  }

  /** Records how far the peer's clock is ahead of this node's, according to its last message. */
  public synchronized void recordClockOffset(long aheadMicros) {
    clockAheadMicros = aheadMicros;
    long skew = Math.abs(aheadMicros);
    skewed = skew > SKEW_MICROS_MAX || (skewed && skew > SKEW_MICROS_MAX / 2);
  }

  public synchronized long clockAheadMicros() {
    return clockAheadMicros;
  }

  public void recordClones(boolean running) {
    cloned = running;
  }

  boolean isCloned() {
    return cloned;
  }

  synchronized boolean isSkewed() {
    return skewed;
  }

  /**
   * The identities seen at the peer's endpoints and downstream of it.
   *
   * @param peer the name of the peer
   */
  synchronized List<Heard> announcements(String peer) {
    var announcements = new ArrayList<Heard>();
    direct.forEach(
        (endpoint, seen) -> announcements.add(new Heard(seen.about(), "at " + endpoint)));
    downstream.values().forEach(about -> announcements.add(new Heard(about, "behind " + peer)));
    return announcements;
  }
}
