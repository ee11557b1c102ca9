package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.observation.Column;

/**
 * The lines of a mapping with {@code columns : detected}, resolved against a table. They replace
 * the detection for the columns that they name; any other mapping names none.
 */
public final class MappingOverrides {
  private final Table table;
  private final ColumnMapping mapping;
  private final Map<Integer, Column> targets = new HashMap<>();
  private final Set<Integer> ignored = new HashSet<>();
  private final Set<Integer> named = new HashSet<>();
  private final Map<Integer, List<String>> missing = new HashMap<>();
  private final Map<Integer, BigDecimal> scales = new HashMap<>();

  public MappingOverrides(Table table, ColumnMapping mapping) {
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
    for (String name : mapping.source().ignored()) {
      ignored.addAll(MappedPlanner.findAll(table, name));
      targets.remove(MappedPlanner.findExact(table, name)); // a pattern spares those with a target
    }
    named.addAll(targets.keySet());
    named.addAll(ignored);
    mapping.roles().values().stream()
        .flatMap(List::stream)
        .filter(name -> !name.equals(ColumnMapping.WILDCARD))
        .forEach(name -> named.add(index(name)));
    mapping.filters().keySet().forEach(this::index);
    mapping.columnMissing().forEach((name, codes) -> missing.put(index(name), codes));
    mapping.scales().forEach((name, factor) -> scales.put(index(name), factor));
  }

  private int index(String reference) {
    int index = MappedPlanner.findExact(table, reference);
    if (index < 0) {
      throw new FormatException(
          "the table has no column '%s'; nothing was stored: correct the mapping"
              .formatted(reference));
    }
    return index;
  }

  /** Refuses a target for a column that the table lacks; not for long and wide tables. */
  public void requireColumns() {
    mapping.values().keySet().forEach(this::index);
  }

  /** Refuses 'missing COLUMN' and 'scale' for all but the columns that they can apply to. */
  public void requireNumbers(IntPredicate applies) {
    Stream.concat(missing.keySet().stream(), scales.keySet().stream())
        .filter(index -> !applies.test(index))
        .findFirst()
        .ifPresent(
            index -> {
              throw new FormatException(
                  "beside 'columns : detected', 'missing' and 'scale' do not apply to '%s'; nothing was stored: correct the name, or remove 'columns : detected' and name all columns"
                      .formatted(table.name(index)));
            });
  }

  /** Refuses all roles but the time in its own column, for a format that defines the others. */
  public void requireOnlyTime(int index) {
    requireNumbers(any -> false);
    if (!mapping.filters().isEmpty() || !mapping.constants().isEmpty()) {
      throw new FormatException(
          "this format takes no 'where', 'require' or constant beside 'columns : detected'; nothing was stored: remove that line and name all columns");
    }
    if (!Set.of(Role.TIME).containsAll(mapping.roles().keySet())
        || !Arrays.equals(role(Role.TIME, index), new int[] {index})) {
      throw new FormatException(
          "this format has its time in '%s' and its station in its header; nothing was stored: correct only its variables, or pass --station"
              .formatted(table.name(index)));
    }
  }

  /**
   * The columns of a role: the mapping's, or else the detected ones that it gives no other use.
   *
   * @param detected negative for none
   */
  public int[] role(Role role, int... detected) {
    List<String> references = mapping.roles().get(role);
    return references == null
        ? Arrays.stream(detected).filter(index -> index >= 0 && !named.contains(index)).toArray()
        : references.stream().mapToInt(this::index).toArray();
  }

  /** As {@link #role}, for a role of one column; -1 for none. */
  public int column(Role role, int detected) {
    int[] indexes = role(role, detected);
    if (indexes.length > 1) {
      throw new FormatException(
          "several columns are given as the %s; nothing was stored: choose one, or write a complete mapping"
              .formatted(role.name().toLowerCase(Locale.ROOT)));
    }
    return indexes.length == 0 ? -1 : indexes[0];
  }

  public boolean has(Role role) {
    return mapping.roles().containsKey(role);
  }

  public @Nullable Column target(int index) {
    return targets.get(index);
  }

  /** The target of a variable of a long or wide table. */
  public @Nullable Column target(String reference) {
    return mapping.values().get(reference);
  }

  /** A column's own missing codes; null for none. */
  public @Nullable List<String> missing(int index) {
    return missing.get(index);
  }

  public @Nullable BigDecimal scale(int index) {
    return scales.get(index);
  }

  /** Whether the mapping names any variable. */
  public boolean hasTargets() {
    return !mapping.values().isEmpty();
  }

  public boolean isIgnored(int index) {
    return ignored.contains(index);
  }
}
