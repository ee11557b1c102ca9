package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.oracle.Channel;
import org.mesohub.storage.scan.oracle.Dictionary;
import org.mesohub.storage.scan.oracle.Digits;
import org.mesohub.storage.scan.oracle.Edit;
import org.mesohub.storage.scan.oracle.Key;
import org.mesohub.storage.scan.oracle.Keys;
import org.mesohub.storage.scan.oracle.QueryOracle;
import org.mesohub.storage.scan.oracle.Request;
import org.mesohub.storage.scan.oracle.Row;
import org.mesohub.storage.scan.oracle.Span;
import org.mesohub.storage.scan.oracle.Stamp;
import org.mesohub.storage.scan.oracle.Station;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/**
 * Converts between the product's types and those of {@link QueryOracle}, and has no rule of its
 * own. It copies a world, so a world that changes needs a new adapter.
 */
final class OracleAdapter {
  private final QueryOracle oracle;
  private final BiPredicate<BoundingBox, StationKey> listed;

  /**
   * @param listed whether a list has a station in a box
   */
  OracleAdapter(World world, Set<String> owned, BiPredicate<BoundingBox, StationKey> listed) {
    var versions = new ArrayList<Row>();
    world.days.forEach((day, refs) ->
        refs.forEach(ref -> world.of(ref, day).forEach(v -> versions.add(plain(v, ref)))));
    List<QueryOracle.Deletion> deletions =
        world.tombstones.stream()
            .map(t ->
                new QueryOracle.Deletion(t.commit(), keys(t.range(), t.networks(), t.stations())))
            .toList();
    List<Edit> edits =
        world.edits.stream()
            .map(e ->
                new Edit(
                    e.stamp().commit(), plain(e.station()), plain(e.period()), plain(e.change())))
            .toList();
    this.oracle = new QueryOracle(versions, deletions, edits, owned);
    this.listed = listed;
  }

  /** All versions that days list, resolved, in key order, then commit, then position. */
  List<Version> versions() {
    return oracle.versions().stream().map(OracleAdapter::version).toList();
  }

  List<ResultRow> rows(Selection selection, long asOf) {
    return rows(Query.of(selection), asOf);
  }

  /** The rows that match after their review, as they are stored. */
  List<ResultRow> rows(Query query, long asOf) {
    return results(oracle.rows(request(query, asOf)));
  }

  List<ResultRow> rows(Predicate<RowKey> keys, long asOf) {
    return results(oracle.rows(key -> keys.test(product(key)), asOf));
  }

  List<ResultRow> query(Query query) {
    return results(oracle.query(request(query, zeroAsMax(query.asOfCommit()))));
  }

  List<ResultRow> latest(Selection selection, List<String> variables, String units) {
    return latest(Query.builder(selection).variables(variables).units(units).build());
  }

  List<ResultRow> latest(Query query) {
    return results(oracle.latest(request(query, zeroAsMax(query.asOfCommit()))));
  }

  /** The rows with the origins of their newest versions. */
  List<ResultRow> stamped(List<ResultRow> rows, long asOf) {
    return rows.stream()
        .map(r ->
            new ResultRow(
                r.key(), r.cells(), r.flags(), product(oracle.stamp(plain(r.key()), asOf))))
        .toList();
  }

  static Version resolved(Version version, RunRef ref) {
    return version(plain(version, ref));
  }

  /** Lays newer cells over those of a row. */
  static void lay(Map<Column, Object> newer, Map<Column, Object> row) {
    var cells = plainCells(row);
    Row.lay(plainCells(newer), cells);
    row.clear();
    row.putAll(productCells(cells));
  }

  static boolean replaces(Column newer, Column older) {
    return plain(newer).replaces(plain(older));
  }

  static List<Column> inPlanOrder(Collection<Column> columns) {
    return Dictionary.inResultOrder(columns.stream().map(OracleAdapter::plain).toList()).stream()
        .map(OracleAdapter::product)
        .toList();
  }

  private Request request(Query query, long asOf) {
    Selection selection = query.selection();
    return new Request(
        keys(selection.range(), selection.networks(), selection.stations()),
        selection.bbox() == null ? null : box(selection.bbox()),
        selection.where().stream().map(OracleAdapter::plain).toList(),
        query.variables(),
        query.units(),
        asOf,
        query.history(),
        query.stamped(),
        zeroAsMax(query.limit()),
        Request.Quality.valueOf(query.quality().name()),
        Request.Rules.valueOf(query.rules().name()));
  }

