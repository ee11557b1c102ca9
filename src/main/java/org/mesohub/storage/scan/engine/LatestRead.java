package org.mesohub.storage.scan.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanPipeline;
import org.mesohub.storage.scan.decode.ScanResultCursor;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.engine.ResultShapes.Shape;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.latest.LatestKeyScan;
import org.mesohub.storage.scan.latest.LatestKeySearch;
import org.mesohub.storage.scan.latest.LatestResultCursor;
import org.mesohub.storage.scan.latest.LatestScan;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.plan.SortedKeys;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.series.SeriesPlanner;
import org.mesohub.storage.segment.RowKey;

/** One read of each station's latest row: finds the keys first, and then reads their rows. */
public final class LatestRead {
  /** Most stations whose latest rows are searched for day by day; one of many is usually old. */
  private static final int NAMED_MAX = 256;

  private final Scans scans;
  private final CatalogueState at;
  private final ResultShapes shapes;
  private final long commit;
  private final RenamedIds renamed;
  private final Query asked;
  private final Query query;

  public LatestRead(Scans scans, CatalogueState at, Query asked) {
    this.scans = scans;
    this.at = at;
    this.shapes = new ResultShapes(scans, at);
    this.commit = Scans.commit(at, asked.asOfCommit());
    this.renamed = RenamedIds.of(at, asked);
    this.asked = asked;
    this.query = asked.selecting(renamed.selection());
  }

  public Answer open() {
    Selection selection = renamed.selection();
    KeyScope scope = KeyScope.of(selection);
    long wanted = stationsWanted(selection);
    // Named stations are searched for backwards, so only the columns are needed of all days.
    List<Column> columns =
        wanted <= NAMED_MAX ? scans.caches().planColumns().of(at, selection) : null;
    boolean backwards = columns != null && columns.size() <= CellLimits.RESULT_COLUMNS_MAX;
    QueryPlan plan =
        columns != null && backwards ? new QueryPlan(List.of(), columns) : scans.plan(at, scope);
    Query unlimited = query.of(selection, 0);
    RowPredicate predicate = scans.predicate(at, query, plan);
    // The reader of versions may go on to earlier rows under the same header.
    if (selection.stations().isEmpty() || query.versions() != null) {
      Shape shape =
          shapes.shape(
              unlimited,
              plan,
              scope,
              predicate,
              some ->
                  backwards
                      ? shapes.emptyInNetworks(selection, some)
                      : scans.caches().resultColumns().empty(plan, scope, some));
      boolean keeps = scans.keeps(plan, scope, shape.projection().stored().size());
      return result(shape, () -> latestKeys(plan, shape.predicate(), backwards, keeps), keeps);
    }
    // The latest rows decide the columns of named stations, whose older days are not read.
    NavigableMap<StationKey, Long> keys = latestKeys(plan, predicate, backwards, /* keeps= */ true);
    Shape shape = shapeOf(List.of(keys), plan, predicate);
    if (query.quality() == Quality.REMOVE) {
      // A row that replaces an emptied one may have other columns.
      Projection widest =
          shapes.shape(unlimited, plan, scope, predicate, some -> Set.of()).projection();
      boolean omitsColumns = shape.projection().columns().size() < widest.columns().size();
      Set<StationKey> emptied = omitsColumns ? emptied(keys, shape.projection()) : Set.of();
      if (!emptied.isEmpty()) {
        shape = shapeOf(List.of(keys, only(emptied).measuredKeys(widest)), plan, predicate);
      }
    }
    return result(shape, () -> keys, /* keeps= */ true);
  }

