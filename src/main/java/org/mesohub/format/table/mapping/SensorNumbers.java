package org.mesohub.format.table.mapping;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;

/** Keeps the columns of a table apart: a second one of the same quantity is a further sensor. */
public final class SensorNumbers {
  /** Without their units, because one quantity in two units would replace itself. */
  private final Set<Column> taken = new HashSet<>();

  private final Map<Column, Integer> last = new HashMap<>();

  /** The column, or its next free sensor. */
  public Column distinct(Column column) {
    Column quantity = column.withUnit("");
    int sensor = last.getOrDefault(quantity, column.sensor());
    while (!taken.add(quantity.withSensor(sensor))) {
      sensor++;
    }
    last.put(quantity, sensor);
    return column.withSensor(sensor);
  }
}
