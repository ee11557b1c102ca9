package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;

/**
 * Statistics or indices that the owners of their stations are to compute.
 *
 * @param fromRows plans them without the owners, should those fail
 */
record OwnersStatistics(
    Question.Statistics question,
    Gathering gathering,
    Notices notices,
    Supplier<Future<StatisticsAnswer>> fromRows)
    implements StatisticsAnswer {

  @Override
  public StatisticsRequest request() {
    return question.requestAsWritten();
  }

  @Override
  public Future<PreparedRead> prepare() {
    StatisticsOptions options = question.options();
    String indices =
        options.indices.isEmpty() ? "" : new IndexRequest(options, question.nowMicros()).cacheKey();
    return gathering.read(List.of(request().cacheKey(), options.variables, options.by, indices));
  }

  @Override
  public StatisticsResult open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    return new Result(vertx, workspaces);
  }

  private final class Result implements StatisticsResult {
    private final Vertx vertx;
    private final Supplier<Workspace> workspaces;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable StatisticsResult input;

    Result(Vertx vertx, Supplier<Workspace> workspaces) {
      this.vertx = vertx;
      this.workspaces = workspaces;
    }

    @Override
    public <T> Future<T> next(Function<List<StatisticsRow>, T> encode) {
      StatisticsResult begun = input;
      return begun != null
          ? begun.next(encode)
          : begin()
              .compose(opened -> {
                input = opened;
                closed.thenRun(opened::close);
                return opened.next(encode);
              });
    }

    private Future<StatisticsResult> begin() {
      return gathering.answer(
          closed,
          results -> new GatheredStatistics(vertx, question, results, notices, workspaces),
          this::readRows);
    }

    private Future<StatisticsResult> readRows() {

      return fromRows
          .get()
          .compose(query ->
              query
                  .prepare()
                  .map(read -> {
                    closed.thenRun(read::close);
                    return query.open(vertx, read, workspaces);
                  }));
    }

    private StatisticsResult input() {
      return Objects.requireNonNull(input, "no rows were requested yet");
    }

    @Override
    public List<Statistic> columns() {
      return input().columns();
    }

    @Override
    public List<IndexColumn> indexColumns() {
      return input().indexColumns();
    }

    @Override
    public AnswerSources sources() {
      return input().sources();
    }

    @Override
    public List<PeerOutcome> peers() {
      return input().peers();
    }

    @Override
    public long removedValues() {
      return input().removedValues();
    }

    @Override
    public List<Notice> notices() {
      return input().notices();
    }

    @Override
    public void close() {
      closed.complete(null);
    }
  }
}
