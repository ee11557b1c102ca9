package org.mesohub.storage.placement;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How much of the catalogue the releases of other nodes can read, as each has told last. A level
 * holds while its node is away: a release changes only with a start, at which the level is reported
 * again. Thread-safe.
 */
public final class FeatureLevels {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureLevels.class);

  /** The lowest level that a member may have. Formats up to it are written without a check. */
  public static final int MINIMUM = 18;

  /** The first release with that level. */
  private static final String MINIMUM_RELEASE = "0.5.0";

  private final Map<String, Integer> told = new ConcurrentHashMap<>();

  public void told(String nodeId, int level) {
    Integer before = told.put(nodeId, level);
    if (level < MINIMUM && (before == null || before >= MINIMUM)) {
      LOG.error("{}", tooOld(nodeId));
    }
  }

  /** What this node and some others can all read; the minimum while one has not told. */
  public int lowest(int own, Collection<String> others) {
    return others.stream()
        .mapToInt(id -> Math.max(MINIMUM, told.getOrDefault(id, MINIMUM)))
        .reduce(own, Math::min);
  }

  /** Why this release does not work with a node; empty unless it has told too low a level. */
  public Optional<String> refusal(String nodeId) {
    return told.getOrDefault(nodeId, MINIMUM) < MINIMUM
        ? Optional.of(tooOld(nodeId))
        : Optional.empty();
  }

  private static String tooOld(String nodeId) {
    return "node %1$s runs a release before %2$s, and is refused as a member: install %2$s on every member first, or stop all members and upgrade them together"
        .formatted(nodeId, MINIMUM_RELEASE);
  }
}
