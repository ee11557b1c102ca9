package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;

/** Statistics or indices that the owners of their stations have finished. */
final class GatheredStatistics implements StatisticsResult {
  private final Vertx vertx;
  private final StationResults results;
  private final Notices ofRequest;
  private final List<Statistic> columns;
  private final List<IndexColumn> indexColumns;
  private final Iterator<StatisticsPage> pages;
  private final long bytes;
  private final Workspace memory;

  /** Pools the stations of several clusters; null if the results are final. */
  private final @Nullable StagedRows pool;

  /** The number of statistics in a row of the results. */
  private final int values;

  /**
   * Throws unless the owners have read rows, and the results have the columns that this cluster
   * would compute. A result of no rows is left to the read of rows, which confirms the digests of
   * peers and explains it.
   */
  GatheredStatistics(
      Vertx vertx,
      Question.Statistics question,
      StationResults results,
      Notices ofRequest,
      Supplier<Workspace> workspaces) {
    StationResults.Layout layout = results.layout;
    if (layout == null || (results.statistics.isEmpty() && results.sources.list().isEmpty())) {
      throw Owners.declined("the owners have no rows");
    }
    if (layout.revision() != StatisticsRequest.REVISION) {
      throw Owners.declined("an owner runs a release with other methods");
    }
    boolean isPooled =
        question.poolsNetworks() && layout.columns().contains(OverStations.STATIONS.name());
    if (results.statistics.stream().anyMatch(page -> page.network().isEmpty() != isPooled)) {
      throw Owners.declined("an owner has pooled its stations in another way");
    }
    StatisticsOptions options = question.options();
    options.variables = layout.variables();
    OverStations toPool = null;
    List<Statistic> received;
    if (options.indices.isEmpty()) {
      var request = new StatisticsRequest(options, question.nowMicros());
      OverStations over =
          OverStations.isRequested(options.by) ? new OverStations(request, options.by) : null;
      toPool = question.poolsNetworks() && !isPooled ? over : null;
      this.columns = over == null ? request.columns() : over.columns();
      this.indexColumns = List.of();
      received = toPool == null ? columns : request.columns();
    } else {
      var indices = new IndexRequest(options, question.nowMicros());
      this.columns = indices.statisticColumns();
      this.indexColumns = indices.columns();
      received = columns;
    }
    if (!layout.columns().equals(names(received, indexColumns))) {
      throw Owners.declined("an owner has computed other columns");
    }
    OverStations stage = toPool;
    this.pool =
        stage == null ? null : new StagedRows(vertx, (workers, buffer) -> stage, workspaces.get());
    this.values = received.size();
    this.vertx = vertx;
    this.results = results;
    this.ofRequest = ofRequest;
    this.pages = results.statistics.iterator();
    this.bytes = results.statisticsBytes();
    this.memory = workspaces.get();
  }

  static StationResults.Layout layout(StatisticsQuery query, StatisticsResult result) {
    return new StationResults.Layout(
        query.variables(),
        names(result.columns(), result.indexColumns()),
        StatisticsRequest.REVISION);
  }

  private static List<String> names(List<Statistic> columns, List<IndexColumn> indices) {
    return indices.isEmpty()
        ? columns.stream().map(Statistic::name).toList()
        : indices.stream().map(index -> index.name() + " " + index.unit()).toList();
  }

  @Override
  public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
    return pool == null ? nextPage(encode) : pool.next(this::nextPage, encode);
  }

  private <T> Future<T> nextPage(Function<List<StatisticsRow>, T> encode) {
    return vertx.executeBlocking(
        () -> {
          memory.hold(bytes);
          return encode.apply(pages.hasNext() ? pages.next().rows(values) : List.of());
        },
        false);
  }

  @Override
  public List<Statistic> columns() {
    return columns;
  }

  @Override
  public List<IndexColumn> indexColumns() {
    return indexColumns;
  }

  @Override
  public AnswerSources sources() {
    return results.sources;
  }

  @Override
  public List<PeerOutcome> peers() {
    return ofRequest.with(results.peers);
  }

  @Override
  public long removedValues() {
    return results.removedValues;
  }

  @Override
  public List<Notice> notices() {
    return results.removalNotices;
  }

  @Override
  public void close() {
    memory.close();
    if (pool != null) {
      pool.close();
    }
  }
}
