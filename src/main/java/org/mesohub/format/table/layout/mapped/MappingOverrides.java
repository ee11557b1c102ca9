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
import org.mesohub.format.Answers;
import org.mesohub.format.FormatException;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.columns.SeriesOwner;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.layout.columns.UnitColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.GivenUnits;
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

  final SensorRecords.TableKey key;

  /** By the position of a column, that of the column with its unit. */
  final Map<Integer, Integer> unitColumns;

  public final GivenUnits units;

  /**
   * Adds the answers and the records of the table to the sender's lines.
   *
   * @param profile the one that reads the table; empty for none
   * @param station the one that its header names; may be empty
   */
  public MappingOverrides(Table table, ColumnMapping given, String profile, String station) {
    this.table = table;
    this.given = given;
    this.unitColumns = UnitColumns.of(table);
    TableContext context = table.context();
    Answers answers = context.options().answers();
    SeriesOwner owner =
        SeriesOwner.of(
            table,
            key(Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK)),
            key(Role.STATION, -1),
            station);
    List<String> signature = table.signature();
    this.key = new SensorRecords.TableKey(owner.network(), owner.stations(), signature, profile);
    context.recall(answers.records().table(key));
    this.proposals =
        new Proposals(answers, context.sink(), owner.network(), owner.station(), signature);
    String answered = proposals.answered();
    ColumnMapping stated = answered.isBlank() ? given : merged(answered);
    GivenUnits own = GivenUnits.of(stated);
    var recalled =
        new RecalledLines(table, context.recall(), stated, index -> statedUnit(index, own));
    context.recalled = recalled.sensors;
    this.mapping =
        recalled.text().isEmpty() ? stated : merged((recalled.text() + "\n" + answered).strip());
    this.units = GivenUnits.of(mapping);
    applySettings(mapping, context);
    mapping
        .values()
        .forEach((reference, target) -> {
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

  /** The first column that the sender names for a role. */
  private int key(Role role, int otherwise) {
    List<String> stated = given.roles().get(role);
    return stated == null ? otherwise : References.findExact(table, stated.get(0));
  }

  /** The unit that the put, or the rows, give a column besides its heading; may be empty. */
  public String statedUnit(int index) {
    return statedUnit(index, units);
  }

  private String statedUnit(int index, GivenUnits given) {
    for (Map.Entry<String, String> line : given.byColumn().entrySet()) {
      if (References.findExact(table, line.getKey()) == index) {
        return line.getValue();
      }
    }
    Integer beside = unitColumns.get(index);
    return beside == null
        ? StatedUnit.inCells(table.values(index))
        : table.values(beside).stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
  }

  /** The record by which a column or name is read; null for none. */
  public @Nullable SensorRecord recalled(String reference) {
    return table.context().recalled.get(reference);
  }

  /** Whether a column is read as detection has settled it in an earlier file. */
  public boolean wasDetected(String reference) {
    SensorRecord sensor = recalled(reference);
    return sensor != null && sensor.basis() == SensorRecord.Basis.DETECTED;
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
    return answer.written().getLast();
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
        .filter(line -> !line.assigns() && !UNUSED.contains(line.key()) && !GivenUnits.isLine(line))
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
    Stream.of(mapping.values(), mapping.scales(), mapping.columnMissing(), units.byColumn())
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

  /** Whether the put's own mapping or answers, rather than a record, name a column. */
  boolean isStated(int index, String reference) {
    return recalled(reference) == null
        && (mapping.values().containsKey(reference) || targets.containsKey(index));
  }

  /** The target of a variable of a long or wide table. */
  public @Nullable Column target(String reference) {
    return mapping.values().get(reference);
  }

  /** Whether the sender, now or earlier, has named any variable. */
  public boolean hasTargets() {
    return !mapping.values().keySet().stream().allMatch(this::wasDetected);
  }

  public boolean isIgnored(int index) {
    return ignored.contains(index);
  }
}
