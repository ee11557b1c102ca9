package org.mesohub.http.pages;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Codes;

/** The content of {@code dictionary.js}, in the same order on every node. */
final class PageDictionary {
  private PageDictionary() {}

  static String json() {
    var systems = new JsonObject();
    var shown = new TreeSet<String>();
    for (String name : DisplayUnits.NAMES) {
      DisplayUnits system = DisplayUnits.parse(name).orElseThrow();
      var units = new JsonObject();
      var request = new StringBuilder(name);
      for (Variable variable : VariableDictionary.variables()) {
        String unit = Wording.unit(variable, system);
        units.put(variable.id(), unit);
        shown.add(unit);
        if (!unit.equals(system.unit(variable))) {
          request.append("," + variable.id() + "=" + unit);
        }
      }
      systems.put(name, JsonObject.of("units", units, "request", request.toString()));
    }
    return JsonObject.of("labels", VariableDictionary.everydayLabels(), "systems", systems)
        .put("symbols", new TreeMap<>(UnitSymbols.SYMBOLS))
        .put("conversions", conversions(shown))
        .put("codes", codes())
        .encode();
  }

  /** The factor and the offset from each usual unit to each unit in which a value is shown. */
  private static JsonObject conversions(SortedSet<String> shown) {
    var usual = new TreeSet<>(shown);
    VariableDictionary.variables().forEach(variable -> usual.add(variable.unit()));
    var table = new JsonObject();
    for (String from : usual) {
      var targets = new JsonObject();
      for (String to : shown) {
        if (!from.equals(to) && Units.convertible(from, to)) {
          Units.Conversion conversion = Units.conversion(from, to);
          double offset = conversion.apply(0);
          targets.put(to, List.of(conversion.apply(1) - offset, offset));
        }
      }
      table.put(from, targets);
    }
    return table;
  }

  /** The pattern and the remedy of each code. */
  private static JsonObject codes() {
    var table = new JsonObject();
    Codes.ALL.forEach(code ->
        table.put(code.id(), List.of(code.template().pattern(), code.template().remedy().page())));
    return table;
  }
}
