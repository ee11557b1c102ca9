package org.mesohub.format.noaa;

/**
 * The stored form of a source's quality code: a verdict, a colon and the code. The code alone would
 * be ambiguous, because 1 is a pass in ISD and a failure in USCRN and at Synoptic.
 */
final class Flags {
  static final String NONE = "";

  private static final String FAILED = "failed:";
  private static final String PASSED = "passed:";

  private Flags() {}

  static String failed(String code) {
    return FAILED + code;
  }

  static String of(String code, boolean hasFailed) {
    return code.isEmpty() ? NONE : (hasFailed ? FAILED : PASSED) + code;
  }

  /** ISD's codes 2 and 6 are suspect, and 3 and 7 erroneous. */
  static String ofIsd(String code) {
    return of(code, code.length() == 1 && "2367".contains(code));
  }

  /** Fails a value because of the condition under which it was measured. */
  static String ofCondition(String code, String condition) {
    return failed((code.isEmpty() ? "" : code + "+") + "condition-" + condition);
  }

  static boolean isFailed(String flag) {
    return flag.startsWith(FAILED);
  }
}
