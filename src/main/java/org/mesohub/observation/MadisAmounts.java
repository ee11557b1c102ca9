package org.mesohub.observation;

import java.util.regex.Pattern;

/**
 * Recognizes the precipitation of MADIS whose period is unknown, which totals must leave out: an
 * amount without an interval whose flag is a bare letter of MADIS.
 */
public final class MadisAmounts {
  /** The variable that holds the flags of amounts. */
  public static final String FLAGS = PlainNames.PRECIPITATION + VariableDictionary.FLAGS;

  /** The names of these flags in MADIS and in Mesohub's exports. */
  private static final Pattern HEADING =
      Pattern.compile(
          "precipAccumDD|precipitation flags.*|" + PlainNames.PRECIPITATION + ".*_qc.*");

  private MadisAmounts() {}

  /** Whether a column holds the flags of amounts without an interval. */
  public static boolean mayMark(Column flags) {
    return flags.intervalSeconds() == 0 && flags.variable().equals(FLAGS);
  }

  /** Whether a stored flag is a bare letter of MADIS. */
  public static boolean isMark(String flag) {
    return flag.length() == 1 && Verdict.of(flag, false) != Verdict.UNKNOWN;
  }

  /**
   * The stored form of a text: a flag that would be mistaken for that of MADIS gets its verdict.
   */
  public static String stored(String heading, Column column, String text) {
    return mayMark(column) && isMark(text) && !HEADING.matcher(heading).matches()
        ? Verdict.of(text, false).flag(text)
        : text;
  }
}