  private static long zeroAsMax(long bound) {
    return bound == 0 ? Long.MAX_VALUE : bound;
  }

  private Request.Box box(BoundingBox box) {
    return new Request.Box(
        box.west(), box.south(), box.east(), box.north(), one -> listed.test(box, product(one)));
  }

  private static Keys keys(
      TimeRange range, Set<String> networks, Collection<StationSelector> stations) {
    return new Keys(
        plain(range),
        networks,
        stations.stream().map(one -> new Station(one.network(), one.station())).toList());
  }

  private static Request.Condition plain(Condition condition) {
    return new Request.Condition(
        condition.variable(),
        Request.Op.valueOf(condition.op().name()),
        condition.values(),
        condition.unit());
  }

  private static Edit.Change plain(Change change) {
    if (change instanceof Change.Rename rename) {
      var join = rename.join();
      return new Edit.Rename(
          rename.id(),
          join == null ? null : new Edit.Join(plain(join.source()), plain(join.target())));
    }
    if (change instanceof Change.Release release) {
      return new Edit.Release(release.fromMicros());
    }
    if (change instanceof Change.Flag flag) {
      return new Edit.Flag(flag.variable(), flag.grade().name().toLowerCase(Locale.ROOT));
    }
    var adjust = (Change.Adjust) change;
    return new Edit.Adjust(
        adjust.variable(), Edit.Operation.valueOf(adjust.operation().name()), adjust.amount());
  }

  private static Row plain(Version version, RunRef ref) {
    Origin o = version.origin();
    var origin =
        new Stamp(
            o.commit(),
            o.cluster(),
            o.originCommit(),
            o.originTimeMicros(),
            o.source(),
            o.licence());
    return new Row(
        plain(version.key()),
        plainCells(version.cells()),
        false,
        origin.storedBy(ref.commit(), ref.commitTimeMicros()));
  }

  private static Span plain(TimeRange range) {
    return new Span(range.fromMicros(), range.toMicros());
  }

  private static Station plain(StationKey station) {
    return new Station(station.network(), station.station());
  }

  private static Key plain(RowKey key) {
    return new Key(plain(key.station()), key.timeMicros());
  }

  private static Channel plain(Column c) {
    var kind = Channel.Kind.valueOf(c.kind().name());
    return new Channel(c.variable(), c.level(), c.sensor(), c.intervalSeconds(), c.unit(), kind);
  }

  private static Digits plain(Decimal decimal) {
    return new Digits(
        BigDecimal.valueOf(decimal.unscaled(), decimal.scale()),
        CellState.isNegativeZero(decimal.state()));
  }

  private static Map<Channel, Object> plainCells(Map<Column, Object> row) {
    var cells = new HashMap<Channel, Object>();
    row.forEach(
        (column, cell) -> cells.put(plain(column), cell instanceof Decimal d ? plain(d) : cell));
    return cells;
  }

  private static Map<Column, Object> productCells(Map<Channel, Object> row) {
    var cells = new TreeMap<Column, Object>();
    row.forEach(
        (column, cell) -> cells.put(product(column), cell instanceof Digits d ? product(d) : cell));
    return cells;
  }

  private static Version version(Row row) {
    return new Version(product(row.key()), productCells(row.cells()), product(row.origin()));
  }

  private static List<ResultRow> results(List<Row> rows) {
    return rows.stream()
        .map(row ->
            new ResultRow(
                product(row.key()),
                productCells(row.cells()),
                row.isEarly() ? 1 : 0,
                row.origin() == null ? null : product(row.origin())))
        .toList();
  }

  private static StationKey product(Station station) {
    return new StationKey(station.network(), station.id());
  }

  private static RowKey product(Key key) {
    return new RowKey(product(key.station()), key.time());
  }

  private static Origin product(Stamp o) {
    return new Origin(o.commit(), o.cluster(), o.originCommit(), o.time(), o.source(), o.licence());
  }

  private static Column product(Channel c) {
    ValueKind kind = ValueKind.valueOf(c.kind().name());
    return new Column(c.variable(), c.level(), c.sensor(), c.seconds(), c.unit(), kind);
  }

  private static Decimal product(Digits digits) {
    long unscaled = digits.value().unscaledValue().longValueExact();
    boolean isNegative = unscaled < 0 || digits.isNegativeZero();
    return new Decimal(unscaled, CellState.of(isNegative, unscaled, digits.value().scale()));
  }
}
