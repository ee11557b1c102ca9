package org.mesohub;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the places where Java source code compares a message with fixed words. */
final class MessageMatches {
  /** The usual names of variables and accessors that hold a message. */
  private static final String NAMES =
      "getMessage|getWarning|message|warning|notice|problem|failure|refusal";

  /** A variable that is assigned the message of an exception. */
  private static final Pattern HOLDER =
      Pattern.compile("String (\\w+) =\\s*(?:String\\.valueOf\\()?[\\w.()]*getMessage\\(\\)");

  /** A literal with a word, or a constant, in the first argument. */
  private static final String WORDS =
      "[^;),]*?(?:\"[^\"\\n]*?(?<![\\\\{a-zA-Z])[a-zA-Z]{3}|\\b[A-Z][A-Z_]{3,}\\b)";

  private static final String COMPARISON =
      "\\s*\\.(?:contains|startsWith|endsWith|matches|indexOf|replace|replaceFirst|replaceAll)\\("
          + WORDS;

  private static final String IN_LIST =
      "get(?:Notices|Warnings|Notes)List\\(\\)[^;]*?->\\s*\\w+" + COMPARISON;

  private MessageMatches() {}

  /** The numbers of the lines in which such comparisons begin. */
  static List<Long> lines(String source) {
    String names =
        Stream.concat(Stream.of(NAMES), HOLDER.matcher(source).results().map(one -> one.group(1)))
            .collect(Collectors.joining("|"));
    String message = "\\b(?:" + names + ")(?:\\(\\)\\)?)?";
    String byPattern = "\\.matcher\\([\\w.(]*\\b(?:getMessage\\(\\)|notice\\))";
    return Pattern.compile(String.join("|", message + COMPARISON, byPattern, IN_LIST))
        .matcher(source)
        .results()
        .map(found -> source.substring(0, found.start() + 1).lines().count())
        .toList();
  }
}
