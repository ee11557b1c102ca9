package org.mesohub.node;

import java.util.regex.Pattern;

/** The commit that a report or a workbook names, which differs between clusters and releases. */
public final class CitedCommit {
  private static final Pattern NAMED =
      Pattern.compile(
          "(?<=by Mesohub), from commit \\d+|(?<=\\}\\]),\"commit\":\\d+(?=\\}\n)"
              + "|\n?<row r=\"\\d+\"><c [^>]*><is><t>Commit</t>.*?</row>");

  private CitedCommit() {}

  /** The text of a report, or the XML of a workbook's sheets, without it. */
  public static String removedFrom(String product) {
    return NAMED.matcher(product).replaceAll("");
  }
}
