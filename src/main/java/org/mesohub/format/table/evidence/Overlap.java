package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StoredValues.Sample;

/**
 * Compares a station's values with those that are stored for the same times. A table without a
 * heading is known only by its shape, which a file of another variable may share.
 */
public final class Overlap {
  /** Each costs a query. */
  private static final int PROBES_MAX = 32;

  private static final int DIFFERENCES_MIN = 2;

  /** Evenly spread over the rows so far. */
  private final List<Sample> probes = new ArrayList<>();

  private long rows;
  private long stride = 1;

  public void add(long micros, double value) {
    if (rows++ % stride == 0) {
      probes.add(new Sample(micros, value));
    }
    if (probes.size() == PROBES_MAX) {
      for (int i = PROBES_MAX - 1; i > 0; i -= 2) {
        probes.remove(i);
      }
      stride *= 2;
    }
  }

  /**
   * @param storedBefore gives the values before a time, in the reading's unit and in order
   */
  public @Nullable Finding finding(LongFunction<List<Sample>> storedBefore) {
    int equal = 0;
    int different = 0;
    for (Sample probe : probes) {
      List<Sample> stored = storedBefore.apply(probe.micros() + 1);
      if (!stored.isEmpty() && stored.getLast().micros() == probe.micros()) {
        boolean isEqual = Math.abs(stored.getLast().value() - probe.value()) < 1e-6;
        equal += isEqual ? 1 : 0;
        different += isEqual ? 0 : 1;
      }
      if (equal > different + DIFFERENCES_MIN) {
        return null;
      }
    }
    return different >= DIFFERENCES_MIN && different > equal
        ? Finding.change(
            "it would replace most stored values of its times, and without a heading it may be another variable")
        : null;
  }
}
