package org.mesohub.format.table.evidence;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates how many values replace a different one, from those whose keys have a low hash. */
public final class Replacements {
  private static final int KEYS_MAX = 128;

  /** The first value of each sampled key; NaN once another has replaced it. */
  private final Map<Long, Double> values = new HashMap<>();

  private long hashMax = Long.MAX_VALUE;

  public void add(int series, long micros, double value) {
    long hash = (micros * 0x9E3779B97F4A7C15L + series * 0xC2B2AE3D27D4EB4FL) >>> 1;
    if (hash <= hashMax && value != 0) {
      values.merge(hash, value, (first, later) -> first.equals(later) ? first : Double.NaN);
      if (values.size() > KEYS_MAX) {
        hashMax /= 2;
        values.keySet().removeIf(key -> key > hashMax);
      }
    }
  }

  public @Nullable Finding finding() {
    long replaced = values.values().stream().filter(value -> value.isNaN()).count();
    return replaced >= 24 && 2 * replaced > values.size()
        ? Finding.proposal(
            "most rows repeat a station and time with other values, and would replace each other: complete the station or time, or select rows with 'where COLUMN : VALUE'",
            true)
        : null;
  }
}
