package org.mesohub.format.source.synoptic;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * The UNITS of a response, or those of a station on top of them.
 *
 * @param outer consulted for variables that this block does not name
 */
record SynopticUnits(Map<String, String> byVariable, @Nullable SynopticUnits outer) {
  static final SynopticUnits NONE = new SynopticUnits(Map.of(), null);

  private static final String SOURCE = "synoptic";

  /** Entries of a block, which may name variables that no station has. */
  private static final int ENTRIES_MAX = 65_536;

  private static final int UNIT_CHARS_MAX = 32;

  /** Units for which the API offers no alternative, so that the format defines them. */
  private static final Set<String> FIXED = Set.of("%", "deg", "W/m2");

  /** Synoptic's own spellings. Fuel moisture is in grams per 100 g of dry wood. */
  private static final Map<String, String> SPELLINGS =
      Map.of(
          "altimeter inches hg", "[in_i'Hg]",
          "soil_moisture_tension centibars", "kPa",
          "fuel_moisture gm", "%");

  /** These units, overridden by the block at the cursor. */
  SynopticUnits plus(JsonCursor json) {
    Map<String, String> units = new HashMap<>();
    if (json.enter('{')) {
      for (String name = json.name(); name != null; name = json.name()) {
        String unit = json.text().strip();
        if (!unit.isEmpty() && !unit.equals("null")) {
          units.put(name, unit);
        }
        if (units.size() > ENTRIES_MAX) {
          throw new FormatException(
              "UNITS names more than "
                  + ENTRIES_MAX
                  + " variables; nothing was stored: request fewer variables per file");
        }
      }
    }
    return units.isEmpty() ? this : new SynopticUnits(units, this);
  }

  boolean isEmpty() {
    return byVariable.isEmpty();
  }

  /** The unit as written; empty when there is none. */
  String of(String variable) {
    String unit = byVariable.get(variable);
    return unit != null ? unit : outer == null ? "" : outer.of(variable);
  }

  /** Whether the values of a variable are measurements, as opposed to codes or texts. */
  boolean isMeasured(String variable) {
    return !Set.of("", "code", "text").contains(of(variable).toLowerCase(Locale.ROOT));
  }

  /**
   * The column of a variable. An unknown unit is kept as written, so that its values are never
   * converted.
   *
   * @param otherKind kind of a variable that the dictionary does not know
   * @return null if the variable needs a unit and has none
   */
  @Nullable Column column(String variable, ValueKind otherKind) {
    String unit = of(variable);
    Column usual = VariableDictionary.named(SOURCE, variable).map(Named::column).orElse(null);
    if (usual == null) {
      return TableCellParser.column(SOURCE, variable, unit, otherKind);
    }
    if (usual.unit().isEmpty()) {
      return usual;
    }
    if (unit.isEmpty()) {
      // The API gives elevations in feet whatever units are requested.
      return FIXED.contains(usual.unit()) || variable.equals("elevation") ? usual : null;
    }
    String code = SPELLINGS.get(variable + " " + unit.toLowerCase(Locale.ROOT));
    return usual.withUnit(
        code != null
            ? code
            : Units.code(unit).orElse(unit.substring(0, Math.min(unit.length(), UNIT_CHARS_MAX))));
  }
}
