package org.mesohub.federation.peer;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;

/** Combines the outcomes of all clusters that a query reached, directly or through others. */
public final class PeerOutcomes {
  private PeerOutcomes() {}

  /**
   * Merges the outcomes observed here with those that peers report.
   *
   * @param direct the outcomes of the direct peers, in order
   * @param leftToOthers direct peers that were skipped here, but that another cluster may reach
   * @param downstream the outcomes that peers report for the clusters that they queried
   * @param origin whether the query began here; if so, a cluster with only DUPLICATE outcomes is
   *     reported as PARTIAL, because no other route remains
   */
  public static List<PeerOutcome> of(
      List<PeerOutcome> direct,
      List<String> leftToOthers,
      List<PeerOutcome> downstream,
      boolean origin) {

    var outcomes = new ArrayList<PeerOutcome>();
    for (PeerOutcome outcome : direct) {
      if (!leftToOthers.contains(outcome.cluster())
          || !has(downstream, outcome.cluster(), State.OK)) {
        outcomes.add(outcome);
      }
    }
    outcomes.addAll(downstream);

    if (origin) {
      outcomes.replaceAll(outcome ->
          outcome.state() == State.DUPLICATE && isMissing(outcomes, outcome.cluster())
              ? new PeerOutcome(
                  outcome.cluster(),
                  State.PARTIAL,
                  outcome.rows(),
                  "it reported the query as a duplicate, but no response arrived by another"
                      + " route")
              : outcome);
    }
    return outcomes;
  }

  private static boolean has(List<PeerOutcome> outcomes, String cluster, State state) {
    return outcomes.stream().anyMatch(o -> o.cluster().equals(cluster) && o.state() == state);
  }

  private static boolean isMissing(List<PeerOutcome> outcomes, String cluster) {
    return outcomes.stream()
        .noneMatch(o -> o.cluster().equals(cluster) && o.state() != State.DUPLICATE);
  }
}
