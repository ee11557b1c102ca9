package org.mesohub.format;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** The variables that the lines of a mapping name. */
public final class MappedVariables {
  private static final int LEVEL_CHARS_MAX = 64;
  private static final Pattern INTERVAL = Pattern.compile("/([0-9]{1,9} ?[a-z]++)(?=!|$)");

  /** Whose names are words, and may be written in any case. */
  private static final Set<String> WORDS = Set.of(VariableDictionary.SOURCE_DICTIONARY, "synoptic");

  private MappedVariables() {}

  /**
   * The column of a source's name ({@code TMPF}), a label ({@code air_temperature[Cel]@9}), or a
   * source's name with a label's unit ({@code wind_gust[km/h]}): that of the dictionary wherever it
   * knows the name. Empty when it is none of them. Abbreviations count in their own spelling only:
   * {@code rain} is rather a table's own name than Oklahoma's {@code RAIN}.
   *
   * @throws IllegalArgumentException for a unit of another quantity, or an overlong level
   */
  @Internal
  public static Optional<Column> column(String what) {
    Optional<Column> labelled = VariableDictionary.byLabel(inSeconds(what));
    if (labelled.isEmpty()) {
      return named(what).map(Named::column);
    }
    Column told = withPlainLevel(labelled.get());
    return Optional.of(
        named(told.variable()).map(named -> joined(told, named.column())).orElse(told));
  }

  /** {@code /10min} is {@code /600s}. */
  private static String inSeconds(String label) {
    Matcher interval = INTERVAL.matcher(label);
    long seconds = interval.find() ? TimeExpression.seconds(interval.group(1)).orElse(0) : 0;
    return seconds > 0 ? interval.replaceFirst("/" + seconds + "s") : label;
  }

  private static Optional<Named> named(String name) {
    return VariableDictionary.named(name)
        .filter(named ->
            WORDS.contains(named.source())
                || VariableDictionary.named(named.source(), name).isPresent());
  }

  /** {@code @2.0} is {@code @2}. */
  private static Column withPlainLevel(Column told) {
    if (told.level().length() > LEVEL_CHARS_MAX) {
      throw new IllegalArgumentException(
          "a level has more than " + LEVEL_CHARS_MAX + " characters");
    }
    return told.level().isEmpty()
        ? told
        : told.withLevel(new BigDecimal(told.level()).stripTrailingZeros().toPlainString());
  }

  /** What a label tells, and for the rest what the name stands for. */
  private static Column joined(Column told, Column usual) {
    String unit =
        Units.code(told.unit())
            .or(() -> UnitNames.code(told.unit(), usual.unit()))
            .orElse(told.unit());
    boolean isText = usual.kind() == ValueKind.TEXT;
    if (!isText && Units.code(unit).isPresent() && !Units.convertible(unit, usual.unit())) {
      throw new IllegalArgumentException(
          "gives %s in the incompatible unit '%s'; use a unit such as '%s'"
              .formatted(told.variable(), told.unit(), usual.unit()));
    }
    String level = told.level().isEmpty() ? usual.level() : told.level();
    return new Column(
        usual.variable(),
        level.equals(VariableDictionary.usualLevel(usual.variable())) ? "" : level,
        told.sensor() == 0 ? usual.sensor() : told.sensor(),
        told.intervalSeconds() == 0 ? usual.intervalSeconds() : told.intervalSeconds(),
        isText ? "" : unit,
        isText ? usual.kind() : told.kind());
  }
}
