package org.mesohub.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.observation.Column;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.InvalidValueException;
import org.mesohub.observation.notice.Notice;

/** Columns as people read and type them. */
public final class ColumnText {
  /** What a person may type as the meaning of a column. */
  public static final String EXPECTED =
      "a unit such as mph, a variable with its unit such as 'dew point degF' or soil_temperature[Cel]@-0.1, or indoor, private, own or ignore";

  private static final Pattern FACTOR =
      Pattern.compile("(.*?)\\s*[*×]\\s*(-?[0-9]{0,9}[.,]?[0-9]{1,12})");
  private static final Pattern UNIT_AT_END = Pattern.compile("(.+?)[\\s,]++\\(?([^\\s()]+)\\)?");
  private static final Pattern BRACKETS = Pattern.compile("([^\\[]+)\\[(.*)]([^\\]]*)");
  private static final Pattern QUALIFIED = Pattern.compile("([^@#/]*)(.*)");
  private static final String BATTERY = "battery_voltage";

  /** Variables outside the dictionary that pages, checks and senders know by these names. */
  private static final List<Variable> HOUSEKEEPING =
      List.of(
          new Variable(BATTERY, null, "V", ValueKind.DECIMAL),
          new Variable(Indoor.PREFIX + "temperature", null, "Cel", ValueKind.DECIMAL),
          new Variable(Indoor.PREFIX + "humidity", null, "%", ValueKind.DECIMAL));

  private ColumnText() {}

  /** The variables that a person can choose for a column. */
  public static List<Variable> choices() {
    return Stream.concat(VariableDictionary.variables().stream(), HOUSEKEEPING.stream()).toList();
  }

  /** The variable of a column among the {@link #choices}. */
  public static Optional<Variable> choice(String id) {
    return VariableDictionary.variable(id)
        .or(() -> HOUSEKEEPING.stream().filter(one -> one.id().equals(id)).findFirst());
  }

  /** As a mapping names it. */
  public static String label(Column column) {
    return ColumnNames.describe(column);
  }

  /** As {@link Wording#title}, and with words for the other variables among the choices. */
  private static String variableTitle(String id) {
    String title = Wording.title(id);
    return title.equals(id) && choice(id).isPresent()
        ? Character.toUpperCase(id.charAt(0)) + id.substring(1).replace('_', ' ')
        : title;
  }

