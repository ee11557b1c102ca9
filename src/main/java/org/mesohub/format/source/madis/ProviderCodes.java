package org.mesohub.format.source.madis;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;

/**
 * Interprets the codes of MADIS' provider table. A file defines each code in an attribute, such as
 * {@code value8 = "solarRadiation = global 1 hr"}, so codes that MADIS adds are understood too.
 */
enum ProviderCodes {
  PRECIPITATION("precipAccum", "code1PST") {
    @Override
    @Nullable Column column(Column plain, String definition) {
      if (definition.contains("since")) {
        return definition.endsWith("since local midnight")
            ? with(plain, PlainNames.SINCE_LOCAL_MIDNIGHT, 0)
            : definition.endsWith("since utc midnight")
                ? with(plain, PlainNames.SINCE_0000_UTC, 0)
                : null;
      }
      return overPeriod(plain, plain.variable(), definition);
    }
  },

  RADIATION("solarRadiation", "code2PST") {
    @Override
    @Nullable Column column(Column plain, String definition) {
      Matcher kind = KIND.matcher(definition);
      if (!kind.find()) {
        return null;
      }
      String variable =
          switch (kind.group(1)) {
            case "direct" -> PlainNames.DIRECT_RADIATION;
            case "diffuse" -> PlainNames.DIFFUSE_RADIATION;
            default -> plain.variable();
          };
      return definition.endsWith("instantaneous")
          ? with(plain, variable, 0)
          : overPeriod(plain, variable, definition);
    }
  };

  private static final Pattern KIND = Pattern.compile("\\b(direct|diffuse|global)\\b");
  private static final Pattern PERIOD =
      Pattern.compile("(?<![0-9.])([1-9][0-9]{0,3}) ?(min|minute|hr|hour)s?$");

  /** The definitions of the codes, for files whose attributes were removed. */
  private static final Map<String, String> STANDARD =
      Map.ofEntries(
          Map.entry("code1PST 1", "1 hr"),
          Map.entry("code1PST 3", "3 hr"),
          Map.entry("code1PST 6", "6 hr"),
          Map.entry("code1PST 12", "12 hr"),
          Map.entry("code1PST 18", "18 hr"),
          Map.entry("code1PST -1", "since local midnight"),
          Map.entry("code1PST -2", "since UTC midnight"),
          Map.entry("code1PST -3", "24 hr"),
          Map.entry("code2PST 1", "diffuse 15 min"),
          Map.entry("code2PST 2", "diffuse 1 hr"),
          Map.entry("code2PST 3", "diffuse 24 hr"),
          Map.entry("code2PST 4", "direct 15 min"),
          Map.entry("code2PST 5", "direct 1 hr"),
          Map.entry("code2PST 6", "direct 24 hr"),
          Map.entry("code2PST 7", "global 15 min"),
          Map.entry("code2PST 8", "global 1 hr"),
          Map.entry("code2PST 9", "global 24 hr"),
          Map.entry("code2PST 10", "diffuse 5 min"),
          Map.entry("code2PST 11", "direct 5 min"),
          Map.entry("code2PST 12", "global 5 min"),
          Map.entry("code2PST 13", "diffuse instantaneous"),
          Map.entry("code2PST 14", "direct instantaneous"),
          Map.entry("code2PST 15", "global instantaneous"));

  /** The record variable whose meaning the codes give. */
  final String variable;

  /** The variable that holds the codes. */
  final String table;

  ProviderCodes(String variable, String table) {
    this.variable = variable;
    this.table = table;
  }

  /** The codes that apply to a record variable; null if none do. */
  static @Nullable ProviderCodes of(String variable) {
    return Stream.of(values()).filter(c -> c.variable.equals(variable)).findFirst().orElse(null);
  }

  /**
   * The column of values with a code; null if the code is not understood.
   *
   * @param plain the column of values of which nothing more is known
   */
  @Nullable Column column(Column plain, int code, Map<String, String> attributes) {
    String definition =
        attributes.getOrDefault("value" + code, STANDARD.getOrDefault(table + " " + code, ""));
    return column(plain, definition.strip().toLowerCase(Locale.ROOT));
  }

  abstract @Nullable Column column(Column plain, String definition);

  private static @Nullable Column overPeriod(Column plain, String variable, String definition) {
    Matcher period = PERIOD.matcher(definition);
    if (!period.find()) {
      return null;
    }
    int unitSeconds = period.group(2).startsWith("min") ? 60 : 3_600;
    return with(plain, variable, Integer.parseInt(period.group(1)) * unitSeconds);
  }

  private static Column with(Column plain, String variable, int intervalSeconds) {
    return plain.withVariable(variable).withInterval(intervalSeconds);
  }
}
