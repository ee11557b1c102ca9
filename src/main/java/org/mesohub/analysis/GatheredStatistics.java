package org.mesohub.analysis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.notice.Notice;
import org.mesohub.query.AnswerSources;
import org.mesohub.read.Notices;
import org.mesohub.statistics.OverStations;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsOption;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.statistics.Workspace;
import org.mesohub.statistics.index.IndexColumn;
import org.mesohub.statistics.index.IndexRequest;

/** Statistics or indices that the owners of their stations have finished. */
record GatheredStatistics(
    StatisticsRequest request,
    List<Statistic> columns,
    List<IndexColumn> indexColumns,
    StationResults results,
    Notices ofRequest)
    implements StatisticsAnswer {

  /**
   * Throws unless the results have rows, and the columns that this cluster would compute. An empty
   * result is left to the read of rows, which confirms the digests of peers and explains it.
   */
  static GatheredStatistics of(
      Question.Statistics question, StationResults results, Notices ofRequest) {
    StationResults.Layout layout = results.layout;
    if (layout == null || results.statistics.isEmpty()) {
      throw Owners.declined("the owners have no rows");
    }
    if (!question.poolsNetworks() && results.statistics.get(0).network().isEmpty()) {
      throw Owners.declined("an owner has sent rows without a network");
    }
    StatisticsOptions options = StatisticsOption.copy(question.options());
    options.variables = layout.variables();
    GatheredStatistics gathered;
    if (options.indices.isEmpty()) {
      var request = new StatisticsRequest(options, question.nowMicros());
      List<Statistic> columns =
          OverStations.isRequested(options.by)
              ? new OverStations(request, options.by).columns()
              : request.columns();
      gathered = new GatheredStatistics(request, columns, List.of(), results, ofRequest);
    } else {
      var indices = new IndexRequest(options, question.nowMicros());
      var daily = new StatisticsRequest(indices.statistics(), question.nowMicros());
      gathered =
          new GatheredStatistics(
              daily, indices.statisticColumns(), indices.columns(), results, ofRequest);
    }
    if (!layout(options, gathered).equals(layout)) {
      throw Owners.declined("an owner has computed other columns");
    }
    return gathered;
  }

  /**
   * @param options with resolved variables
   */
  static StationResults.Layout layout(StatisticsOptions options, StatisticsAnswer answer) {
    Stream<String> columns =
        answer.indexColumns().isEmpty()
            ? answer.columns().stream().map(Statistic::name)
            : answer.indexColumns().stream().map(index -> index.name() + " " + index.unit());
    return new StationResults.Layout(List.copyOf(options.variables), columns.toList());
  }

  @Override
  public Future<PreparedRead> prepare() {
    return Future.succeededFuture(
        PreparedRead.unnamed(() -> Future.failedFuture("the statistics are finished")));
  }

  @Override
  public StatisticsResult open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    return open(vertx, workspaces.get());
  }

  /**
   * @param memory closed with the result
   */
  StatisticsResult open(Vertx vertx, Workspace memory) {
    Iterator<StatisticsPage> pages = results.statistics.iterator();
    long bytes = results.statisticsBytes();
    return new StatisticsResult() {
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
    };
  }
}
