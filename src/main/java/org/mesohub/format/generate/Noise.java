package org.mesohub.format.generate;

/**
 * Random functions without state: a value depends only on the seed and the arguments. Each channel
 * is an independent function.
 */
record Noise(long seed) {
  /** Scales values in [-1, 1) to a deviation of about 1 after interpolation. */
  private static final double SCALE = 2;

  /** An independent set of functions. */
  Noise of(long key) {
    return new Noise(bits(0, key));
  }

  /** Uniform in [0, 1). */
  double uniform(int channel, long key) {
    return (bits(channel, key) >>> 11) * 0x1p-53;
  }

  /** Uniform in [-1, 1). */
  double signed(int channel, long key) {
    return 2 * uniform(channel, key) - 1;
  }

  /** Smooth in [-2, 2]; values that are 2 apart are independent. */
  double smooth(int channel, double t) {
    return row(channel, 0, t);
  }

  /** As {@link #smooth(int, double)}, in a plane. */
  double smooth(int channel, double t, double across) {
    long below = (long) Math.floor(across);
    return blend(row(channel, below, t), row(channel, below + 1, t), across - below);
  }

  private double row(int channel, long row, double t) {
    long before = (long) Math.floor(t);
    long key = (row << 40) + before;
    return SCALE * blend(signed(channel, key), signed(channel, key + 1), t - before);
  }

  private static double blend(double from, double to, double share) {
    return from + (to - from) * share * share * (3 - 2 * share);
  }

  private long bits(int channel, long key) {
    return new SeededRandom(new SeededRandom(seed + channel).next() ^ key).next();
  }
}