  /** Leaves out the columns in which no row of some keys has a value. */
  private Shape shapeOf(
      List<NavigableMap<StationKey, Long>> keys, QueryPlan plan, RowPredicate predicate) {
    Query unlimited = query.of(renamed.selection(), 0);
    UnaryOperator<Set<Column>> empty =
        some -> {
          Set<Column> left = some;
          for (NavigableMap<StationKey, Long> part : keys) {
            if (!part.isEmpty() && !left.isEmpty()) {
              KeyScope found = storedKeys(part);
              left =
                  shapes.emptyColumns(
                      unlimited, renamed, scans.plan(at, found), found, predicate, left);
            }
          }
          return left;
        };
    return shapes.shape(unlimited, plan, KeyScope.of(renamed.selection()), predicate, empty);
  }

  /** The stations whose rows at some keys are {@link EmptiedRows}. */
  private Set<StationKey> emptied(NavigableMap<StationKey, Long> keys, Projection projection) {
    var stations = new TreeSet<StationKey>();
    pages(new TreeMap<>(keys), projection, page -> stations.addAll(EmptiedRows.of(page).keySet()));
    return stations;
  }

  /** Reads the rows of some keys, and removes the keys. */
  private void pages(
      NavigableMap<StationKey, Long> keys, Projection projection, Consumer<AnswerBatch> reader) {
    try (var pages =
        new LatestResultCursor(
            projection.columns().size(),
            () -> keys,
            page -> rows(page, projection, /* keeps= */ true))) {
      for (AnswerBatch page; (page = pages.next()) != null; ) {
        reader.accept(page);
      }
    }
  }

  private Answer result(Shape shape, Supplier<NavigableMap<StationKey, Long>> keys, boolean keeps) {
    int columns = shape.projection().columns().size();
    var pages =
        new LatestResultCursor(columns, keys, page -> rows(page, shape.projection(), keeps));
    return new ScanResultCursor(
        shape.header(commit),
        pages.map(page -> withoutEmptied(page, shape.projection())),
        /* limit= */ 0);
  }

  /** Applies the rule of {@link EmptiedRows}. Only their stations are searched again. */
  private AnswerBatch withoutEmptied(AnswerBatch page, Projection projection) {
    Set<StationKey> emptied = EmptiedRows.of(page).keySet();
    if (emptied.isEmpty()) {
      return page;
    }
    LatestRead again = only(emptied);
    var earlier = new ArrayList<AnswerBatch>();
    again.pages(again.measuredKeys(projection), projection, earlier::add);
    return EmptiedRows.replaced(page, earlier);
  }

  private LatestRead only(Set<StationKey> stations) {
    List<StationSelector> named =
        stations.stream().map(key -> new StationSelector(key.network(), key.station())).toList();
    return new LatestRead(scans, at, asked.selecting(asked.selection().withStations(named)));
  }

  /** The time of each station's latest matching row that has a measurement of a projection. */
  private NavigableMap<StationKey, Long> measuredKeys(Projection projection) {
    var plan = new QueryPlan(List.of(), scans.caches().planColumns().of(at, query.selection()));
    List<Column> measured =
        projection.sources().stream()
            .flatMap(List::stream)
            .filter(column -> EmptiedRows.isMeasured(column) && plan.columns().contains(column))
            .toList();
    RowPredicate predicate = scans.predicate(at, query, plan, all -> all.requiringAny(measured));
    return latestKeys(plan, predicate, /* backwards= */ true, /* keeps= */ true);
  }

  /** The time of each station's latest row. */
  private NavigableMap<StationKey, Long> latestKeys(
      QueryPlan plan, RowPredicate predicate, boolean backwards, boolean keeps) {
    ScanContext all =
        scans
            .folded(at, KeyScope.of(renamed.selection()), plan, predicate, Set.of(), commit)
            .keeping(keeps);
    NavigableMap<StationKey, Long> found = new TreeMap<>();
    for (RenamedIds.Part others : renamed.others()) {
      ScanContext keys = all.withScope(others.scope());
      long wanted = stationsWanted(others.selection());
      StoredStations summed = scans.stations();
      Function<KeyScope, QueryPlan> plans =
          part -> !backwards && part.equals(keys.scope()) ? plan : scans.plan(at, part);
      var search =
          new LatestKeySearch(
              at,
              keys.scope(),
              predicate.isTrue()
                  ? lastRows(keys, plans)
                  : lastMatches(others.selection(), plan, keys, plans),
              predicate.isTrue(),
              () -> summed == null ? null : summed.ifSummed(at, commit, others.selection()));
      found = backwards ? search.named(wanted) : search.any();
    }
    if (!renamed.isEmpty()) {
      found.putAll(new RenamedRead(scans, at, renamed, all).latestTimes());
    }
    return found;
  }

