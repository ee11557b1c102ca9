package org.mesohub.http.wire.edr;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;
import org.mesohub.observation.CellMethods;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Trace;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.VariableNames;

/**
 * One variable at one level, sensor and interval.
 *
 * @param column in the dictionary's unit, or else in the stored one
 */
record Parameter(String name, Column column) {
  static final String STANDARD_NAMES = "https://vocab.nerc.ac.uk/standard_name/";

  private static final String UCUM = "http://www.opengis.net/def/uom/UCUM/";
  private static final String QUDT_UNITS = "https://qudt.org/vocab/unit/";
  private static final int LABEL_LENGTH_MAX = 50;
  private static final List<String> POSITION = List.of("latitude", "longitude", "surface_altitude");

  /** The QUDT unit and its symbol, by the UCUM codes of the dictionary. */
  private static final Map<String, List<String>> QUDT =
      Map.ofEntries(
          Map.entry("Cel", List.of("DEG_C", "°C")),
          Map.entry("K", List.of("K", "K")),
          Map.entry("%", List.of("PERCENT", "%")),
          Map.entry("deg", List.of("DEG", "°")),
          Map.entry("m/s", List.of("M-PER-SEC", "m/s")),
          Map.entry("Pa", List.of("PA", "Pa")),
          Map.entry("kPa", List.of("KiloPA", "kPa")),
          Map.entry("m", List.of("M", "m")),
          Map.entry("cm", List.of("CentiM", "cm")),
          Map.entry("mm", List.of("MilliM", "mm")),
          Map.entry("mm/h", List.of("MilliM-PER-HR", "mm/h")),
          Map.entry("s", List.of("SEC", "s")),
          Map.entry("W/m2", List.of("W-PER-M2", "W/m²")),
          Map.entry("J/m2", List.of("J-PER-M2", "J/m²")));

  /**
   * The parameters of stored columns, by name. Columns that would share a name but cannot be
   * converted to each other are numbered: {@code flow}, {@code flow.2}.
   */
  static List<Parameter> of(List<Column> stored) {
    List<Column> observed =
        stored.stream()
            .filter(one -> !POSITION.contains(one.variable()) && !one.equals(Quality.ADJUSTED))
            .filter(one -> !one.equals(GaugeRules.COLUMN))
            .sorted(
                Comparator.comparing(one -> VariableDictionary.variable(one.variable()).isEmpty()))
            .toList();
    var byName = new TreeMap<String, Parameter>();
    Channels.byQuantity(observed)
        .forEach((quantity, columns) -> {
          for (Column shown : Channels.inUnits(quantity, columns, Variable::unit)) {
            String name = VariableNames.of(quantity);
            for (int n = 2; byName.containsKey(name); n++) {
              name = VariableNames.of(quantity) + "." + n;
            }
            byName.put(name, new Parameter(name, shown));
          }
        });
    return List.copyOf(byName.values());
  }

  boolean isText() {
    return column.kind() == ValueKind.TEXT;
  }

  /** The variable whose values it holds or flags, as station lists name it. */
  String observed() {
    String flagged = PlainNames.flagged(column.variable());
    return flagged == null ? column.variable() : flagged;
  }

  /** Null where CF has none. */
  @Nullable String standardName() {
    return VariableDictionary.variable(column.variable()).map(Variable::cfName).orElse(null);
  }

  /** Metres above ground: the column's, else the variable's usual height, else null. */
  @Nullable BigDecimal level() {
    String level =
        column.level().isEmpty() ? VariableDictionary.usualLevel(observed()) : column.level();
    return level.isEmpty() ? null : new BigDecimal(level);
  }

  /** As an entry of a collection's {@code parameter_names}. */
  Members inCollection() {
    return json -> write(json, text -> text, "measurementType");
  }

  /** As CoverageJSON, whose texts are by language. */
  Members inCoverage() {
    return json -> write(json, text -> Map.of("en", text), "metocean:measurementType");
  }

  /** As an item of the {@code parameters} of GeoJSON. */
  Members inFeatures() {
    return json -> {
      inCoverage().writeTo(json);
      json.writeStringField("id", name);
    };
  }

  private void write(JsonGenerator json, Function<String, Object> localized, String measurementKey)
      throws IOException {
    String words = column.variable().replace('_', ' ');
    String label = Character.toUpperCase(words.charAt(0)) + words.substring(1);
    String standardName = standardName();
    Trace trace = Trace.of(column);
    json.writeStringField("type", "Parameter");
    json.writeObjectField(
        "label", localized.apply(label.substring(0, Math.min(label.length(), LABEL_LENGTH_MAX))));
    json.writeObjectField("description", localized.apply(description(label, trace)));
    json.writeObjectFieldStart("observedProperty");
    if (standardName == null) {
      json.writeObjectField("description", localized.apply(label));
    } else {
      json.writeStringField("id", STANDARD_NAMES + standardName);
    }
    json.writeObjectField("label", localized.apply(label));
    json.writeEndObject();
    JsonText.optional(json, "unit", column.unit().isEmpty() ? null : unit(localized));
    json.writeObjectField(measurementKey, measurement());
    JsonText.optional(json, "metocean:standard_name", standardName);
    JsonText.optional(json, "metocean:level", level());
    if (trace != null) {
      json.writeFieldName("mesohub:trace");
      json.writeNumber(trace.code().toString());
    }
  }

  private String description(String label, @Nullable Trace trace) {
    String height = column.level().isEmpty() ? ", nominally at %s m" : ", at %s m";
    return label
        + (level() == null ? "" : height.formatted(level()))
        + (column.intervalSeconds() == 0
            ? ""
            : ", of the preceding " + column.intervalSeconds() + " s")
        + (column.sensor() == 0 ? "" : ", sensor " + (column.sensor() + 1))
        + (trace == null
            ? "."
            : ". The value " + trace.code() + " means a trace and is no amount.");
  }

  private Members unit(Function<String, Object> localized) {
    List<String> qudt = QUDT.get(column.unit());
    return json -> {
      json.writeObjectField("label", localized.apply(column.unit()));
      json.writeObjectFieldStart("symbol");
      json.writeStringField("value", qudt == null ? column.unit() : qudt.get(1));
      json.writeStringField("type", qudt == null ? UCUM : QUDT_UNITS + qudt.get(0));
      json.writeEndObject();
    };
  }

  /** A column's interval does not say whether it is one of averaging. */
  private Members measurement() {
    String implied = CellMethods.implied(column.variable());
    Duration interval = Duration.ofSeconds(column.intervalSeconds());
    String otherwise = interval.isZero() ? "point" : "unspecified";
    return json -> {
      json.writeStringField("method", implied.isEmpty() ? otherwise : implied);
      if (implied.isEmpty() || !interval.isZero()) {
        json.writeStringField("duration", interval.toString());
      }
    };
  }
}
