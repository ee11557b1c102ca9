package org.mesohub.format.table.time;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.Resources;

/** Rewrites rare forms of timestamps into common ones, by months.tsv and rewrites.tsv. */
@Internal
public final class TimeSpellings {
  private static final int CHARS_MAX = 80;
  private static final Pattern WORD = Pattern.compile("(\\p{L}{3,})\\.?");
  private static final Pattern DATED =
      Pattern.compile(
          "(?<![0-9])(?:(?:19|20)[0-9]{2}|[0-9]{1,2}([-./ ])(?:[0-9]{1,2}|\\p{L}+\\.?)\\1[0-9]{2})");

  private record Rewrite(Pattern pattern, String replacement) {}

  private static final List<Rewrite> REWRITES =
      Resources.lines(TimeSpellings.class, "rewrites.tsv")
          .map(line -> line.split("\t", -1))
          .map(fields -> new Rewrite(Pattern.compile(fields[0]), fields[1]))
          .toList();

  private static final Map<String, String> MONTHS = new HashMap<>();

  static {
    for (String line : Resources.lines(TimeSpellings.class, "months.tsv").toList()) {
      for (String name : line.split("\t", -1)) {
        for (int end = 3; end <= name.length(); end++) {
          MONTHS.merge(
              name.substring(0, end), line.substring(0, 3), (a, b) -> a.equals(b) ? a : "");
        }
      }
    }
    MONTHS.values().removeIf(String::isEmpty);
  }

  private TimeSpellings() {}

  public static boolean isMonth(String word) {
    return MONTHS.containsKey(word.toLowerCase(Locale.ROOT));
  }

  static String withEnglishMonths(String text) {
    return WORD.matcher(text)
        .replaceAll(word -> MONTHS.getOrDefault(word.group(1).toLowerCase(Locale.ROOT), "$0"));
  }

  /** The text itself if no rule applies. */
  static String common(String text) {
    if (text.length() > CHARS_MAX || isCutRow(text) || !DATED.matcher(text).find()) {
      return text;
    }
    String result = withEnglishMonths(text);
    for (Rewrite rewrite : REWRITES) {
      result = rewrite.pattern.matcher(result).replaceAll(rewrite.replacement);
    }
    return result;
  }

  /** Spares the patterns the many pieces of rows that the search for a separator produces. */
  private static boolean isCutRow(String text) {
    return text.indexOf(';') >= 0 || (text.indexOf(',') >= 0 && !text.contains(", "));
  }
}
