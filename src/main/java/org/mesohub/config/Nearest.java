package org.mesohub.config;

import java.util.Collection;
import java.util.Optional;
import org.mesohub.query.Suggestions;

/** Finds the known name closest to a misspelled one. Delegates to {@link Suggestions}. */
public final class Nearest {
  private Nearest() {}

  /**
   * The known word nearest to {@code word} by edit distance, if at most a third of it (and at least
   * 2) differs.
   */
  public static Optional<String> to(String word, Collection<String> known) {
    return Suggestions.closest(word, known);
  }

  /** The same, if at most so many letters differ. */
  public static Optional<String> to(String word, Collection<String> known, int distanceMax) {
    return Suggestions.closest(word, known, distanceMax);
  }
}
