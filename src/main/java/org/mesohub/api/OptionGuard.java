package org.mesohub.api;

import java.util.List;

/** Removes the marks that release 0.5.0 appends to the format of a put that has certain options. */
public final class OptionGuard {
  private static final List<String> MARKS =
      List.of(
          "(--sheet needs a newer node)",
          "(--accept and --remember need a newer node)",
          "(--column and --units need a newer node)",
          "(keeping other networks needs a newer node)");

  private OptionGuard() {}

  /** The format that the sender requires. */
  public static String unmark(String format) {
    String plain = format;
    for (String mark : MARKS) {
      plain = plain.replace(mark, "");
    }
    return plain;
  }
}
