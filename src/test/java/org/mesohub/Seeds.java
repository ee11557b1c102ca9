package org.mesohub;

/** The number of random cases that a seeded test runs. */
public final class Seeds {
  private static final boolean THOROUGH = Boolean.getBoolean("mesohub.thorough");

  private Seeds() {}

  /**
   * Returns {@code thorough} under {@code -Dmesohub.thorough=true} and {@code ci} otherwise. A test
   * that counts how often a rare case occurred must reach its bound with either number.
   */
  public static int count(int ci, int thorough) {
    return THOROUGH ? thorough : ci;
  }
}
