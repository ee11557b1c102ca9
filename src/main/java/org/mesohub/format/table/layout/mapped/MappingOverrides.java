package org.mesohub.format.table.layout.mapped;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Answers;
import org.mesohub.format.FormatException;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.format.SourceHints;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableSettings;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.layout.columns.StationColumn;
import org.mesohub.format.table.layout.columns.UnitColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.observation.Column;

/**
 * Writes the {@link ColumnTable} of a table, and resolves it against its cells. What that says
 * replaces detection for the columns that it names.
 */
public final class MappingOverrides {
  /** Lines that say nothing about the rows. */
  private static final Set<String> UNUSED =
      Set.of("columns", "name", "state", "country", "status", "timezone");

  private final Table table;
  private final ColumnTable columns;
  public final ColumnMapping mapping;
  private final Map<Integer, Column> targets = new HashMap<>();
  private final Set<Integer> ignored = new HashSet<>();
  private final Set<Integer> named = new HashSet<>();

  public final Proposals proposals;

  final TableKey key;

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
    this.unitColumns = UnitColumns.of(table);
    TableContext context = table.context();
    Answers answers = context.options().answers();
    SourceHints hints = context.options().hints();
    this.key = key(given, profile, station);
    context.recall(answers.records().table(key));
    this.columns =
        new ColumnTable(table.names())
            .write(given)
            .option("timeFormat", hints.settings().timeFormat())
            .option("decimal", hints.settings().decimal())
            .option("zone", hints.zone() == null ? "" : hints.zone().getId());
    for (ColumnOrigin origin : Answers.ORIGINS) {
      columns.write(origin, answers.given().of(origin, key.network(), key.headings()));
    }
    writeRecords(context.recall());
    // Where the rows name their stations, a series may be running at any station of the network.
    String own = context.settings().station();
    this.proposals =
        new Proposals(
            answers,
            context.sink(),
            key.network(),
            key.stations().contains(own) ? own : "",
            key.headings());
    context.columns = columns;
    context.isStored = proposals::isStored;
    context.recall().readBy(columns);
    this.mapping = columns.mapping();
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

  /** The network of the first row, and the stations of the first rows. */
  private TableKey key(ColumnMapping given, String profile, String titled) {
    TableSettings settings = table.context().settings();
    int networks = first(given, Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK));
    int ids = first(given, Role.STATION, StationColumn.of(table, index -> true));
    String network =
        Stream.of(
                networks < 0 || table.rows().isEmpty() ? "" : table.rows().get(0).cell(networks),
                settings.network())
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse(table.context().options().defaultNetwork());
    List<String> stations =
        (ids < 0 || !titled.isEmpty() ? List.<String>of() : table.values(ids))
            .stream().filter(id -> !id.isEmpty()).distinct().limit(TableKey.STATIONS_MAX).toList();
    return new TableKey(
        network,
        stations.isEmpty() ? List.of(titled.isEmpty() ? settings.station() : titled) : stations,
        table.signature(),
        profile);
  }

  /** The first column that a mapping names for a role. */
  private int first(ColumnMapping given, Role role, int otherwise) {
    List<String> stated = given.roles().get(role);
    return stated == null ? otherwise : References.findExact(table, stated.get(0));
  }

  /**
   * Adds the records whose columns the table has, each in the unit that the put or a cell gives.
   */
  private void writeRecords(Recall recall) {
    GivenUnits given =
        recall.sensors().isEmpty() ? GivenUnits.NONE : GivenUnits.of(columns.mapping());
    var uses = new ColumnUses(table);
    uses.allowJoinedNames();
    Map<String, SensorRecord> present = new LinkedHashMap<>();
    for (SensorRecord recorded : recall.sensors()) {
      int index = recorded.isName() ? -1 : References.findExact(table, recorded.heading());
      if (recorded.isName()) {
        present.put(recorded.heading(), recorded);
      } else if (index >= 0 && table.unit(index).equalsIgnoreCase(recorded.unitCell())) {
        SensorRecord sensor = inGivenUnit(recorded, index, given);
        // What detection has settled, it can settle again with the new unit.
        if (sensor.equals(recorded) || recorded.basis() != SensorRecord.Basis.DETECTED) {
          present.put(uses.reference(index), sensor);
        }
      }
    }
    recall
        .settings()
        .forEach((subject, line) -> {
          if (subject.equals(GivenUnits.KEY)) {
            columns.write(
                ColumnOrigin.RECORD,
                GivenUnits.of(ColumnTable.parse(line)).borneOutBy(recall.sensors()));
          } else if (!subject.startsWith("#") && hasColumnsOf(line, present.keySet())) {
            columns.write(ColumnOrigin.RECORD, line);
          }
        });
    present.forEach((reference, sensor) -> columns.write(sensor, reference));
  }

  private SensorRecord inGivenUnit(SensorRecord recorded, int index, GivenUnits given) {
    Column column = recorded.untimed();
    if (column == null) {
      return recorded;
    }
    String unit = UnitNames.code(statedUnit(index, given), column.unit()).orElse("");
    boolean isOpen =
        unit.isEmpty()
            && !given.ofTable().isEmpty()
            && !StatedUnit.of(table, index).confirms(column);
    return recorded.inUnit(isOpen ? given.unitOf(column) : unit);
  }

  private boolean hasColumnsOf(String setting, Set<String> names) {
    return ColumnTable.parse(setting).written().stream()
        .flatMap(line -> line.columns().stream())
        .allMatch(name ->
            name.equals(ColumnMapping.WILDCARD)
                || References.find(table, name) >= 0
                || names.contains(name));
  }

  /** The unit that the put gives to one column; may be empty. */
  String givenUnit(int index) {
    return givenUnit(index, units);
  }

  private String givenUnit(int index, GivenUnits given) {
    return given.byColumn().entrySet().stream()
        .filter(line -> References.findExact(table, line.getKey()) == index)
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  /** The unit that the put, or the rows, give a column besides its heading; may be empty. */
  public String statedUnit(int index) {
    return statedUnit(index, units);
  }

  private String statedUnit(int index, GivenUnits given) {
    String own = givenUnit(index, given);
    if (!own.isEmpty()) {
      return own;
    }
    Integer beside = unitColumns.get(index);
    return beside == null
        ? StatedUnit.inCells(table.values(index))
        : table.values(beside).stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
  }

  /** The record by which a column or name is read; null for none. */
  public @Nullable SensorRecord recalled(String reference) {
    return columns.record(reference);
  }

  /** Whether a column is read as detection has settled it in an earlier file. */
  public boolean wasDetected(String reference) {
    SensorRecord sensor = recalled(reference);
    return sensor != null && sensor.basis() == SensorRecord.Basis.DETECTED;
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
        && !columns.settles("$0" + (index + 1), ColumnOrigin.MAPPING::equals);
  }

  /** What gives a column or name its use; null if detection does. */
  ColumnTable.@Nullable Entry use(int index, String reference) {
    return columns.use(index < 0 ? reference : "$0" + (index + 1));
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