  /** Such as "Wind speed, mph, at 2 m". */
  public static String everyday(@Nullable Column column) {
    if (column == null) {
      return "not stored";
    }
    String id = unmarked(column).variable();
    List<String> parts = new ArrayList<>();
    parts.add(variableTitle(id).equals(id) ? "own column " + id : variableTitle(id));
    if (!column.unit().isEmpty()) {
      parts.add(
          column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)
              ? "unit unknown"
              : Wording.symbol(column.unit()));
    }
    if (!column.level().isEmpty()) {
      parts.add(
          column.level().startsWith("-")
              ? column.level().substring(1) + " m deep"
              : "at " + column.level() + " m");
    }
    if (column.sensor() > 0) {
      parts.add("sensor " + (column.sensor() + 1));
    }
    if (column.intervalSeconds() > 0) {
      parts.add("over " + span(column.intervalSeconds()));
    }
    if (!id.equals(column.variable())) {
      parts.add("private");
    }
    return String.join(", ", parts);
  }

  /** The column, and any factor. */
  public static String everyday(SensorRecord sensor) {
    return everyday(sensor.column())
        + (sensor.isScaled() ? ", times " + sensor.scale().toPlainString() : "");
  }

  /** The name of a sensor for people. One without a heading is named by the label of a column. */
  public static String title(String heading) {
    return VariableDictionary.byLabel(heading)
        .filter(column -> heading.startsWith(column.variable() + "["))
        .map(column ->
            variableTitle(column.variable())
                + Wording.caption(column).substring(Wording.label(column.variable()).length()))
        .orElse(heading);
  }

  private static String span(int seconds) {
    if (seconds % 3_600 == 0) {
      return seconds % 86_400 == 0 ? seconds / 86_400 + " d" : seconds / 3_600 + " h";
    }
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }

  /** Whether a text is only a unit. */
  public static boolean isUnit(String text) {
    return choices().stream()
        .anyMatch(one -> !one.unit().isEmpty() && UnitNames.code(text, one.unit()).isPresent());
  }

  /** The record of a heading of which nothing is known but the unit that it states. */
  public static SensorRecord own(String heading) {
    return SensorRecord.of(
        heading,
        ColumnGuess.unknown(Heading.of(heading)).column(),
        BigDecimal.ONE,
        SensorRecord.Basis.OPEN);
  }

  /**
   * A record with the meaning that a person has typed. What the text leaves open stays as it is.
   *
   * @param words gives the variables of a common word, such as rain
   * @throws IllegalArgumentException if the text names no meaning, or leaves the unit unknown
   */
  public static SensorRecord parse(
      String text, SensorRecord present, Function<String, List<String>> words) {
    Matcher scaled = FACTOR.matcher(text.strip());
    String meaning = scaled.matches() ? scaled.group(1) : text.strip();
    BigDecimal scale =
        scaled.matches() ? new BigDecimal(scaled.group(2).replace(',', '.')) : present.scale();
    if (scale.signum() == 0) {
      throw new IllegalArgumentException("the factor must not be 0");
    }
    Column own = Objects.requireNonNull(own(present.heading()).untimed());
    Column now = Objects.requireNonNullElse(present.untimed(), own);
    Column column =
        switch (meaning.toLowerCase(Locale.ROOT)) {
          case "" -> now;
          case "ignore" -> null;
          case "own" ->
              choice(unmarked(now).variable()).isEmpty()
                  ? unmarked(now)
                  : own.withUnit(knownUnit(now));
          case "indoor", "indoors" -> indoors(unmarked(now));
          case "private" ->
              now.withVariable(Sensitivity.PRIVATE_PREFIX + unmarked(now).variable())
                  .withUnit(knownUnit(now));
          default -> named(meaning, now, words);
        };
    if (column != null && column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)) {
      throw lacksUnit(column.variable());
    }
    return present.withMeaning(column, column == null ? BigDecimal.ONE : scale);
  }

  /** Whether a meaning only marks a column as indoor or private, and leaves its variable open. */
  public static boolean isMark(String text) {
    Matcher scaled = FACTOR.matcher(text.strip());
    return (scaled.matches() ? scaled.group(1) : text.strip()).matches("(?i)indoors?|private");
  }

  /** The column that a private one would be without its mark. */
  private static Column unmarked(Column column) {
    return column.withVariable(Sensitivity.unmarked(column.variable()));
  }

  private static String knownUnit(Column column) {
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT) ? "" : column.unit();
  }

  private static Column indoors(Column column) {
    String variable = column.variable();
    if (VariableDictionary.variable(variable).isEmpty() && !variable.startsWith(Indoor.PREFIX)) {
      variable =
          Units.convertible(column.unit(), "Cel")
              ? "temperature"
              : column.unit().equals("%") ? "humidity" : variable;
    }
    return column
        .withVariable(Indoor.PREFIX + variable.replaceFirst("^(air|relative|indoor)_", ""))
        .withLevel("");
  }

  private static Column named(String text, Column now, Function<String, List<String>> words) {
    Matcher brackets = BRACKETS.matcher(text);
    if (brackets.matches() && !brackets.group(1).isBlank()) {
      String id =
          variable(brackets.group(1), words).map(Variable::id).orElse(brackets.group(1).strip());
      return column(
          inUnit(id, brackets.group(2)) + "[" + brackets.group(2) + "]" + brackets.group(3), text);
    }
    Optional<String> unit = unitFor(text, now);
    if (unit.isPresent()) {
      return now.withUnit(unit.get());
    }
    if (!inUnit(now.variable(), text).equals(now.variable())) {
      return column(inUnit(now.variable(), text) + "[" + text + "]", text);
    }
    Matcher qualified = QUALIFIED.matcher(text);
    if (qualified.matches() && qualified.group(1).isEmpty()) {
      Column told = column(now.variable() + "[" + now.unit() + "]" + text, text);
      return new Column(
          now.variable(),
          text.contains("@") ? told.level() : now.level(),
          text.contains("#") ? told.sensor() : now.sensor(),
          text.contains("/") ? told.intervalSeconds() : now.intervalSeconds(),
          now.unit(),
          now.kind());
    }
    Optional<Variable> alone =
        qualified.matches() ? variable(qualified.group(1), words) : Optional.empty();
    if (alone.isPresent()) {
      return column(
          alone.get().id() + "[" + keptUnit(alone.get(), now) + "]" + qualified.group(2), text);
    }
    Matcher withUnit = UNIT_AT_END.matcher(text);
    Optional<Variable> variable =
        withUnit.matches() ? variable(withUnit.group(1), words) : Optional.empty();
    if (variable.isPresent()) {
      return column(
          inUnit(variable.get().id(), withUnit.group(2)) + "[" + withUnit.group(2) + "]", text);
    }
    throw new IllegalArgumentException(
        isUnit(text)
            ? "'%s' is no unit of %s; name the variable too".formatted(text, everyday(now))
            : "'%s' is no known variable or unit; write %s".formatted(text, EXPECTED));
  }

  /** Radiation in a unit of energy is its total. */
  private static String inUnit(String id, String unit) {
    return id.equals(PlainNames.RADIATION) && UnitNames.code(unit, "J/m2").isPresent()
        ? PlainNames.RADIATION_TOTAL
        : id;
  }

  /** A column outside the dictionary takes any known unit. */
  private static Optional<String> unitFor(String text, Column column) {
    return choice(unmarked(column).variable())
        .map(known -> UnitNames.code(text, known.unit()))
        .orElseGet(() -> UnitNames.code(text, column.unit()).or(() -> UnitNames.code(text)));
  }

  private static String keptUnit(Variable variable, Column now) {
    if (variable.unit().isEmpty() || Units.convertible(now.unit(), variable.unit())) {
      return variable.unit().isEmpty() ? "" : now.unit();
    }
    if (UnitNames.usual(variable.unit()).size() > 1) {
      throw lacksUnit(variable.id());
    }
    return variable.unit();
  }

  private static IllegalArgumentException lacksUnit(String id) {
    String usual =
        choice(id).map(one -> ": " + String.join(", ", UnitNames.usual(one.unit()))).orElse("");
    return new IllegalArgumentException("%s needs a unit, as in %1$s[UNIT]%s".formatted(id, usual));
  }

  private static Column column(String label, String typed) {
    Column column =
        MappedVariables.column(label)
            .orElseThrow(() ->
                new InvalidValueException(
                    ChangeCode.NOT_A_COLUMN.of(
                        new Argument.Reworded("'" + typed + "'", Notice.note("that")), EXPECTED)));
    Variable known = choice(column.variable()).orElse(null);
    if (known == null || known.unit().isEmpty()) {
      return column.withUnit(UnitNames.code(column.unit()).orElse(column.unit()));
    }
    return column.withUnit(
        UnitNames.code(column.unit(), known.unit()).orElseThrow(() -> lacksUnit(known.id())));
  }

  /** By its id, its everyday label, a common word or a source's word. */
  private static Optional<Variable> variable(String name, Function<String, List<String>> words) {
    String id = name.strip().toLowerCase(Locale.ROOT).replace(' ', '_');
    return choice(id.equals("battery") ? BATTERY : id)
        .or(() ->
            choices().stream()
                .filter(one ->
                    name.strip()
                        .equalsIgnoreCase(VariableDictionary.everydayLabels().get(one.id())))
                .findFirst())
        .or(() ->
            words.apply(id.equals("temperature") ? "temp" : id).stream()
                .findFirst()
                .flatMap(ColumnText::choice))
        .or(() ->
            MappedVariables.column(id)
                .filter(one -> one.intervalSeconds() == 0)
                .flatMap(one -> choice(one.variable())));
  }

  /** A heading or field in a notice. */
  public static Argument sensor(String heading) {
    return new Argument.Reworded(heading, Notice.note(title(heading)));
  }
}
