package org.mesohub.support.hash;

/** Chains values into a hash of 64 bits, for data that no adversary chooses. */
public final class Mix {
  private Mix() {}

  /** The finalizer of SplitMix64. The stamps of stored tiles depend on it. */
  public static long of(long hash, long value) {
    long mixed = hash + value + 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  public static long of(long hash, String text) {
    long mixed = of(hash, text.length());
    for (int i = 0; i < text.length(); i++) {
      mixed = of(mixed, text.charAt(i));
    }
    return mixed;
  }
}
