package org.mesohub.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.query.Suggestions;

/** Finds the known name closest to a misspelled one, for "did you mean" suggestions. */
public final class Nearest {
  private Nearest() {}

  /**
   * The known word nearest to {@code word} by edit distance, if at most a third of it (and at least
   * 2) differs.
   */
  public static Optional<String> to(String word, Collection<String> known) {
    return to(word, known, Math.max(2, word.length() / 3));
  }

  /** The same, if at most so many letters differ. */
  public static Optional<String> to(String word, Collection<String> known, int distanceMax) {
    String wanted = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .min(
            Comparator.comparingInt(
                k -> Suggestions.editDistance(wanted, k.toLowerCase(Locale.ROOT))))
        .filter(k -> Suggestions.editDistance(wanted, k.toLowerCase(Locale.ROOT)) <= distanceMax);
  }
}
