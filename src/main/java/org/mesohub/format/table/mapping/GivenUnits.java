package org.mesohub.format.table.mapping;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.format.ColumnText;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/**
 * The {@code units} lines of a mapping. They give a unit to columns that state none.
 *
 * @param ofTable at most one unit of each quantity counts, the last
 * @param byColumn by reference
 */
public record GivenUnits(List<String> ofTable, Map<String, String> byColumn) {
  public static final String KEY = "units";
  public static final GivenUnits NONE = new GivenUnits(List.of(), Map.of());

  /** Wind has no metric unit, because m/s and km/h are both usual. */
  private static final Map<String, List<String>> SYSTEMS =
      Map.of(
          "metric", List.of("Cel", "mm", "mm/h", "hPa"),
          "english", List.of("degF", "mph", "in", "in/h", "inHg"));

  /**
   * These say nothing about wind, snow, visibility or a barometer's inches, and no others about
   * rain.
   */
  private static final Set<String> OF_RAIN =
      Set.of("mm", "cm", "[in_i]", "mm/h", "cm/h", "[in_i]/h");

  public static GivenUnits of(ColumnMapping mapping) {
    List<String> ofTable = new ArrayList<>();
    Map<String, String> byColumn = new HashMap<>();
    for (MappingLine line : mapping.written()) {
      if (isLine(line)) {
        if (line.columns().isEmpty()) {
          ofTable.addAll(parse(line.value()));
        } else {
          byColumn.put(line.columns().get(0), line.value());
        }
      }
    }
    return new GivenUnits(ofTable, byColumn);
  }

  public static boolean isLine(MappingLine line) {
    return line.key().equals(KEY) || line.key().startsWith(KEY + " ");
  }

  /** The units of a list such as {@code metric, km/h}. Throws {@link IllegalArgumentException}. */
  public static List<String> parse(String list) {
    List<String> units = new ArrayList<>();
    for (String word : list.strip().split("[,\\s]+", -1)) {
      List<String> named = ofWord(word);
      if (named.isEmpty()) {
        throw new IllegalArgumentException(
            "'%s' is no known unit; write metric, english, or units such as degF,mph,in"
                .formatted(word));
      }
      units.addAll(named);
    }
    return units;
  }

  /** The unit, or the units of the system, that a word names; empty for any other word. */
  public static List<String> ofWord(String word) {
    List<String> system =
        SYSTEMS.get(word.toLowerCase(Locale.ROOT).replaceFirst("^(us|imperial)$", "english"));
    return system != null ? system : ColumnText.isUnit(word) ? List.of(word) : List.of();
  }

  /**
   * The line for those units of the table that no record contradicts; may be empty. If the wind
   * turned out to be in knots, the table's mph are no safe unit for a later gust.
   */
  public String borneOutBy(List<SensorRecord> records) {
    List<String> kept = new ArrayList<>(ofTable);
    for (SensorRecord record : records) {
      Column column = record.untimed();
      if (column != null && !unitOf(column).isEmpty() && !unitOf(column).equals(column.unit())) {
        kept.removeIf(name -> !new GivenUnits(List.of(name), Map.of()).unitOf(column).isEmpty());
      }
    }
    return kept.isEmpty() ? "" : KEY + " : " + String.join(", ", kept);
  }

  /** The code of the table's unit for a column of the dictionary; empty for none. */
  public String unitOf(Column column) {
    String like = VariableDictionary.variable(column.variable()).map(Variable::unit).orElse("");
    boolean isRain = column.variable().contains("precipitation");
    for (int i = ofTable.size() - 1; i >= 0 && !like.isEmpty(); i--) {
      String name = ofTable.get(i);
      Optional<String> code = UnitNames.code(name, like);
      boolean isOfRain =
          Stream.of("mm", "mm/h")
              .flatMap(kind -> UnitNames.code(name, kind).stream())
              .anyMatch(OF_RAIN::contains);
      if (code.isPresent()
          && isRain == isOfRain
          && (isRain || UnitNames.code(name, "mm").isEmpty())) {
        return code.get();
      }
    }
    return "";
  }
}
