package org.mesohub.storage.scan.engine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.scan.decode.ColumnProbe;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.VisibilityFilter;
import org.mesohub.storage.scan.filter.BoundingBoxPredicate;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.DayWindows;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.plan.ResultColumns;
import org.mesohub.storage.scan.plan.StationMatcher;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.series.SeriesPlanner;

/** Decides the columns of a result before its first row is read. */
record ResultShapes(Scans scans, CatalogueState at) {
  /** The largest limit whose rows are scanned once more, to find their columns. */
  private static final int PROBED_ROWS_MAX = 65_536;

  /** Which rows and columns of a plan a query returns. */
  record Shape(
      RowPredicate predicate, Projection projection, VersionRead.@Nullable Context context) {
    AnswerHeader header(long commit) {
      return new AnswerHeader(commit, projection.columns(), context);
    }
  }

  /**
   * @param empty finds those of some columns that the result leaves out
   */
  Shape shape(
      Query query,
      QueryPlan plan,
      KeyScope scope,
      RowPredicate predicate,
      UnaryOperator<Set<Column>> empty) {
    VersionRead versions = query.versions();
    if (versions == null) {
      scans.caches().planner().demandKnown(at, query.quality().stored(query.variables()), plan);
    }

    Projection projection =
        ResultColumns.projection(query, scans.review(at, query, plan), plan.columns(), empty);
    if (versions == null) {
      return new Shape(predicate, projection, null);
    }
    var columns = new LinkedHashSet<>(projection.stored());
    columns.addAll(predicate.columns());
    columns.addAll(plan.counterparts(columns));
    BoundingBoxPredicate box = predicate.box();
    return new Shape(
        predicate.exempting(versions),
        Projection.identity(List.copyOf(columns)),
        new VersionRead.Context(
                VisibilityFilter.of(Long.MAX_VALUE, at.tombstones(), scope).tombstones(),
                box == null ? InsideStations.NONE : box.inside())
            .within(query.selection().networks()));
  }

  /**
   * Those of some columns that a result leaves out. The current rows decide for named stations and
   * within a small limit; otherwise, so that nothing large is scanned twice, all versions do.
   */
  Set<Column> emptyColumns(
      Query query,
      RenamedIds renamed,
      QueryPlan plan,
      KeyScope scope,
      RowPredicate predicate,
      Set<Column> some) {
    boolean isLimited = isProbed(query);
    if (query.versions() != null
        || some.size() > CellLimits.RESULT_COLUMNS_MAX
        || (!isLimited && (query.history() || scope.stations() == StationMatcher.EVERY))) {
      return scans.caches().resultColumns().empty(plan, scope, some);
    }
    long commit = Scans.commit(at, query.asOfCommit());
    RowPredicate tested = isLimited ? predicate : RowPredicate.TRUE;
    ScanContext scan =
        query.history()
            ? scans.history(at, scope, tested, plan, commit)
            : scans
                .folded(at, scope, plan, tested, some, commit)
                .keeping(scans.keeps(plan, scope, some.size()));
    var probe = new ColumnProbe(some, isLimited ? query.limit() : 0);
    return isLimited && !renamed.isEmpty()
        ? probe.empty(List.of(new RenamedRead(scans, at, renamed, scan).merged(same -> same)))
        : probe.empty(plan, scan);
  }

  /** As {@link #emptyColumns} for a query of tiles, which plans no more days than it must. */
  Set<Column> emptyInSeries(
      SeriesPlanner tiles,
      KeyScope scope,
      Query query,
      QueryPlan columns,
      RowPredicate predicate,
      Set<Column> some) {
    Projection stored = Projection.identity(List.copyOf(some));
    Scans uncounted = scans.counting(ScanCounter.NONE);
    if (isProbed(query)) {
      return new ColumnProbe(some, query.limit())
          .empty(uncounted.seriesTasks(tiles, at, query, scope, columns, predicate, stored));
    }
    if (scope.stations() != StationMatcher.EVERY) {
      Query keys =
          Query.builder(query.selection().filteredBy(null, List.of()))
              .asOfCommit(query.asOfCommit())
              .hint(ScanHint.BY_STATION)
              .build();
      return new ColumnProbe(some, 0)
          .empty(uncounted.seriesTasks(tiles, at, keys, scope, columns, RowPredicate.TRUE, stored));
    }
    return emptyByWindows(scope, some);
  }

  /**
   * Those of some columns that only networks outside a selection have. The search may read all
   * days, so it is made only if the selection lists networks, as it does wherever some are hidden.
   */
  Set<Column> emptyInNetworks(Selection selection, Set<Column> some) {
    var all = Selection.ALL.withRange(selection.range()).withNetworks(selection.networks());
    return all.networks().isEmpty() ? Set.of() : emptyByWindows(KeyScope.of(all), some);
  }

  /** Searches from the newest days on, and stops when every column has been seen. */
  private Set<Column> emptyByWindows(KeyScope scope, Set<Column> some) {
    Set<Column> empty = some;
    var windows = new DayWindows(at, scope);
    for (DayWindows.Window window; !empty.isEmpty() && (window = windows.next()) != null; ) {
      empty =
          scans
              .caches()
              .resultColumns()
              .empty(scans.plan(at, window.scope()), window.scope(), empty);
    }
    return empty;
  }

  private static boolean isProbed(Query query) {
    return query.limit() > 1 && query.limit() <= PROBED_ROWS_MAX;
  }
}
