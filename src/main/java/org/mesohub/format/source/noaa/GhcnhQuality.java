package org.mesohub.format.source.noaa;

import java.util.Set;

/** Judges the quality codes of GHCNh, whose meaning depends on the source and on the release. */
final class GhcnhQuality {
  /** The Air Force's sources, in which 0 is unchecked and 5 is removed. */
  private static final Set<String> AIR_FORCE = Set.of("220", "221", "222", "223", "347", "348");

  private static final String USCRN = "345";
  private static final String HOURLY_PRECIPITATION = "382";

  private GhcnhQuality() {}

  /**
   * Every code fails that is not documented as a pass; the letters of GHCNh's own checks all do.
   *
   * @param hasCapitalChecks whether C and U are failed checks, as in release 1.0, rather than ISD's
   *     codes for an accepted and an edited value
   */
  static String flag(String code, String source, boolean hasCapitalChecks) {
    if (code.isEmpty()) {
      return Flags.NONE;
    }
    String passes;
    if (AIR_FORCE.contains(source)) {
      passes = "0149";
    } else if (source.equals(USCRN)) {
      passes = "09";
    } else if (source.equals(HOURLY_PRECIPITATION)) {
      passes = "9";
    } else {
      passes = hasCapitalChecks ? "01459APIMR" : "01459APIMRCU";
    }
    return Flags.of(code, code.chars().anyMatch(c -> c != ';' && passes.indexOf(c) < 0));
  }

  /** The code of a cell; release 1.0 appends its description, as in {@code 2-Trace}. */
  static String code(String cell) {
    if (cell.startsWith("9-")) {
      return "";
    }
    int dash = cell.indexOf('-');
    return dash < 0 ? cell : cell.substring(0, dash);
  }
}
