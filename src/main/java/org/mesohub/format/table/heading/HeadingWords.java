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
  private static final Pattern CAMEL = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
  private static final Pattern TOKEN = Pattern.compile("[0-9]+(?:[.,p][0-9]+)?|\\p{L}+|%");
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
    String folded = fold(CAMEL.matcher(repaired(text)).replaceAll(" "));
    List<String> tokens = TOKEN.matcher(folded).results().map(MatchResult::group).toList();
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

  /** Splits at the longest known word that is distinct, or has only a known word beside it. */
  private static List<String> divided(String text) {
    for (int length = text.length(); length > 0; length--) {
      for (int at = 0; at + length <= text.length(); at++) {
        String word = text.substring(at, at + length);
        if (!TAGS.containsKey(word)) {
          continue;
        }
        List<String> rest = List.of(text.substring(0, at), text.substring(at + length));
        if (length >= DISTINCT_LETTERS
            || Character.isIdeographic(word.charAt(0))
            || (length > 1
                && rest.stream().allMatch(one -> one.isEmpty() || TAGS.containsKey(one)))) {
          return Stream.of(divided(rest.get(0)), List.of(word), divided(rest.get(1)))
              .flatMap(List::stream)
              .toList();
        }
      }
    }
    return text.isEmpty() ? List.of() : List.of(text);
  }
}
