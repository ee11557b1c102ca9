package org.mesohub.format;

import java.util.List;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Variable;

/** The units that are offered to a sender for a column of a known variable. */
public final class TargetChoices {
  private TargetChoices() {}

  /** UCUM codes. */
  public static List<String> units(Variable variable) {
    String unit = variable.unit();
    return unit.equals("%")
        ? List.of("%", "1")
        : UnitNames.usual(unit).stream()
            .map(name -> UnitNames.code(name, unit).orElse(name))
            .toList();
  }
}
