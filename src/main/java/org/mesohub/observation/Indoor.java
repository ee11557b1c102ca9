package org.mesohub.observation;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Defines which variables are measured indoors. Only the name decides, so the rule holds for the
 * rows and copies of clusters of any release.
 */
public final class Indoor {
  /** Begins the variables of consoles' indoor sensors, and of those that a sensor record marks. */
  public static final String PREFIX = "indoor_";

  private static final Pattern WORD_GAP = Pattern.compile("[^\\p{L}0-9]+|(?<=\\p{Ll})(?=\\p{Lu})");

  /** A word anywhere in a name: senders put the room first, and files keep their headings. */
  private static final Pattern PLACE =
      Pattern.compile(
          "(?<![a-z])(?:indoor|inside|innen|interior|interieur|(?:binnen|inne|inomhus"
              + "|(?:bed|bath|living)?room|kitchen|office|basement|cellar|attic|fridge|freezer"
              + "|aqin|keller|[a-z]{0,9}zimmer)(?:s?(?![a-z])|temp|hum))");

  /**
   * As {@code inTemp} and {@code co2in}. Beside other words, "in" is the inch or incoming. The CO2
   * sensor of a console stands indoors, and shows when people are there.
   */
  private static final Pattern ABBREVIATION =
      Pattern.compile(
          "in ?(?:temp|hum|dew|heat)|co2(?: sensor| 24h|$)"
              + "|(?:temp(?:erature)?|hum(?:idity)?|dew ?point|feels ?like|co2|pm25|pm10) ?inf?(?![a-z])");

  private Indoor() {}

  /** Whether a variable, or a name that is made of it, is that of an indoor sensor. */
  public static boolean is(String variable) {
    if (VariableDictionary.variable(variable).isPresent()) {
      return false;
    }
    String words =
        WORD_GAP
            .matcher(CustomNames.withoutAccents(variable))
            .replaceAll(" ")
            .strip()
            .toLowerCase(Locale.ROOT);
    return PLACE.matcher(words).find() || ABBREVIATION.matcher(words).lookingAt();
  }
}
