package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOption;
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

  /**
   * Throws unless the results have rows, and the columns that this cluster would compute. An empty
   * result is left to the read of rows, which confirms the digests of peers and explains it.
   */
  GatheredStatistics(
      Vertx vertx,
      Question.Statistics question,
      StationResults results,
      Notices ofRequest,
      Supplier<Workspace> workspaces) {
    StationResults.Layout layout = results.layout;
    if (layout == null || results.statistics.isEmpty()) {
      throw Owners.declined("the owners have no rows");
    }
    if (!question.poolsNetworks() && results.statistics.get(0).network().isEmpty()) {
      throw Owners.declined("an owner has sent rows without a network");
    }
    StatisticsOptions options = StatisticsOption.copy(question.options());
    options.variables = layout.variables();
    if (options.indices.isEmpty()) {
      var request = new StatisticsRequest(options, question.nowMicros());
      this.columns =
          OverStations.isRequested(options.by)
              ? new OverStations(request, options.by).columns()
              : request.columns();
      this.indexColumns = List.of();
    } else {
      var indices = new IndexRequest(options, question.nowMicros());
      this.columns = indices.statisticColumns();
      this.indexColumns = indices.columns();
    }
    if (!layout.columns().equals(names(columns, indexColumns))) {
      throw Owners.declined("an owner has computed other columns");
    }
    this.vertx = vertx;
    this.results = results;
    this.ofRequest = ofRequest;
    this.pages = results.statistics.iterator();
    this.bytes = results.statisticsBytes();
    this.memory = workspaces.get();
  }

  /**
   * @param options with resolved variables
   */
  static StationResults.Layout layout(StatisticsOptions options, StatisticsResult result) {
    return new StationResults.Layout(
        List.copyOf(options.variables), names(result.columns(), result.indexColumns()));
  }

  private static List<String> names(List<Statistic> columns, List<IndexColumn> indices) {
    return indices.isEmpty()
        ? columns.stream().map(Statistic::name).toList()
        : indices.stream().map(index -> index.name() + " " + index.unit()).toList();
  }

  @Override
  public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
    return vertx.executeBlocking(
        () -> {
          memory.hold(bytes);
          return encode.apply(pages.hasNext() ? pages.next().rows(columns.size()) : List.of());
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
  }
}
