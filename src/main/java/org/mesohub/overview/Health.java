package org.mesohub.overview;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;

/**
 * How a station that has rows, and is not retired, is reporting.
 *
 * @param name empty if it has none
 * @param lastMicros time of its newest row that is not in the future
 * @param intervalMicros its usual time between reports; 0 if unknown
 * @param findings the open ones, each as a phrase; null while it has not been checked
 * @param unreadable whether its last rows cannot be read, so that its silence is unknown
 * @param cluster the peer at which it reports; empty for this cluster
 */
@Internal(shared = true)
public record Health(
    StationKey station,
    String name,
    long lastMicros,
    long intervalMicros,
    @Nullable List<String> findings,
    boolean unreadable,
    String cluster) {
  public State stateAt(long nowMicros) {
    return unreadable
        ? State.SUSPECT
        : State.of(nowMicros - lastMicros, intervalMicros, findings != null && !findings.isEmpty());
  }
}
