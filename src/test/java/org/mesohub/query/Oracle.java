package org.mesohub.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Named;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.segment.RowKey;
import org.mesohub.segment.Tombstone;

/**
 * Answers queries over the plain list of versions, row by row. It keeps what it has folded, so a
 * world that changes needs a new oracle.
 */
final class Oracle {
  private final World world;
  private final Set<String> owned;
  private final BiPredicate<BoundingBox, StationKey> listed;
  private final Map<Long, TreeMap<RowKey, History>> histories = new HashMap<>();
  private final Map<Long, OracleEdits> edits = new HashMap<>();
  private final Map<Version, StationKey> storedIds = new IdentityHashMap<>();
  private List<Version> versions;

  /** The existing versions of one key, folded on first use. */
  private final class History {
    final List<Version> versions = new ArrayList<>();
    private OracleRow row;

    Version newest() {
      return ranked(versions).get(versions.size() - 1);
    }

    OracleRow row() {
      return row == null ? row = fold(ranked(versions)) : row;
    }
  }

  /**
   * @param listed whether a list has a station in a box
   */
  Oracle(World world, Set<String> owned, BiPredicate<BoundingBox, StationKey> listed) {
    this.listed = listed;
    this.world = world;
    this.owned = owned;
  }

  /** All versions that days list, resolved, in key order, then commit, then position. */
  List<Version> versions() {
    return versions == null ? versions = listed() : versions;
  }

  private List<Version> listed() {
    var all = new ArrayList<Version>();
    world.days.forEach(
        (day, refs) ->
            refs.forEach(ref -> world.of(ref, day).forEach(v -> all.add(resolved(v, ref)))));
    all.sort(Comparator.comparing(Version::key).thenComparingLong(v -> v.origin().commit()));
    return all;
  }

  static Version resolved(Version v, RunRef ref) {
    return new Version(
        v.key(), v.cells(), v.origin().resolve(ref.commit(), ref.commitTimeMicros()));
  }

  private boolean exists(Version v, long asOf) {
    if (v.origin().commit() > asOf) {
      return false;
    }
    for (Tombstone t : world.tombstones) {
      if (t.commit() <= asOf
          && v.origin().commit() < t.commit()
          && t.range().contains(v.key().timeMicros())
          && t.covers(v.key().station())) {
        return false;
      }
    }
    return true;
  }

  private TreeMap<RowKey, History> byKey(long asOf) {
    return histories.computeIfAbsent(
        asOf,
        absent -> {
          var byKey = new TreeMap<RowKey, History>();
          for (Version v :
              underCurrentIds(versions().stream().filter(v -> exists(v, asOf)).toList(), asOf)) {
            byKey.computeIfAbsent(v.key(), k -> new History()).versions.add(v);
          }
          return byKey;
        });
  }

  private OracleEdits edits(long asOf) {
    return edits.computeIfAbsent(asOf, absent -> new OracleEdits(world, asOf));
  }

  private OracleEdits.Reviewed review(OracleRow row, Query query, long asOf) {
    List<Version> versions = ranked(byKey(asOf).get(row.key()).versions);
    var cells = new TreeMap<Column, Object>();
    var ids = new HashMap<Column, StationKey>();
    BiPredicate<Version, Column> isBad =
        (v, column) ->
            edits(asOf)
                .removes(query, new RowKey(storedIds.get(v), row.key().timeMicros()), column);
    for (Version v : versions) {
      var own = new TreeMap<>(v.cells());
      for (Version rival : versions) {
        rival
            .cells()
            .forEach(
                (column, cell) -> {
                  if (!storedIds.get(rival).equals(storedIds.get(v))
                      && !cell.equals(Cell.MISSING)
                      && isBad.test(v, column)
                      && !isBad.test(rival, column)) {
                    own.keySet().removeIf(column::supersedes);
                  }
                });
      }
      lay(own, cells);
      own.keySet().forEach(column -> ids.put(column, storedIds.get(v)));
    }
    return edits(asOf)
        .review(
            query.history() ? row : new OracleRow(row.key(), cells, row.flags(), row.origin()),
            query,
            ids::get);
  }

