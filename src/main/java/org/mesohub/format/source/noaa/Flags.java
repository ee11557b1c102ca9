package org.mesohub.format.source.noaa;

import org.mesohub.observation.Verdict;

/** The quality codes of NOAA's archives, in the stored form of {@link Verdict}. */
final class Flags {
  static final String NONE = "";

  private Flags() {}

  static String failed(String code) {
    return Verdict.FAILED.flag(code);
  }

  static String of(String code, boolean hasFailed) {
    return code.isEmpty() ? NONE : (hasFailed ? Verdict.FAILED : Verdict.PASSED).flag(code);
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
    return Verdict.stated(flag) == Verdict.FAILED;
  }
}
