package org.mesohub.storage.segment.vector;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/** Collects the origins in use of several batches in one table. */
public final class OriginUnion {
  private static final int UNKNOWN = -1;

  private final Map<Origin, Integer> index = new LinkedHashMap<>();
  private final int[] origin;

  public OriginUnion(int rows) {
    this.origin = new int[rows];
  }

  /**
   * Enters the origins of the rows {@code [from, to)} where {@code target}, read from {@code place}
   * on, says.
   */
  public void scatter(VersionBatch batch, int from, int to, int[] target, int place) {
    int[] origins = batch.origin();
    var known = new int[batch.origins().size()];
    Arrays.fill(known, UNKNOWN);
    for (int row = from; row < to; row++) {
      int united = known[origins[row]];
      if (united == UNKNOWN) {
        united = index.computeIfAbsent(batch.originAt(row), added -> index.size());
        known[origins[row]] = united;
      }
      origin[target[place + row - from]] = united;
    }
  }

  public List<Origin> origins() {
    return List.copyOf(index.keySet());
  }

  public int[] origin() {
    return origin;
  }
}
