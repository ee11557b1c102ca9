package org.mesohub.observation.station;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;

/**
 * What a rain gauge is declared to be, written as {@code tipping, wrap 100 mm}, {@code weighing,
 * noise 0.5 mm} or {@code daily, reset 09:00}. It is an attribute of the station's record, and so
 * is dated and reaches every copy of the rows.
 *
 * @param millimetres the wrap or the noise; NaN if none is given
 * @param reset of a daily counter, in the station's zone
 */
public record GaugeKind(Type type, double millimetres, LocalTime reset) {
  private static final String PREFIX = "rain_gauge_";
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(" + PREFIX + "(?:amounts|daily|total))(?:_[1-9][0-9]{0,8})?");
  private static final Pattern TEXT = Pattern.compile("([a-z]+)(?:, *([a-z]+) +(.+))?");
  private static final Pattern DEPTH = Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,6})?) *(mm|in)");

  /** Each applies to one variable, and has at most one setting. */
  public enum Type {
    /** Each report has what fell since the one before, whatever interval its heading states. */
    INCREMENTS("amounts", PlainNames.PRECIPITATION, ""),
    /** Each report has the total of its stated interval, and so repeats part of the one before. */
    ROLLING("amounts", PlainNames.PRECIPITATION, ""),
    DAILY("daily", PlainNames.SINCE_LOCAL_MIDNIGHT, "reset"),
    TIPPING("total", PlainNames.GAUGE_TOTAL, "wrap"),
    WEIGHING("total", PlainNames.GAUGE_TOTAL, "noise");

    public final String variable;

    /** The name of its setting; empty if it has none. */
    public final String setting;

    private final String attribute;

    Type(String attribute, String variable, String setting) {
      this.attribute = PREFIX + attribute;
      this.variable = variable;
      this.setting = setting;
    }

    /** The attribute that declares it, for a sensor that is counted from 0. */
    public String attribute(int sensor) {
      return sensor == 0 ? attribute : attribute + "_" + sensor;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static boolean isAttribute(String name) {
    return name.startsWith(PREFIX) && ATTRIBUTE.matcher(name).matches();
  }

  /** The attribute that declares the gauge of a column; empty if none does. */
  static String attribute(Column column) {
    return Stream.of(Type.values())
        .filter(type -> type.variable.equals(column.variable()))
        .findFirst()
        .map(type -> type.attribute(column.sensor()))
        .orElse("");
  }

  /** Reads an attribute. Throws {@link IllegalArgumentException} that says what would work. */
  public static GaugeKind parse(String attribute, String text) {
    List<Type> possible =
        Stream.of(Type.values()).filter(type -> attribute.startsWith(type.attribute)).toList();
    Matcher parts = TEXT.matcher(text);
    String name = parts.matches() ? parts.group(1) : "";
    Type type =
        possible.stream()
            .filter(one -> one.toString().equals(name))
            .findFirst()
            .orElseThrow(() -> invalid(text, "expected one of " + possible));
    if (parts.group(2) == null) {
      return new GaugeKind(type, Double.NaN, LocalTime.MIDNIGHT);
    }
    if (!parts.group(2).equals(type.setting)) {
      throw invalid(text, "%s has no %s; leave it out".formatted(type, parts.group(2)));
    }
    return type == Type.DAILY
        ? new GaugeKind(type, Double.NaN, time(text, parts.group(3)))
        : new GaugeKind(type, depth(text, parts.group(3)), LocalTime.MIDNIGHT);
  }

  private static LocalTime time(String text, String value) {
    try {
      return LocalTime.parse(value, DateTimeFormatter.ofPattern("H:mm", Locale.ROOT));
    } catch (DateTimeParseException e) {
      throw invalid(text, "write the time of the reset as 09:00");
    }
  }

  private static double depth(String text, String value) {
    Matcher parts = DEPTH.matcher(value);
    if (!parts.matches() || Double.parseDouble(parts.group(1)) == 0) {
      throw invalid(text, "write a depth above 0 with its unit, as 100 mm or 0.02 in");
    }
    return Units.convert(
        Double.parseDouble(parts.group(1)), parts.group(2).equals("in") ? "[in_i]" : "mm", "mm");
  }

  private static IllegalArgumentException invalid(String text, String remedy) {
    return new IllegalArgumentException("rain gauge '%.64s': %s".formatted(text, remedy));
  }
}
