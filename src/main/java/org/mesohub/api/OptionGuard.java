package org.mesohub.api;

/**
 * Keeps older nodes from ignoring a put's newer options. The sender appends a mark to the required
 * format: a node that knows the option removes it, and any other refuses the put and quotes it.
 */
public final class OptionGuard {
  private static final String SHEET_MARK = "(--sheet needs a newer node)";
  private static final String ANSWERS_MARK = "(--accept and --remember need a newer node)";
  private static final String COLUMNS_MARK = "(--column and --units need a newer node)";
  private static final String NETWORKS_MARK = "(keeping other networks needs a newer node)";

  private OptionGuard() {}

  /** The format to send with answers for every table. */
  public static String markColumns(String format) {
    return format + COLUMNS_MARK;
  }

  /** The format to send with a choice of sheets, which may be empty, or with answers. */
  public static String mark(String format, String sheets, boolean answers) {
    return format + (answers ? ANSWERS_MARK : "") + (sheets.isEmpty() ? "" : SHEET_MARK);
  }

  /** The format that the sender requires. */
  public static String unmark(String format) {
    return format
        .replace(SHEET_MARK, "")
        .replace(ANSWERS_MARK, "")
        .replace(COLUMNS_MARK, "")
        .replace(NETWORKS_MARK, "");
  }
}
