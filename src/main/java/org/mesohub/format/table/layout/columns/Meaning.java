package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.observation.Column;

/**
 * What a column holds, and how sure that is.
 *
 * @param column the target, with its sensor and the rows' period; only an uncertain one can lack a
 *     unit
 * @param factor by what the cells are multiplied to have the target's unit
 * @param reason a clause that completes "because"; of a certain column, empty unless its values
 *     settled the unit
 * @param alternatives other targets of a likely column, all with units
 * @param former the column if the meaning is not taken, which is where earlier releases stored it
 * @param isDoubted whether unknown words may change it, so that a person gets no default
 */
public record Meaning(
    Certainty certainty,
    Column column,
    BigDecimal factor,
    String reason,
    List<Column> alternatives,
    Column former,
    boolean isDoubted) {
  public Meaning(
      Certainty certainty,
      Column column,
      BigDecimal factor,
      String reason,
      List<Column> alternatives,
      Column former) {
    this(certainty, column, factor, reason, alternatives, former, false);
  }

  private static final Pattern MAIN =
      Pattern.compile(
          "air_temperature.*|dew_point_temperature|relative_humidity|wind_(speed(_of_gust)?|from_direction)|.*(precipitation|air_pressure).*");

  public enum Certainty {
    /** Read as the target. */
    CERTAIN,
    /** Proposed to the user. */
    LIKELY,
    /** Offered without a default, so accepting the proposals does not take it. */
    POSSIBLE,
    /** Stored under its own name. */
    OWN
  }

  /** The meaning of a name that gives both variable and unit. */
  @Internal
  public static Meaning certain(Column column, BigDecimal factor, Column former) {
    return new Meaning(Certainty.CERTAIN, column, factor, "", List.of(), former);
  }

  /** Whether the user must choose among the alternatives, since nothing suggests a unit. */
  public boolean lacksUnit() {
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }

  /** The same meaning for a column that must not change unasked. */
  public Meaning atMostLikely() {
    return certainty == Certainty.CERTAIN
        ? new Meaning(
            Certainty.LIKELY,
            column,
            factor,
            reason.isEmpty() ? "its heading says so" : reason,
            alternatives,
            former)
        : this;
  }

  public Meaning withFormer(Column stored) {
    return new Meaning(certainty, column, factor, reason, alternatives, stored, isDoubted);
  }

  /** Whether a column is a temperature, humidity, wind, precipitation or pressure. */
  public static boolean isMain(Column column) {
    return MAIN.matcher(column.variable()).matches();
  }
}
