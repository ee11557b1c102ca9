package org.mesohub.weather.statistics;

import java.util.List;
import java.util.function.Predicate;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.weather.statistics.precipitation.Doubt;

/** The words that qualify the basis of a period. */
public final class BasisWords {
  /** In the basis of a period with a {@link Doubt}. */
  public static final String DOUBTFUL = "doubtful";

  /** Precedes {@link #DOUBTFUL} if the step is a rise to the level before a fall. */
  public static final String POSSIBLE_OUTAGE = "possible_outage";

  /** In the basis of a period that rests on an estimate. */
  public static final String ESTIMATED = ValueMark.ESTIMATED;

  static final String ADJUSTED = "adjusted";

  /** The words for values that are not as they were measured. They end a basis, in this order. */
  public static final List<String> OF_CHANGES = List.of(ADJUSTED, ESTIMATED);

  private BasisWords() {}

  /** Whether the basis of a period has {@link #DOUBTFUL}. */
  public static boolean isDoubtful(String basis) {
    return basis.contains(DOUBTFUL) && List.of(basis.split(" ", -1)).contains(DOUBTFUL);
  }

  public static boolean isEstimated(String basis) {
    return basis.contains(ESTIMATED) && List.of(basis.split(" ", -1)).contains(ESTIMATED);
  }

  /** A basis with those {@link #OF_CHANGES} that pass a test. */
  static String withChanges(String basis, Predicate<String> has) {
    String all = basis;
    for (String word : OF_CHANGES) {
      all = has.test(word) ? (all + " " + word).strip() : all;
    }
    return all;
  }
}
