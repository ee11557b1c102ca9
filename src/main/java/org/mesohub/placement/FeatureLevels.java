package org.mesohub.placement;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How much of the catalogue the releases of other nodes can read, as each has told last. A level
 * holds while its node is away: a release changes only with a start, at which it is told anew.
 * Thread-safe.
 */
public final class FeatureLevels {
  private final Map<String, Integer> told = new ConcurrentHashMap<>();

  /**
   * @param level 0: the release does not tell it in this way
   */
  public void told(String nodeId, int level) {
    told.put(nodeId, level);
  }

  /** What this node and some others can all read; 0 while one has not told. */
  public int lowest(int own, Collection<String> others) {
    return others.stream().mapToInt(id -> told.getOrDefault(id, 0)).reduce(own, Math::min);
  }
}
