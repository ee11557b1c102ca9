package org.mesohub.format.layout;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.mapping.ColumnMapping;
import org.mesohub.format.mapping.ColumnMapping.Role;
import org.mesohub.format.table.Table;
import org.mesohub.observation.Column;

/**
 * The lines of a mapping with {@code columns : detected}, resolved against a table. They replace
 * the detection for the columns that they name; any other mapping names none.
 */
final class Corrections {
  private final Table table;
  private final ColumnMapping mapping;
  private final Map<Integer, Column> targets = new HashMap<>();
  private final Set<Integer> ignored = new HashSet<>();
  private final Set<Integer> named = new HashSet<>();

  Corrections(Table table, ColumnMapping mapping) {
    this.table = table;
    this.mapping = mapping;
    mapping
        .values()
        .forEach(
            (reference, target) -> {
              int index = MappedPlanner.findExact(table, reference);
              if (index >= 0) {
                targets.put(index, target);
              }
            });
    mapping.source().ignored().forEach(name -> ignored.addAll(MappedPlanner.findAll(table, name)));
    named.addAll(targets.keySet());
    named.addAll(ignored);
    mapping.roles().values().forEach(names -> names.forEach(name -> named.add(index(name))));
  }

  private int index(String reference) {
    int index = MappedPlanner.findExact(table, reference);
    if (index < 0) {
      throw new FormatException(
          "the table has no column '%s'; nothing was stored: correct the mapping"
              .formatted(reference),
          0);
    }
    return index;
  }

  /** Refuses a target for a column that the table lacks; not for long and wide tables. */
  void requireColumns() {
    mapping.values().keySet().forEach(this::index);
  }

  /** Refuses all roles but the time in its own column, for a format that defines the others. */
  void requireOnlyTime(int index) {
    if (!Set.of(Role.TIME).containsAll(mapping.roles().keySet())
        || !Arrays.equals(role(Role.TIME, index), new int[] {index})) {
      throw new FormatException(
          "this format has its time in '%s' and its station in its header; nothing was stored: correct only its variables, or pass --station"
              .formatted(table.name(index)),
          0);
    }
  }

  /**
   * The columns of a role: the mapping's, or else the detected ones that it gives no other use.
   *
   * @param detected negative for none
   */
  int[] role(Role role, int... detected) {
    List<String> references = mapping.roles().get(role);
    return references == null
        ? Arrays.stream(detected).filter(index -> index >= 0 && !named.contains(index)).toArray()
        : references.stream().mapToInt(this::index).toArray();
  }

  /** As {@link #role}, for a role of one column; -1 for none. */
  int column(Role role, int detected) {
    int[] indexes = role(role, detected);
    if (indexes.length > 1) {
      throw new FormatException(
          "several columns are given as the %s; nothing was stored: choose one, or write a complete mapping"
              .formatted(role.name().toLowerCase(Locale.ROOT)),
          0);
    }
    return indexes.length == 0 ? -1 : indexes[0];
  }

  boolean has(Role role) {
    return mapping.roles().containsKey(role);
  }

  @Nullable Column target(int index) {
    return targets.get(index);
  }

  /** The target of a variable of a long or wide table. */
  @Nullable Column target(String reference) {
    return mapping.values().get(reference);
  }

  boolean isIgnored(int index) {
    return ignored.contains(index);
  }
}
