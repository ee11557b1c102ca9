package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;

/** Selects the records that read a table. They yield to the put's own lines and to stated units. */
final class RecalledLines {
  /** By reference. */
  final Map<String, SensorRecord> sensors = new LinkedHashMap<>();

  private final List<String> lines = new ArrayList<>();
  private final Table table;

  /**
   * @param stated the lines of the put, and the answers for exactly these headings
   * @param unitOf the unit that the put or the cells give the column at a position; may be empty
   */
  RecalledLines(Table table, Recall recall, ColumnMapping stated, IntFunction<String> unitOf) {
    this.table = table;
    if (recall.sensors().isEmpty() && recall.settings().isEmpty()) {
      return;
    }
    Set<String> named = new HashSet<>();
    stated.written().stream()
        .filter(MappingLine::assigns)
        .flatMap(line -> line.columns().stream())
        .forEach(name -> named.addAll(positions(name)));
    Set<Column> taken = new HashSet<>();
    stated.values().values().forEach(column -> taken.add(column.withUnit("")));
    GivenUnits units = GivenUnits.of(stated);
    var uses = new ColumnUses(table);
    uses.allowJoinedNames();
    for (SensorRecord recorded : recall.sensors()) {
      int index = recorded.isName() ? -1 : References.findExact(table, recorded.heading());
      boolean isPresent =
          recorded.isName()
              || (index >= 0 && table.unit(index).equalsIgnoreCase(recorded.unitCell()));
      Column column = recorded.untimed();
      if (!isPresent
          || !Collections.disjoint(named, positions(recorded.heading()))
          || (column != null && taken.contains(column.withUnit("")))) {
        continue;
      }
      SensorRecord sensor = recorded;
      if (column != null && index >= 0) {
        String given = UnitNames.code(unitOf.apply(index), column.unit()).orElse("");
        if (given.isEmpty()
            && !units.ofTable().isEmpty()
            && !StatedUnit.of(table, index).confirms(column)) {
          given = units.unitOf(column);
        }
        sensor = recorded.inUnit(given);
      }
      // What detection has settled, it can settle again with the new unit.
      if (sensor.equals(recorded) || recorded.basis() != SensorRecord.Basis.DETECTED) {
        String reference = index < 0 ? recorded.heading() : uses.reference(index);
        sensors.put(reference, sensor);
        lines.add(Target.lines(sensor, reference));
      }
    }
    recall.settings().entrySet().stream()
        .filter(one -> !one.getKey().startsWith("#") && fits(one.getValue()))
        .forEach(one -> lines.add(0, one.getValue()));
  }

  private List<String> positions(String reference) {
    List<Integer> found = References.findAll(table, reference);
    return found.isEmpty()
        ? List.of(reference)
        : found.stream().map(index -> "$" + (index + 1)).toList();
  }

  /** Whether the table has the columns of a setting. */
  private boolean fits(String line) {
    return ColumnMapping.parse(ColumnUses.DETECTED + "\n" + line).written().stream()
        .flatMap(one -> one.columns().stream())
        .allMatch(name ->
            name.equals(ColumnMapping.WILDCARD)
                || References.find(table, name) >= 0
                || sensors.containsKey(name));
  }

  String text() {
    return String.join("\n", lines);
  }
}