  /** In commit order; within a commit, the current id comes last. */
  private List<Version> underCurrentIds(List<Version> stored, long asOf) {
    Function<Version, List<StationKey>> ids = v -> edits(asOf).idsAt(v.key());
    return stored.stream()
        .sorted(
            Comparator.<Version>comparingLong(v -> v.origin().commit())
                .thenComparingInt(v -> -ids.apply(v).indexOf(v.key().station())))
        .map(
            v -> {
              var renamed = new Version(edits(asOf).current(v.key()), v.cells(), v.origin());
              storedIds.put(renamed, v.key().station());
              return renamed;
            })
        .toList();
  }

  /** The rows with the origins of their newest versions. */
  List<OracleRow> stamped(List<OracleRow> rows, long asOf) {
    TreeMap<RowKey, History> byKey = byKey(asOf);
    return rows.stream()
        .map(
            r -> new OracleRow(r.key(), r.cells(), r.flags(), byKey.get(r.key()).newest().origin()))
        .toList();
  }

  private List<Version> ranked(List<Version> versions) {
    var ranked = new ArrayList<>(versions);
    ranked.sort(
        Comparator.<Version, Boolean>comparing(
                v -> owned.contains(v.key().station().network() + "\t" + v.origin().cluster()))
            .thenComparingLong(v -> v.origin().originTimeMicros())
            .thenComparing(v -> v.origin().cluster())
            .thenComparingLong(v -> v.origin().commit()));
    return ranked;
  }

  private static OracleRow fold(List<Version> ranked) {
    var cells = new TreeMap<Column, Object>();
    ranked.forEach(v -> lay(v.cells(), cells));
    Version newest = ranked.get(ranked.size() - 1);
    return new OracleRow(newest.key(), cells, flags(newest), null);
  }

  /** Lays newer cells over those of a row. */
  static void lay(Map<Column, Object> newer, Map<Column, Object> row) {
    Column[] columns = newer.keySet().toArray(Column[]::new);
    row.keySet().removeIf(old -> isReplaced(old, columns));
    row.putAll(newer);
  }

