package org.mesohub.federation.overflow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Overflow;
import org.mesohub.api.PutOutcome;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.OverflowTarget;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerTracker;

/** The peers that accept puts while this cluster is full, tried in the configured order. */
public record OverflowTargets(LocalCommits commits, Supplier<List<PeerTracker>> trackers)
    implements Overflow {
  @Override
  public boolean isOpen() {
    return commits.leads() && !targets().isEmpty();
  }

  private List<OverflowTarget> targets() {
    return trackers.get().stream().map(PeerTracker::overflow).filter(Objects::nonNull).toList();
  }

  @Override
  public PutOutcome put(Surplus put) {
    var refusals = new ArrayList<String>();
    for (OverflowTarget target : targets()) {
      try {
        return target.put(put);
      } catch (PeerFailure e) {
        refusals.add(target.peer() + ": " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ApiException(
            Reason.UNAVAILABLE, "the node is shutting down; try another node", e);
      }
    }
    throw ApiException.overloaded(
        "no other cluster accepts it either (" + String.join("; ", refusals) + ")");
  }
}
