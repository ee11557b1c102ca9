package org.mesohub.format.binary.cf;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Units;

/**
 * A variable of a file that follows CF.
 *
 * @param units as a heading shows them
 * @param isNumber false for text, times and the station's id
 * @param attribute by name, its values separated by spaces; empty if there is none
 */
public record CfVariable(
    String name, String units, boolean isNumber, UnaryOperator<String> attribute) {
  /** The attributes that determine the meaning, besides those of flags. */
  public static final Set<String> ATTRIBUTES =
      Set.of("standard_name", "long_name", "cell_methods", "coordinates", "positive", "axis");

  private static final Set<String> VERTICAL = Set.of("height", "depth");

  String text(String key) {
    return attribute.apply(key).strip();
  }

  public CfFlags.Source source() {
    return new CfFlags.Source(name, attribute);
  }

  /** Whether the values are heights above the surface or depths below it (CF 4.3). */
  public boolean isVertical() {
    String standard = text("standard_name");
    boolean isDescribed =
        VERTICAL.contains(name.toLowerCase(Locale.ROOT))
            || (text("axis").equals("Z") && text("positive").equalsIgnoreCase("down"))
            || (isZ() && text("long_name").toLowerCase(Locale.ROOT).contains("above ground"));
    return isNumber
        && (standard.isEmpty() || standard.equals("z") ? isDescribed : VERTICAL.contains(standard))
        && UnitNames.code(units, "m").isPresent();
  }

  private boolean isZ() {
    return text("axis").equals("Z") || !text("positive").isEmpty();
  }

  /** The level of a value of a vertical coordinate, to the millimetre; empty for NaN. */
  public String level(double value) {
    double metres = Units.convert(value, UnitNames.code(units, "m").orElseThrow(), "m");
    if (!(Math.abs(metres) < 1e5)) {
      return "";
    }
    String positive = text("positive");
    boolean isDown =
        positive.isEmpty()
            ? metres > 0
                && Stream.of(name, text("standard_name")).anyMatch("depth"::equalsIgnoreCase)
            : positive.equalsIgnoreCase("down");
    return BigDecimal.valueOf(isDown ? -metres : metres)
        .setScale(3, RoundingMode.HALF_EVEN)
        .stripTrailingZeros()
        .toPlainString();
  }

  private Stream<String> coordinates() {
    return Stream.of(text("coordinates").split(" ", -1));
  }

  /**
   * The vertical coordinate of each variable, or null: the only one that it names, or else the
   * file's only one if that is marked as an axis and no variable names it.
   */
  public static List<@Nullable CfVariable> verticals(List<CfVariable> all) {
    List<CfVariable> vertical = all.stream().filter(CfVariable::isVertical).toList();
    boolean isShared =
        vertical.size() == 1
            && vertical.get(0).isZ()
            && all.stream()
                .flatMap(CfVariable::coordinates)
                .noneMatch(vertical.get(0).name::equals);
    return all.stream()
        .<@Nullable CfVariable>map(variable -> {
          Set<String> named = variable.coordinates().collect(Collectors.toSet());
          List<CfVariable> own =
              vertical.stream().filter(one -> isShared || named.contains(one.name)).toList();
          return own.size() == 1 ? own.get(0) : null;
        })
        .toList();
  }
}
