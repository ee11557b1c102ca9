package org.mesohub.api;

import java.util.List;

/** The marks by which commands keep an older node from ignoring their options. */
public final class OptionGuard {
  /**
   * Goes among the stations of a selection with groups, and the rights of a token with limits.
   * Release 0.5.0 knows no such station or right.
   */
  public static final String LIMITS = "(--group and --expires need a newer node)";

  /** Release 0.5.0 appends these to the format of a put. */
  private static final List<String> MARKS =
      List.of(
          "(--sheet needs a newer node)",
          "(--accept and --remember need a newer node)",
          "(--column and --units need a newer node)",
          "(keeping other networks needs a newer node)");

  private OptionGuard() {}

  /** The names without {@link #LIMITS}. */
  public static List<String> unmark(List<String> names) {
    return names.stream().filter(name -> !name.equals(LIMITS)).toList();
  }

  /** The format that the sender requires. */
  public static String unmark(String format) {
    String plain = format;
    for (String mark : MARKS) {
      plain = plain.replace(mark, "");
    }
    return plain;
  }
}
