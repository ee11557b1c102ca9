package org.mesohub.format.table.heading;

import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;

/** Recognizes the headings that fit two variables. */
public final class AmbiguousHeadings {
  private static final Pattern AT_STATION =
      Pattern.compile(
          ".*(station|stn|surface|abs|qfe|現地|%s).*".formatted(CustomNames.withoutAccents("현지")));

  private static final Pattern DEPTH =
      Pattern.compile("(?i)(?!.*(?:air|luft)).*[ _(\\[][-−][0-9][0-9.,]* ?c?m(?![a-z]).*");

  private AmbiguousHeadings() {}

  /** Whether a heading has a negative height, and does not name the air. */
  static boolean hasDepth(Heading heading) {
    return DEPTH.matcher(heading.name()).matches();
  }

  /** Whether the height of a temperature or humidity is a depth, or its period a time of day. */
  static boolean isMisread(Heading heading, Column column) {
    int seconds = column.intervalSeconds();
    return column.variable().matches("(air_temperature|relative_humidity).*")
        && (hasDepth(heading) || (seconds > 3_600 && seconds < 86_400 && 86_400 % seconds != 0));
  }

  /** Whether a heading of pressure leaves open whether it is reduced to sea level. */
  public static boolean isAnyPressure(Heading heading, Column column) {
    return column.variable().equals("surface_air_pressure")
        && !AT_STATION.matcher(heading.key()).matches();
  }

  /** Whether a heading of gusts says only "maximum wind". */
  public static boolean isMaximumWind(Heading heading) {
    return heading.key().contains("wind")
        && Synonyms.namesExtreme(heading)
        && !heading.key().matches(".*(gust|boe|spitze).*");
  }
}
