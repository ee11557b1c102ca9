package org.mesohub.weather.overview;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.check.Housekeeping;

/** The current values of a station. Immutable. */
public final class Current {

  private final Value[] values;
  private final Index index;

  /** Makes the values of many stations; those with the same columns share their index. */
  public static final class Factory {
    private final Map<List<Column>, Index> indexes = new HashMap<>();

    /**
     * @param values the preferred columns first
     */
    public Current of(List<Value> values) {
      var columns = new ArrayList<Column>(values.size());
      values.forEach(value -> columns.add(value.column()));
      return new Current(values.toArray(new Value[0]), indexes.computeIfAbsent(columns, Index::of));
    }
  }

  /**
   * @param battery negative for none
   */
  private record Index(Map<String, Integer> byName, int battery) {
    static Index of(List<Column> columns) {
      var byName = new HashMap<String, Integer>();
      int battery = -1;
      for (int at = 0; at < columns.size(); at++) {
        Column column = columns.get(at);
        byName.putIfAbsent(column.variable(), at);
        byName.putIfAbsent(VariableNames.of(column), at);
        // A voltage says more than a level or a warning bit.
        if (Housekeeping.isBattery(column)
            && (battery < 0 || (isVoltage(column) && !isVoltage(columns.get(battery))))) {
          battery = at;
        }
      }
      return new Index(byName, battery);
    }

    private static boolean isVoltage(Column column) {
      return column.unit().endsWith("V");
    }
  }

  private Current(Value[] values, Index index) {
    this.values = values;
    this.index = index;
  }

  /**
   * @param name a variable, for its preferred column, or a column as tables name it
   */
  @Nullable Value get(String name) {
    Integer at = index.byName.get(name);
    return at == null ? null : values[at];
  }

  @Nullable Value battery() {
    return index.battery < 0 ? null : values[index.battery];
  }

  Stream<String> variables() {
    return Stream.of(values).map(value -> value.column().variable());
  }

  /** The preferred columns first. */
  public List<Value> values() {
    return List.of(values);
  }
}
