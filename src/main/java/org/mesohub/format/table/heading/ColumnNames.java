package org.mesohub.format.table.heading;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Named;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;

/** The columns of names that are defined exactly: labels, HTTP table columns, sources' codes. */
public final class ColumnNames {
  /**
   * The interval of a monthly summary. All months have one length, so that they form one series.
   */
  public static final int MONTH_SECONDS = 30 * 86_400;

  /** Interval, level and sensor as HTTP tables append them: {@code _1h_m0p05m_2}. */
  private static final Pattern TABLE_NAME =
      Pattern.compile(
          "([a-z0-9_]+?)(?:_([0-9]{1,5})(d|h|min|s))?(?:_(m?[0-9]{1,4}(?:p[0-9]{1,6})?)m)?(?:_([1-9][0-9]{0,2}))?");

  private static final HeadingMemo<Heading, Optional<Column>> IN_DICTIONARY =
      new HeadingMemo<>(ColumnNames::findInDictionary);

  private static final Pattern CUSTOM_TABLE_NAME =
      Pattern.compile("(.+)_([1-9][0-9]{0,3})(d|h|min|s)");

  private static final Map<String, Integer> SECONDS =
      Map.of("d", 86_400, "h", 3_600, "min", 60, "s", 1);

  private static final int UNIT_CHARS_MAX = 32;
  private static final int LABEL_CHARS_MAX = 512;

  private ColumnNames() {}

  /** The column of a label such as {@code air_temperature[Cel]@9}, in any letter case. */
  public static Optional<Column> label(String text) {
    int open = text.indexOf('[');
    int close = text.lastIndexOf(']') + 1;
    if (open < 0 || close <= open) {
      return Optional.empty();
    }
    return VariableDictionary.byLabel(text)
        .or(() ->
            VariableDictionary.byLabel(
                text.substring(0, close) + text.substring(close).toLowerCase(Locale.ROOT)))
        .map(ColumnNames::inDictionaryCase);
  }

  private static Column inDictionaryCase(Column column) {
    String id = column.variable().toLowerCase(Locale.ROOT);
    if (VariableDictionary.variable(id).isEmpty()) {
      return column;
    }
    String unit =
        Units.code(column.unit())
            .map(code -> code.equalsIgnoreCase(column.unit()) ? code : column.unit())
            .or(() -> UnitNames.code(column.unit()))
            .orElse(column.unit());
    return column.withVariable(id).withUnit(unit);
  }

  /**
   * The column of a dictionary id, also with the suffixes of HTTP tables; its unit is the heading's
   * or {@link HeadingVocabulary#UNKNOWN_UNIT}. Empty if the unit is of another quantity.
   */
  public static Optional<Column> dictionary(Heading heading) {
    return IN_DICTIONARY.get(heading, heading.text(), heading.unit());
  }

  private static Optional<Column> findInDictionary(Heading heading) {
    String lower = heading.name().toLowerCase(Locale.ROOT).replace(' ', '_');
    Matcher name = TABLE_NAME.matcher(lower.length() > LABEL_CHARS_MAX ? "" : lower);
    if (!name.matches()) {
      return Optional.empty();
    }
    String id =
        name.group(1).replace(VariableDictionary.CLOUD_BASE_ALIAS, VariableDictionary.CLOUD_BASE);
    Variable variable = VariableDictionary.variable(id).orElse(null);
    if (variable == null) {
      return Optional.empty();
    }
    String height = name.group(4) == null ? "" : name.group(4).replace('m', '-').replace('p', '.');
    String level = height.equals(VariableDictionary.usualLevel(id)) ? "" : height;
    int sensor = name.group(5) == null ? 0 : Integer.parseInt(name.group(5)) - 1;
    return unit(variable, heading.unit())
        .map(unit -> new Column(id, level, sensor, seconds(name), unit, variable.kind()));
  }

  /** The interval whose count and unit are the second and third group of a name; 0 for none. */
  private static int seconds(Matcher name) {
    return name.group(2) == null
        ? 0
        : Math.clamp(
            Long.parseLong(name.group(2)) * SECONDS.getOrDefault(name.group(3), 1),
            0,
            Integer.MAX_VALUE);
  }

  private static Optional<String> unit(Variable variable, String given) {
    if (variable.unit().isEmpty()) {
      return Optional.of("");
    }
    if (!given.isEmpty()) {
      return UnitNames.code(given, variable.unit());
    }
    boolean implied = variable.unit().equals("deg") || variable.id().equals("relative_humidity");
    return Optional.of(implied ? variable.unit() : HeadingVocabulary.UNKNOWN_UNIT);
  }

  /** The column of a code of MesoWest or IEM, such as {@code TMPF}, which defines its unit. */
  public static Optional<Column> code(String name) {
    return VariableDictionary.named("mesowest", name.toUpperCase(Locale.ROOT))
        .or(() -> VariableDictionary.named("iem", name.toLowerCase(Locale.ROOT)))
        .map(Named::column);
  }

  /** Whether a name is a code that no table would use in another sense. */
  public static boolean isDistinctCode(String name) {
    return code(name).isPresent() && !VariableDictionary.isWord(name) && name.length() > 3;
  }

  /** Whether a name, such as {@code air_temp}, stands for a column without saying its unit. */
  public static boolean leavesUnitOpen(String name, Column column) {
    return name.indexOf('[') < 0
        && !isDistinctCode(name)
        && !name.equals(name.toUpperCase(Locale.ROOT))
        && !Set.of("", "%", "deg").contains(column.unit());
  }

  /** The column of a name that the dictionary does not know. */
  public static Column custom(String name, String unit, ValueKind kind) {
    String code = UnitNames.code(unit).orElse(unit.strip());
    return new Column(
        CustomNames.of(name),
        "",
        0,
        0,
        kind == ValueKind.TEXT ? "" : code.substring(0, Math.min(code.length(), UNIT_CHARS_MAX)),
        kind);
  }

  /** A custom column of an HTTP table, whose name may end in its interval: {@code BattV_Min_1h}. */
  public static Column withIntervalOfName(Column custom) {
    Matcher name = CUSTOM_TABLE_NAME.matcher(custom.variable());
    if (!name.matches()) {
      return custom;
    }
    int seconds = seconds(name);
    int unit = SECONDS.getOrDefault(name.group(3), 1);
    // Tables use the largest unit that fits, so Rain_24h is a name of its own.
    return SECONDS.values().stream().anyMatch(larger -> larger > unit && seconds % larger == 0)
        ? custom
        : new Column(name.group(1), "", 0, seconds, custom.unit(), custom.kind());
  }

  /** A column as a mapping names it: always the long label, even for MesoWest's columns. */
  public static String describe(Column column) {
    return ColumnLabels.write(column);
  }

  /** The same name as the argument of a notice. */
  public static Argument argument(Column column) {
    return new Argument.Variable(describe(column));
  }
}
