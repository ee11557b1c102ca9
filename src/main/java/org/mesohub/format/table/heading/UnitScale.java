package org.mesohub.format.table.heading;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.Resources;
import org.mesohub.observation.ValueRange;

/**
 * A unit in which a quantity is written, and the values to expect in it: scales.tsv.
 *
 * @param like the quantity's unit in the dictionary
 * @param system metric or english; a dash if the unit is used with both
 */
public record UnitScale(
    String like,
    String unit,
    BigDecimal factor,
    ValueRange range,
    Evidence evidence,
    String system) {
  /** What values in the range say about the unit. */
  public enum Evidence {
    IMPLIED,
    PHYSICS,
    RANGE,
    NONE
  }

  private static final Map<String, List<UnitScale>> SCALES =
      Resources.lines(UnitScale.class, "scales.tsv")
          .map(UnitScale::parse)
          .collect(Collectors.groupingBy(UnitScale::like, Collectors.toUnmodifiableList()));

  private static UnitScale parse(String line) {
    String[] row = line.split("\t", -1);
    var range = new ValueRange(Double.parseDouble(row[3]), Double.parseDouble(row[4]));
    Evidence evidence = Evidence.valueOf(row[5].toUpperCase(Locale.ROOT));
    return new UnitScale(row[0], row[1], new BigDecimal(row[2]), range, evidence, row[6]);
  }

  /** The scales of the quantity that has a unit in the dictionary, in order of precedence. */
  public static List<UnitScale> of(String like) {
    return SCALES.getOrDefault(like, List.of());
  }

  /** Those of them that have a unit as it stands, without a factor. */
  public static List<UnitScale> unscaled(String like, String unit) {
    return of(like).stream().filter(scale -> scale.is(unit) && !scale.hasFactor()).toList();
  }

  public boolean hasFactor() {
    return !factor.equals(BigDecimal.ONE);
  }

  /** False for a unit that merely converts, such as metres for rain. */
  static boolean isUsual(String unit, String like) {
    return of(like).stream().anyMatch(scale -> scale.is(unit));
  }

  public boolean is(String code) {
    return unit.equals(code.equals("mbar") ? "hPa" : code);
  }
}