  private static boolean isReplaced(Column older, Column[] newer) {
    for (Column column : newer) {
      if (replaces(column, older)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a value takes the place of another of the same sensor, or of what was said of it. */
  static boolean replaces(Column newer, Column older) {
    boolean isNumber = older.kind() != ValueKind.TEXT;
    return newer.kind() != ValueKind.TEXT
        && newer.level().equals(older.level())
        && newer.sensor() == older.sensor()
        && newer.intervalSeconds() == older.intervalSeconds()
        && older.variable().equals(isNumber ? newer.variable() : newer.variable() + "_qc");
  }

  private static int flags(Version v) {
    return v.key().timeMicros() > v.origin().originTimeMicros() ? 1 : 0;
  }

  List<OracleRow> rows(Selection selection, long asOf) {
    return rows(Query.of(selection), asOf);
  }

  /** The rows that match after their review, as they are stored. */
  List<OracleRow> rows(Query query, long asOf) {
    Selection selection = query.selection();
    Predicate<RowKey> selected =
        key ->
            edits(asOf).idsOf(key.station()).stream()
                .anyMatch(id -> selects(selection, new RowKey(id, key.timeMicros())));
    return rows(selected, asOf).stream()
        .filter(row -> matches(review(row, query, asOf).row(), selection))
        .toList();
  }

  List<OracleRow> rows(Predicate<RowKey> keys, long asOf) {
    return byKey(asOf).entrySet().stream()
        .filter(entry -> keys.test(entry.getKey()))
        .map(entry -> entry.getValue().row())
        .toList();
  }

  List<OracleRow> query(Query query) {
    long asOf = query.asOfCommit() == 0 ? Long.MAX_VALUE : query.asOfCommit();
    List<OracleRow> rows = rows(query, asOf);
    if (query.history()) {
      rows =
          rows.stream()
              .flatMap(row -> byKey(asOf).get(row.key()).versions.stream())
              .map(v -> new OracleRow(v.key(), v.cells(), flags(v), v.origin()))
              .toList();
    }
    if (query.stamped()) {
      rows = stamped(rows, asOf);
    }
    return project(
        rows.stream().limit(query.limit() == 0 ? Long.MAX_VALUE : query.limit()).toList(),
        query,
        asOf);
  }

  List<OracleRow> latest(Selection selection, List<String> variables, String units) {
    return latest(Query.builder(selection).variables(variables).units(units).build());
  }

  List<OracleRow> latest(Query query) {
    long asOf = query.asOfCommit() == 0 ? Long.MAX_VALUE : query.asOfCommit();
    Map<StationKey, OracleRow> latest = new TreeMap<>();
    for (OracleRow row : rows(query, asOf)) {
      OracleRow known = latest.get(row.key().station());
      if (known == null || known.key().timeMicros() < row.key().timeMicros()) {
        latest.put(row.key().station(), row);
      }
    }
    List<OracleRow> rows = List.copyOf(latest.values());
    return project(query.stamped() ? stamped(rows, asOf) : rows, query, asOf);
  }

  private static boolean selects(Selection selection, RowKey key) {
    StationKey station = key.station();
    return selection.range().contains(key.timeMicros())
        && (selection.networks().isEmpty() || selection.networks().contains(station.network()))
        && (selection.stations().isEmpty()
            || selection.stations().stream().anyMatch(s -> s.matches(station)));
  }

  private boolean matches(OracleRow row, Selection selection) {
    return inBox(row, selection.bbox())
        && selection.where().stream().allMatch(c -> satisfies(row, c));
  }

  private boolean inBox(OracleRow row, BoundingBox box) {
    if (box == null) {
      return true;
    }
    Object lat = row.cells().get(Column.decimal("latitude", 0, "deg"));
    Object lon = row.cells().get(Column.decimal("longitude", 0, "deg"));
    return lat instanceof Decimal a && lon instanceof Decimal o
        ? box.contains(o.toDouble(), a.toDouble())
        : listed.test(box, row.key().station());
  }

  private static boolean satisfies(OracleRow row, Condition condition) {
    Named named = VariableDictionary.named(condition.variable()).orElseThrow();
    String unit =
        condition.unit().isEmpty()
            ? named.column().unit()
            : Units.code(condition.unit()).orElseThrow();
    int interval = named.column().intervalSeconds();
    for (Map.Entry<Column, Object> cell : row.cells().entrySet()) {
      if (cell.getKey().variable().equals(named.variable().id())
          && (interval == 0 || cell.getKey().intervalSeconds() == interval)
          && !cell.getValue().equals(Cell.MISSING)
          && satisfies(cell.getKey(), cell.getValue(), unit, condition)) {
        return true;
      }
    }
    return false;
  }

  private static boolean satisfies(Column column, Object value, String unit, Condition condition) {
    if (value instanceof String text) {
      boolean in = condition.values().contains(text.substring(1));
      return in == (condition.op() != Condition.Op.NE);
    }
    List<Integer> orders = new ArrayList<>();
    for (String constant : condition.values()) {
      if (value instanceof Decimal decimal && column.unit().equals(unit)) {
        orders.add(new BigDecimal(decimal.toString()).compareTo(new BigDecimal(constant)));
      } else if (value instanceof Float f && column.unit().equals(unit)) {
        orders.add(Float.compare(f, Float.parseFloat(constant)));
      } else if (value instanceof Decimal decimal) {
        Decimal shown = Units.convert(decimal, column.unit(), unit);
        orders.add(new BigDecimal(shown.toString()).compareTo(new BigDecimal(constant)));
      } else {
        orders.add(
            Double.compare(
                Units.convert((double) (Float) value, column.unit(), unit),
                Double.parseDouble(constant)));
      }
    }
    int order = orders.get(0);
    return switch (condition.op()) {
      case EQ -> order == 0;
      case NE -> order != 0;
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      case GE -> order >= 0;
      case IN -> orders.contains(0);
    };
  }

  /** MesoWest's columns first, in their order. */
  static List<Column> inPlanOrder(Collection<Column> columns) {
    List<Column> mesowest = VariableDictionary.mesowest();
    return columns.stream()
        .sorted(
            Comparator.<Column>comparingInt(
                    c -> mesowest.contains(c) ? mesowest.indexOf(c) : Integer.MAX_VALUE)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private List<OracleRow> project(Collection<OracleRow> rows, Query query, long asOf) {
    var ids = new HashSet<String>();
    for (String name : query.quality().stored(query.variables())) {
      ids.add(VariableDictionary.named(name).orElseThrow().variable().id());
    }
    var columns = new HashSet<Column>();
    rows.forEach(row -> columns.addAll(row.cells().keySet()));
    var targets = new LinkedHashMap<Column, Column>();
    for (Column column : inPlanOrder(columns)) {
      if (ids.isEmpty() || ids.contains(column.variable())) {
        targets.put(column, target(column, query.units()));
      }
    }
    return rows.stream().map(row -> marked(review(row, query, asOf), targets, query)).toList();
  }

  private static OracleRow marked(
      OracleEdits.Reviewed reviewed, Map<Column, Column> targets, Query query) {
    OracleRow row = project(reviewed.row(), targets);
    boolean marks = query.quality() == Quality.MARK || query.rules() == RuleMode.WITHOUT_BAD;
    var failed = new ArrayList<String>();
    var adjusted = new ArrayList<String>();
    targets.forEach(
        (column, target) -> {
          if (marks && reviewed.failed().containsKey(column)) {
            failed.add(VariableDictionary.label(target) + ":" + reviewed.failed().get(column));
          }
          if (reviewed.adjusted().contains(column)) {
            adjusted.add(VariableDictionary.label(target));
          }
        });
    if (!failed.isEmpty()) {
      row.cells().put(Quality.FAILED_CHECKS, OracleRow.list(failed));
    }
    if (!adjusted.isEmpty()) {
      row.cells().put(Quality.ADJUSTED, OracleRow.list(adjusted));
    }
    return row;
  }

  /** Of the columns that share a target, the first with a value fills it. */
  private static OracleRow project(OracleRow row, Map<Column, Column> targets) {
    var stored = new HashMap<>(row.cells());
    var cells = new HashMap<Column, Object>();
    targets.forEach(
        (column, target) -> {
          Object value = stored.get(column);
          if (value != null && cells.getOrDefault(target, Cell.MISSING).equals(Cell.MISSING)) {
            cells.put(target, convert(value, column.unit(), target.unit()));
          }
        });
    return new OracleRow(row.key(), cells, row.flags(), row.origin());
  }

  private static Column target(Column column, String units) {
    if (units.equals("source") || column.kind() == ValueKind.TEXT) {
      return column;
    }
    String unit =
        VariableDictionary.unit(
            VariableDictionary.variable(column.variable()).orElseThrow(),
            UnitSystem.parse(units).orElseThrow());
    return unit.isEmpty()
        ? column
        : new Column(
            column.variable(),
            column.level(),
            column.sensor(),
            column.intervalSeconds(),
            unit,
            column.kind());
  }

  private static Object convert(Object value, String from, String to) {
    if (value instanceof Decimal decimal) {
      return Units.convert(decimal, from, to);
    }
    return value instanceof Float f && !from.equals(to)
        ? (Object) (float) Units.convert((double) f, from, to)
        : value;
  }
}
