package org.mesohub.format.table.heading;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The words with which a sender says that a sensor is not in the open air. */
public final class SensorPlaces {
  /** By precedence. The last count only as whole values: a kitchen garden is outdoors. */
  public static final List<Pattern> PATTERNS =
      List.of(
          Pattern.compile("(?<![a-z])(indoor|inside|room|greenhouse|enclosure|cpu)s?(?![a-z])"),
          Pattern.compile("(?<![a-z])((?:bed|bath|living)room|fridge|freezer)s?(?![a-z])"),
          Pattern.compile(
              "^(soil|water|pool|kitchen|office|basement|cellar|attic|keller|[a-z]{0,9}zimmer)[-_ ]?[0-9]*$"));

  private SensorPlaces() {}

  public static boolean isNamedBy(String text) {
    return PATTERNS.stream().anyMatch(one -> one.matcher(text.toLowerCase(Locale.ROOT)).find());
  }
}
