package org.mesohub.format.table.heading;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Resources;
import org.mesohub.observation.CustomNames;

/** Divides a heading into the words of parts.tsv, numbers and unknown words. */
final class HeadingWords {
  private static final Pattern CAMEL =
      Pattern.compile(
          "(?<=\\p{Ll})(?=\\p{Lu})|(?=Avg|Max|Min|Std|Tot|Dir|Spd|Hum)|(?i:(?<=[0-9]m)(?=min))");
  private static final Pattern TOKEN = Pattern.compile("[0-9]+(?:[.,p][0-9]+)?|\\p{L}+|%");
  private static final Pattern JOINING =
      Pattern.compile("\\??(temp|dew|hum)|wind|dir|gust|press|rain|mean|max|min");
  private static final int JOINED_TOKENS_MAX = 4;
  private static final int WORD_CHARS_MAX = 40;

  /** Shorter words occur inside unrelated ones by chance. */
  private static final int DISTINCT_LETTERS = 4;

  private static final Map<String, List<String>> TAGS = new HashMap<>();

  static {
    for (String line : Resources.lines(HeadingWords.class, "parts.tsv").toList()) {
      String[] fields = line.split("\t", -1);
      for (String word : fold(fields[1]).split(" ", -1)) {
        Collections.addAll(
            TAGS.computeIfAbsent(word, any -> new ArrayList<>()), fields[0].split(" ", -1));
      }
    }
  }

  private HeadingWords() {}

  /** Empty for a number or an unknown word. */
  static List<String> tags(String word) {
    return TAGS.getOrDefault(word, List.of());
  }

  static List<String> of(String text) {
    // A capital letter after a height is the side of a mast, as in Spd80mS.
    String spaced =
        CAMEL
            .matcher(repaired(text).replaceAll("(?<=[0-9]m)(?:[NS][EW]?)(?![a-z])", " side "))
            .replaceAll(" ");
    List<String> tokens = TOKEN.matcher(fold(spaced)).results().map(MatchResult::group).toList();
    List<String> words = new ArrayList<>();
    for (int from = 0; from < tokens.size(); ) {
      int to = Math.min(tokens.size(), from + JOINED_TOKENS_MAX);
      while (to > from + 1 && !TAGS.containsKey(String.join("", tokens.subList(from, to)))) {
        to--;
      }
      String word = String.join("", tokens.subList(from, to));
      words.addAll(word.length() > WORD_CHARS_MAX ? List.of(word) : divided(word));
      from = to;
    }
    return words;
  }

  /** Undoes the reading of UTF-8 as Latin-1. */
  private static String repaired(String text) {
    String decoded = new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return decoded.contains("\uFFFD") || decoded.contains("?") ? text.replace("Â", "") : decoded;
  }

  private static String fold(String text) {
    return CustomNames.withoutAccents(text)
        .toLowerCase(Locale.ROOT)
        .replace('ı', 'i')
        .replace('ø', 'o')
        .replace("°", " deg ");
  }

  /** Splits a text into known words, or else at its longest distinct word. */
  private static List<String> divided(String text) {
    List<String> words = fewestWords(text);
    if (text.isEmpty() || words.size() == 1 || isCompound(words)) {
      return words;
    }
    for (int length = text.length() - 1; length > 0; length--) {
      for (int at = 0; at + length <= text.length(); at++) {
        String word = text.substring(at, at + length);
        if (TAGS.containsKey(word) && letters(word) >= DISTINCT_LETTERS) {
          return Stream.of(
                  divided(text.substring(0, at)),
                  List.of(word),
                  divided(text.substring(at + length)))
              .flatMap(List::stream)
              .toList();
        }
      }
    }
    return List.of(text);
  }

  /** The fewest known words that make up a text; empty if there are none. */
  private static List<String> fewestWords(String text) {
    Map<Integer, List<String>> byEnd = new HashMap<>(Map.of(0, List.of()));
    for (int from = 0; from < text.length(); from++) {
      List<String> before = byEnd.get(from);
      for (int to = from + 1; before != null && to <= text.length(); to++) {
        String word = text.substring(from, to);
        if (TAGS.containsKey(word)) {
          List<String> words = Stream.concat(before.stream(), Stream.of(word)).toList();
          byEnd.merge(to, words, (one, other) -> one.size() < other.size() ? one : other);
        }
      }
    }
    return byEnd.getOrDefault(text.length(), List.of());
  }

  /** Short words add up to almost any text, so they need a quantity or a statistic among them. */
  private static boolean isCompound(List<String> words) {
    return words.stream().filter(word -> letters(word) == 1).count() <= 1
        && words.stream().filter(word -> letters(word) <= 2).count() <= 2
        && words.stream().flatMap(word -> tags(word).stream()).anyMatch(JOINING.asMatchPredicate());
  }

  private static int letters(String word) {
    return Character.isIdeographic(word.charAt(0)) ? DISTINCT_LETTERS : word.length();
  }
}
