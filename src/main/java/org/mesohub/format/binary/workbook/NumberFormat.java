package org.mesohub.format.binary.workbook;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a cell's number format says about the meaning of its number (ECMA-376, 18.8.30 and 31). */
enum NumberFormat {
  PLAIN,
  PERCENT,
  /** Only zeros, such as {@code 00000}: an id or a time with leading zeros. */
  PADDED,
  DATE,
  DATE_TIME,
  TIME,
  /** Hours that go on beyond a day: {@code [h]:mm}. */
  DURATION;

  private static final Pattern ELAPSED = Pattern.compile("\\[(h+|m+|s+)]");
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|[\\\\_*].");
  private static final Pattern IGNORED = Pattern.compile("\\[[^]]*]|general|am/pm|a/p");

  /** Longest format that Excel accepts. */
  private static final int CODE_CHARS_MAX = 255;

  /**
   * @param id number of the format
   * @param code its pattern; null for a built-in format
   */
  static NumberFormat of(int id, @Nullable String code) {
    if (code == null) {
      return builtIn(id);
    }
    if (code.length() > CODE_CHARS_MAX) {
      return PLAIN;
    }
    if (code.matches("00+")) {
      return PADDED;
    }
    String unquoted = QUOTED.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
    if (ELAPSED.matcher(unquoted).find()) {
      return DURATION;
    }
    String symbols = IGNORED.matcher(unquoted).replaceAll("").split(";", -1)[0];
    boolean time = symbols.contains("h") || symbols.contains("s");
    boolean date =
        symbols.contains("y") || symbols.contains("d") || (symbols.contains("m") && !time);
    // Some programs write a unit without quotes: 0.0 m/s.
    boolean digits = symbols.replaceAll("s[.,]0+", "s").matches("(?s).*[0#?].*");
    if (digits || (!date && !time)) {
      return symbols.contains("%") ? PERCENT : PLAIN;
    }
    return !time ? DATE : date ? DATE_TIME : TIME;
  }

  private static NumberFormat builtIn(int id) {
    boolean eastAsian = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
    return switch (id) {
      case 9, 10 -> PERCENT;
      case 14, 15, 16, 17 -> DATE;
      case 18, 19, 20, 21, 32, 33, 45, 47 -> TIME;
      case 22 -> DATE_TIME;
      case 46 -> DURATION;
      default -> eastAsian ? DATE : PLAIN;
    };
  }
}
