package org.mesohub.format.table.mapping;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Patterns of names, in any letter case: {@code *} is any text, and {@code ?} one character. */
public final class Glob {
  /** Matching takes quadratic time. */
  private static final int TEXT_CHARS_MAX = 256;

  private Glob() {}

  /** The alternatives of {@code A | B}. */
  public static List<String> alternatives(String list) {
    List<String> all = new ArrayList<>();
    int from = 0;
    for (int bar = list.indexOf(" | "); bar >= 0; bar = list.indexOf(" | ", from)) {
      all.add(list.substring(from, bar).strip());
      from = bar + " | ".length();
    }
    all.add(list.substring(from).strip());
    return all;
  }

  public static boolean matchesAny(List<String> patterns, String text) {
    return patterns.stream().anyMatch(pattern -> matches(pattern, text));
  }

  public static boolean matches(String pattern, String text) {
    if (text.length() > TEXT_CHARS_MAX) {
      return pattern.equals("*");
    }
    int at = 0;
    int star = -1;
    int resume = 0;
    for (int i = 0; i < text.length(); ) {
      char wanted = at < pattern.length() ? pattern.charAt(at) : 0;
      if (wanted == '*') {
        star = at++;
        resume = i;
      } else if (at < pattern.length()
          && (wanted == '?'
              || Character.toLowerCase(wanted) == Character.toLowerCase(text.charAt(i)))) {
        at++;
        i++;
      } else if (star >= 0) {
        at = star + 1;
        i = ++resume;
      } else {
        return false;
      }
    }
    while (at < pattern.length() && pattern.charAt(at) == '*') {
      at++;
    }
    return at == pattern.length();
  }

  /** The first and shortest text between two patterns; null if they do not match. */
  static @Nullable String between(String before, String after, String text) {
    if (!matches(before + "*" + after, text)) {
      return null;
    }
    int from = 0;
    while (from < text.length() && !matches(before, text.substring(0, from))) {
      from++;
    }
    int to = from;
    while (to < text.length() && !matches(after, text.substring(to))) {
      to++;
    }
    return text.substring(from, to).strip();
  }
}
