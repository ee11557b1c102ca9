package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.columns.SeriesOwner;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;

/**
 * The lines of a mapping with {@code columns : detected}, resolved against a table. They replace
 * the detection for the columns that they name; any other mapping names none.
 */
public final class MappingOverrides {
  /** Lines that say nothing about the rows. */
  private static final Set<String> UNUSED =
      Set.of("columns", "name", "state", "country", "status", "timezone");

  private final Table table;
  private final ColumnMapping given;
  public final ColumnMapping mapping;
  private final Map<Integer, Column> targets = new HashMap<>();
  private final Set<Integer> ignored = new HashSet<>();
  private final Set<Integer> named = new HashSet<>();

  public final Proposals proposals;

  /** Adds the remembered answers for the table to the sender's lines. */
  public MappingOverrides(Table table, ColumnMapping given) {
    this.table = table;
    this.given = given;
    TableContext context = table.context();
    SeriesOwner owner = owner();
    this.proposals =
        new Proposals(
            context.options().answers(),
            context.sink(),
            owner.network(),
            owner.station(),
            table.signature());
    String answered = proposals.answered();
    this.mapping = answered.isBlank() ? given : merged(answered);
    applySettings(mapping, context);
    mapping
        .values()
        .forEach(
            (reference, target) -> {
              int index = References.findExact(table, reference);
              if (index >= 0) {
                targets.put(index, target);
              }
            });
    for (String name : mapping.source().ignored()) {
      ignored.addAll(References.findAll(table, name));
      targets.remove(References.findExact(table, name)); // a pattern spares those with a target
    }
    named.addAll(targets.keySet());
    named.addAll(ignored);
    mapping.roles().values().stream()
        .flatMap(List::stream)
        .filter(name -> !name.equals(ColumnMapping.WILDCARD))
        .forEach(name -> named.add(index(name)));
    mapping.filters().keySet().forEach(this::index);
  }

  private SeriesOwner owner() {
    List<String> stated = given.roles().get(Role.NETWORK);
    int index = stated == null ? table.indexOfKey(KeyHeadings.NETWORK) : index(stated.get(0));
    return SeriesOwner.of(table, index, given.roles().containsKey(Role.STATION));
  }

  /** An answer yields to the sender's line, or a later answer, for the same setting or column. */
  private ColumnMapping merged(String answered) {
    List<MappingLine> lines = new ArrayList<>(given.written());
    List<Target> variables = new ArrayList<>();
    Set<String> settled = new HashSet<>();
    lines.stream().filter(MappingLine::assigns).forEach(line -> settled.addAll(positions(line)));
    List<ColumnMapping> answers =
        answered
            .lines()
            .map(text -> ColumnMapping.parse(ColumnUses.DETECTED + "\n" + text))
            .toList();
    Set<String> targeted = new HashSet<>();
    for (int i = answers.size() - 1; i >= 0; i--) {
      ColumnMapping answer = answers.get(i);
      MappingLine line = lastLine(answer);
      List<String> columns = answer.filters().isEmpty() ? positions(line) : List.of();
      // A scale belongs to a later variable, unless that replaces an earlier one.
      boolean precedesVariable =
          !line.assigns()
              && !Collections.disjoint(columns, targeted)
              && answers.subList(0, i).stream()
                  .map(MappingOverrides::lastLine)
                  .filter(MappingLine::assigns)
                  .allMatch(earlier -> Collections.disjoint(positions(earlier), columns));
      if ((!precedesVariable && !Collections.disjoint(columns, settled))
          || (!answer.targets().isEmpty() && settled.containsAll(line.columns()))) {
        continue;
      }
      if (!answer.targets().isEmpty()) {
        variables.addAll(0, answer.targets());
        targeted.addAll(columns);
      } else if (line.key().equals("ignore")
          || lines.stream().noneMatch(other -> other.key().equals(line.key()))) {
        lines.add(line);
      } else {
        continue;
      }
      if (line.assigns()) {
        // Patterns such as T_* and T_max_* overlap, and each has its own answer.
        boolean isPattern = !answer.targets().isEmpty() && columns.size() > 1;
        settled.addAll(isPattern ? line.columns() : columns);
      }
    }
    // The sender's own targets keep their sensors.
    var sensors = new SensorNumbers();
    given.values().values().forEach(sensors::distinct);
    if (!given.values().isEmpty()) {
      variables.replaceAll(target -> target.with(sensors.distinct(target.column())));
    }
    return ColumnMapping.parse(
        lines.stream()
            .map(MappingLine::text)
            .collect(Collectors.joining("\n", ColumnUses.DETECTED + "\n", "")),
        variables);
  }

  private static MappingLine lastLine(ColumnMapping answer) {
    return answer.written().get(answer.written().size() - 1);
  }

  /** The columns of a line by position; a name in a long table stays as it is. */
  private List<String> positions(MappingLine line) {
    if (line.key().equals("station") && line.columns().contains(ColumnMapping.WILDCARD)) {
      return List.of();
    }
    List<String> found =
        line.columns().stream()
            .flatMap(name -> References.findAll(table, name).stream())
            .map(index -> "$" + (index + 1))
            .toList();
    return found.isEmpty() ? line.columns() : found;
  }

  static void applySettings(ColumnMapping mapping, TableContext context) {
    ColumnMapping.Settings stated = mapping.settings();
    context.complete(
        mapping.roleConstants().getOrDefault(Role.STATION, ""),
        stated.zone(),
        stated.timeFormat(),
        stated.decimal(),
        stated.missing());
  }

  /** The lines that a complete mapping takes over as they are. */
  public List<String> settings() {
    return mapping.written().stream()
        .filter(line -> !line.assigns() && !UNUSED.contains(line.key()))
        .map(MappingLine::text)
        .toList();
  }

  public boolean hasScale(int index) {
    return mapping.scales().keySet().stream()
        .anyMatch(name -> References.findAll(table, name).contains(index));
  }

  private int index(String reference) {
    int index = References.findExact(table, reference);
    if (index < 0) {
      throw References.absent(reference);
    }
    return index;
  }

  /** Refuses a line for a column that the table lacks; not for long and wide tables. */
  public void requireColumns() {
    Stream.of(mapping.values(), mapping.scales(), mapping.columnMissing())
        .flatMap(byColumn -> byColumn.keySet().stream())
        .forEach(this::index);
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

  /** Whether a column's target comes from an answer, and not from the sender's mapping. */
  public boolean isAnswered(int index) {
    return targets.containsKey(index)
        && given.values().keySet().stream()
            .noneMatch(name -> References.findExact(table, name) == index);
  }

  /** The target of a variable of a long or wide table. */
  public @Nullable Column target(String reference) {
    return mapping.values().get(reference);
  }

  /** Whether the mapping names any variable. */
  public boolean hasTargets() {
    return !mapping.values().isEmpty();
  }

  public boolean isIgnored(int index) {
    return ignored.contains(index);
  }
}
