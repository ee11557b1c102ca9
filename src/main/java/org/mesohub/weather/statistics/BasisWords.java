package org.mesohub.weather.statistics;

import java.util.List;
import org.mesohub.weather.statistics.precipitation.Doubt;

/** The words that qualify the basis of a period. */
public final class BasisWords {
  /** In the basis of a period with a {@link Doubt}. */
  public static final String DOUBTFUL = "doubtful";

  /** Precedes {@link #DOUBTFUL} if the step is a rise to the level before a fall. */
  public static final String POSSIBLE_OUTAGE = "possible_outage";

  private static final String ADJUSTED = "adjusted";

  private BasisWords() {}

  /** Whether the basis of a period has {@link #DOUBTFUL}. */
  public static boolean isDoubtful(String basis) {
    return basis.contains(DOUBTFUL) && List.of(basis.split(" ", -1)).contains(DOUBTFUL);
  }

  /** The basis of a period with adjusted values. */
  static String adjusted(String basis) {
    return (basis + " " + ADJUSTED).strip();
  }

  /** The inverse of {@link #adjusted}; any other basis is unchanged. */
  static String unadjusted(String basis) {
    return basis.endsWith(ADJUSTED)
        ? basis.substring(0, basis.length() - ADJUSTED.length()).strip()
        : basis;
  }
}
