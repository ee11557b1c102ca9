package org.mesohub.cli.export.dataset;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.format.ParquetFile.Field;
import org.mesohub.format.ParquetFile.Type;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** The columns that all files of a data set have: the key, then the values under their labels. */
public final class ExportSchema {
  private static final List<Field> KEYS =
      List.of(
          new Field("network", Type.TEXT),
          new Field("station", Type.TEXT),
          new Field("time", Type.TIME));

  private final List<Column> columns;
  private final List<Field> fields = new ArrayList<>(KEYS);
  private final Map<Column, Integer> positions = new HashMap<>();

  /**
   * @param found the value columns in any order
   * @param decimals names of those that need more digits than a double has
   */
  public ExportSchema(Collection<Column> found, Set<String> decimals) {
    columns =
        Stream.concat(
                VariableDictionary.mesowest().stream().filter(found::contains),
                found.stream().sorted())
            .distinct()
            .toList();
    Map<String, String> byLowerCase = new HashMap<>();
    for (Column column : columns) {
      String name = VariableDictionary.label(column);
      String other = byLowerCase.put(name.toLowerCase(Locale.ROOT), name);
      if (other != null) {
        throw new ExportException(
            "SQL cannot distinguish the columns %s and %s; use --units or --var to export one"
                .formatted(other, name));
      }
      positions.put(column, positions.size());
      fields.add(new Field(name, type(column, decimals.contains(name))));
    }
  }

  private static Type type(Column column, boolean isLong) {
    return switch (column.kind()) {
      case DECIMAL -> isLong ? Type.DECIMAL : Type.DOUBLE;
      case FLOAT32 -> Type.FLOAT;
      case TEXT -> Type.TEXT;
    };
  }

  /** All columns of a file. */
  List<Field> fields() {
    return fields;
  }

  /** Position of a value column among the {@link #fields}; -1 if it is not there. */
  int position(Column column) {
    Integer position = positions.get(column);
    return position == null ? -1 : KEYS.size() + position;
  }

  /** The type of each column by its name, in the order of a file. */
  public Map<String, String> types() {
    var types = new LinkedHashMap<String, String>();
    fields.forEach(field -> types.put(field.name(), field.type().name()));
    return types;
  }

  /**
   * The footer's keys: the variable and the unit of each value column. The key {@code units:} would
   * make a put append the unit to a label that already states it.
   */
  Map<String, String> metadata() {
    var metadata = new LinkedHashMap<String, String>();
    for (Column column : columns) {
      String name = VariableDictionary.label(column);
      metadata.put("variable:" + name, column.variable());
      if (!column.unit().isEmpty()) {
        metadata.put("units_ucum:" + name, column.unit());
      }
    }
    return metadata;
  }
}