  private static LatestKeySearch.Scan lastRows(
      ScanContext keys, Function<KeyScope, QueryPlan> plans) {
    var scan = new LatestKeyScan(keys);
    return part -> scan.find(plans.apply(part));
  }

  /** Reads tiles for the long parts that a search reaches when a match is rare. */
  private LatestKeySearch.Scan lastMatches(
      Selection selection,
      QueryPlan columns,
      ScanContext keys,
      Function<KeyScope, QueryPlan> plans) {
    var scan = new LatestScan(keys, stationsWanted(selection));
    Query rows = Query.builder(selection).asOfCommit(commit).hint(ScanHint.BY_STATION).build();
    Projection none = Projection.identity(List.of());
    SeriesPlanner tiles = scans.series();
    return part ->
        tiles != null
                && !part.equals(keys.scope())
                && tiles.suits(at, rows, part)
                && !hasUnfilteredDays(part.range())
            ? scan.find(
                part.range(),
                left -> scans.seriesTasks(tiles, at, rows, left, columns, keys.predicate(), none))
            : scan.find(plans.apply(part));
  }

  /** Tiles skip by their bounds, also the rows that a version read needs whatever their values. */
  private boolean hasUnfilteredDays(TimeRange range) {
    VersionRead versions = query.versions();
    return versions != null
        && versions.overlaps(range.firstDay().epochDay(), range.lastDay().epochDay());
  }

  /** One time for each station, under all its ids. */
  private KeyScope storedKeys(NavigableMap<StationKey, Long> keys) {
    if (renamed.isEmpty()) {
      return KeyScope.of(SortedKeys.of(keys));
    }
    var all = new TreeSet<RowKey>();
    keys.forEach((station, time) ->
        renamed.storedIds(station).stream()
            .filter(stored -> stored.period().contains(time))
            .forEach(stored -> all.add(new RowKey(stored.id(), time))));
    return KeyScope.of(SortedKeys.of(all));
  }

  /** The rows of some keys that are known to match, in any order. */
  private ScanPipeline<AnswerBatch> rows(
      NavigableMap<StationKey, Long> keys, Projection projection, boolean keeps) {
    KeyScope scope = storedKeys(keys);
    QueryPlan plan = scans.countedPlan(at, scope);
    ScanContext scan =
        scans
            .folded(at, scope, plan, RowPredicate.TRUE, projection.stored(), commit)
            .keeping(keeps)
            .returning(query);
    RenamedIds found = renamed.only(keys::containsKey);
    if (found.isEmpty()) {
      return scans.answer(ScanTask.of(plan, scan), projection);
    }
    ScanContext others = scan.withScope(scope.excluding(found.all().selection().stations()));
    var tasks = new ArrayList<>(ScanTask.of(plan, others));
    tasks.add(new RenamedRead(scans, at, found, scan).rowsAt(keys));
    return scans.answer(tasks, projection);
  }

  /** How many stations a selection names one by one; Long.MAX_VALUE when it leaves some open. */
  private static long stationsWanted(Selection selection) {
    boolean open =
        selection.stations().isEmpty()
            || selection.stations().stream().anyMatch(s -> s.network().isEmpty());
    return open ? Long.MAX_VALUE : selection.stations().stream().distinct().count();
  }
}
