package org.mesohub.storage.scan.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.decode.Cursor;
import org.mesohub.storage.scan.decode.RowCounter;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanResultCursor;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.engine.ResultShapes.Shape;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.result.PartialSums;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.series.SeriesPlanner;

/** Reads or counts the rows of a query in a pinned state, from tiles or from chunks. */
public final class RowRead {
  private final Scans scans;
  private final CatalogueState at;
  private final ResultShapes shapes;

  public RowRead(Scans scans, CatalogueState at) {
    this.scans = scans;
    this.at = at;
    this.shapes = new ResultShapes(scans, at);
  }

  /**
   * Starts a query. Tiles serve it if the SeriesPlanner accepts it; otherwise its chunks are
   * planned and scanned.
   */
  public static Answer open(Scans scans, CatalogueState state, Query asked) {
    long commit = Scans.commit(state, asked.asOfCommit());
    DeletedHistory deleted = asked.deletions() ? DeletedHistory.of(state, asked, commit) : null;
    CatalogueState at = deleted == null ? state : deleted.state();
    return new RowRead(scans, at).open(asked, commit, deleted);
  }

  private Answer open(Query asked, long commit, @Nullable DeletedHistory deleted) {
    RenamedIds renamed = RenamedIds.of(at, asked);
    Query filtered = asked.selecting(renamed.selection());
    Query query = filtered.hinting(filtered.hint().unfiltered());
    if (query.limit() < 0) {
      throw new InvalidQueryException("limit " + query.limit() + ": use 0 for no limit");
    }
    KeyScope scope = KeyScope.of(query.selection());
    SeriesPlanner series = scans.series();
    if (series != null && series.suits(at, filtered, scope)) {
      List<Column> columns = scans.caches().planColumns().of(at, query.selection());
      if (columns.size() <= CellLimits.RESULT_COLUMNS_MAX) {
        var plan = new QueryPlan(List.of(), columns);
        List<TimeRange> needed =
            asked.hint() instanceof ScanHint.During some ? some.ranges() : List.of(scope.range());
        RowPredicate predicate = scans.predicate(at, filtered, plan);
        return openSeries(series, query, renamed, scope, needed, plan, predicate);
      }
    }
    QueryPlan plan = scans.countedPlan(at, scope);
    RowPredicate stated = scans.predicate(at, filtered, plan);
    Shape shape =
        shapes.shape(
            query,
            plan,
            scope,
            stated,
            some -> shapes.emptyColumns(query, renamed, plan, scope, stated, some));
    RowPredicate predicate = shape.predicate();
    Projection projection = shape.projection();
    ScanContext scan =
        query.history() && at.floor() > 0
            ? scans.history(at, scope, predicate, plan, commit)
            : scans
                .folded(at, scope, plan, predicate, projection.stored(), commit)
                .withHistory(query.history())
                .keeping(scans.keeps(plan, scope, projection.stored().size()))
                .returning(query);
    var read = new RenamedRead(scans, at, renamed, scan);
    if (deleted != null) {
      Projection marked = projection.prepending(HistoryColumns.DELETED);
      return new ScanResultCursor(
          new AnswerHeader(commit, marked.columns()),
          scans.answer(List.of(read.merged(deleted::mark)), marked),
          query.limit());
    }
    PartialSums sums = PartialSums.of(query, projection);
    return result(
        query,
        shape.header(commit),
        sums,
        renamed.isEmpty()
            ? scans.output(Scans.tasks(query, plan, scan), projection, sums)
            : read.rows(query, projection));
  }

  /**
   * Starts a query that reads tiles.
   *
   * @param needed the rows of other times may be left out
   * @param columns a plan with only the columns; chunks are planned later, for the days that lack
   *     tiles
   */
  private Answer openSeries(
      SeriesPlanner tiles,
      Query query,
      RenamedIds renamed,
      KeyScope scope,
      List<TimeRange> needed,
      QueryPlan columns,
      RowPredicate predicate) {
    Shape shape =
        shapes.shape(
            query,
            columns,
            scope,
            predicate,
            some -> shapes.emptyInSeries(tiles, scope, query, columns, predicate, some));
    Projection projection = shape.projection();
    PartialSums sums = PartialSums.of(query, projection);
    long commit = Scans.commit(at, query.asOfCommit());
    AnswerHeader header = shape.header(commit);
    if (renamed.isEmpty()) {
      var tasks = new ArrayList<ScanTask>();
      for (TimeRange range : needed) {
        tasks.addAll(
            scans.seriesTasks(
                tiles, at, query, scope.within(range), columns, predicate, projection));
      }
      return result(query, header, sums, scans.output(tasks, projection, sums));
    }
    BiFunction<RowPredicate, Projection, RenamedRead.Tiles> tileScans =
        (tested, returned) ->
            (part, range, hint) ->
                scans.seriesTasks(
                    tiles,
                    at,
                    query.selecting(part.selection()).hinting(hint),
                    part.scope().within(range),
                    columns,
                    tested,
                    returned);
    ScanContext scan = scans.folded(at, scope, columns, predicate, projection.stored(), commit);
    Cursor<AnswerBatch> rows =
        new RenamedRead(scans, at, renamed, scan)
            .series(
                query,
                projection,
                tileScans.apply(predicate, projection),
                tileScans.apply(RowPredicate.TRUE, Projection.identity(List.of())));
    return result(query, header, sums, rows);
  }

  private static Answer result(
      Query query, AnswerHeader header, @Nullable PartialSums sums, Cursor<AnswerBatch> rows) {
    return new ScanResultCursor(
        sums == null ? header : new AnswerHeader(header.commit(), sums.hint().columns()),
        rows,
        query.limit());
  }

  /** The number of keys that a query returns, whatever its limit. */
  public long count(Query query, RenamedIds renamed) {
    long commit = Scans.commit(at, query.asOfCommit());
    KeyScope scope = KeyScope.of(renamed.selection());
    QueryPlan plan = scans.countedPlan(at, scope);
    Query keys =
        query.toBuilder().selection(renamed.selection()).variables(Query.KEYS_ONLY).build();
    RowPredicate predicate = scans.predicate(at, keys, plan);
    ScanContext scan =
        scans
            .folded(at, scope, plan, predicate, Set.of(), commit)
            .keeping(scans.keeps(plan, scope, 0));
    long stored = RowCounter.count(plan, scan, scans.workers(), scans.lookAhead());
    if (renamed.isEmpty()) {
      return stored;
    }
    // Replace the count under the stored ids of renamed stations by their merged count. Counting
    // all rows first lets whole chunks be counted from their manifests.
    KeyScope ids = renamed.all().scope();
    return stored
        - RowCounter.count(
            scans.plan(at, ids), scan.withScope(ids), scans.workers(), scans.lookAhead())
        + new RenamedRead(scans, at, renamed, scan).count();
  }
}
