package org.mesohub.federation.peer;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Contradictions;
import org.mesohub.api.routing.Contradictions.Heard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active warnings about conflicts between this cluster and others. Each is logged when it
 * begins and ends, and shown in the status meanwhile. Updated by one thread at a time, read by any.
 */
public final class FederationWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(FederationWarnings.class);

  private volatile List<String> active = List.of();

  /**
   * Recomputes the warnings, and logs the changes.
   *
   * @param localWarnings further warnings, from this cluster's configuration and state
   */
  public void update(About self, List<PeerTracker> trackers, List<String> localWarnings) {
    var found = new ArrayList<>(localWarnings);
    var announcements = new ArrayList<Heard>();
    for (PeerTracker tracker : trackers) {
      announcements.addAll(tracker.identityLog().announcements(tracker.cluster()));
      if (tracker.identityLog().isCloned()) {
        found.add("conflict at cluster " + tracker.cluster() + ": " + PeerIdentityLog.CLONED);
      }
      if (tracker.identityLog().isSkewed()) {
        found.add(
            "the clock of %s differs from this node's by more than %d s: for rows with the same key, the one that"
                    .formatted(tracker.cluster(), PeerIdentityLog.SKEW_MICROS_MAX / 1_000_000)
                + " was stored later by these clocks wins; synchronize both with NTP");
      }
    }
    found.addAll(Contradictions.of(self, announcements));
    List<String> before = active;
    active = List.copyOf(found);
    found.stream().filter(text -> !before.contains(text)).forEach(text -> LOG.warn("{}", text));
    before.stream()
        .filter(text -> !found.contains(text))
        .forEach(text -> LOG.info("resolved: {}", text));
  }

  public List<String> active() {
    return active;
  }
}
