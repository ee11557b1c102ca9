package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.weather.statistics.Aggregation;
import org.mesohub.weather.statistics.Stage;
import org.mesohub.weather.statistics.StationFacts;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workers;
import org.mesohub.weather.statistics.Workspace;

/** Aggregates a read, then streams the result. At most one {@link #next} is in flight. */
public final class StatisticsStream {
  /** Values in one page of rows, counting a row's key as {@link #KEY_VALUES}. */
  private static final int PAGE_VALUES = 131_072;

  private static final int KEY_VALUES = 32;

  /** The same for the pages of a stage, which stay columns and become no text. */
  private static final int STAGED_KEY_VALUES = 4;

  /** More threads would wait for the scan. */
  private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

  private final Vertx vertx;
  private final StatisticsRequest request;
  private final List<StationFacts> stations;
  private final PreparedRead read;
  private final Workspace workspace;
  private @Nullable Future<Aggregation> aggregated;
  private @Nullable Future<List<StatisticsRow>> page;
  private volatile @Nullable AnswerStream input;

  private volatile boolean closed;

  StatisticsStream(
      Vertx vertx,
      StatisticsRequest request,
      List<StationFacts> stations,
      PreparedRead read,
      Workspace workspace) {
    this.vertx = vertx;
    this.request = request;
    this.stations = stations;
    this.read = read;
    this.workspace = workspace;
  }

  /**
   * Encodes the next rows on a worker, while another computes those after them; at the end there
   * are none.
   *
   * @param isStaged whether they go to a {@link Stage}
   */
  public <T> Future<T> next(Function<List<StatisticsRow>, T> encode, boolean isStaged) {
    Future<Aggregation> all =
        aggregated == null ? read.begin().compose(this::aggregate) : aggregated;
    aggregated = all;
    int count =
        PAGE_VALUES / ((isStaged ? STAGED_KEY_VALUES : KEY_VALUES) + request.columns().size());
    return (page == null ? compute(all, count) : page)
        .compose(rows -> {
          page = rows.size() < count ? Future.succeededFuture(List.of()) : compute(all, count);
          return vertx.executeBlocking(() -> encode.apply(rows), false);
        });
  }

  private Future<List<StatisticsRow>> compute(Future<Aggregation> all, int count) {
    return all.compose(result -> vertx.executeBlocking(() -> result.next(count), false));
  }

  private Future<Aggregation> aggregate(AnswerStream answer) {
    input = answer;
    var aggregation =
        new Aggregation(request, answer.header().columns(), stations, workspace, workers(vertx));
    AnswerStream watched =
        new ForwardingResult(answer) {
          @Override
          public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {

            return closed ? Future.failedFuture(ResultDrain.cancelled()) : super.next(encode);
          }
        };
    return ResultDrain.through(watched, new Feed(aggregation, null)).map(aggregation);
  }

  static Workers workers(Vertx vertx) {
    Context context = vertx.getOrCreateContext();
    return new Workers(task -> context.executeBlocking(Executors.callable(task), false), THREADS);
  }

  /**
   * @param step what the workers do to each batch first; null for nothing
   */
  private record Feed(Aggregation aggregation, @Nullable UnaryOperator<AnswerBatch> step)
      implements BatchConsumer<Boolean> {
    @Override
    public Boolean apply(AnswerBatch batch) {
      UnaryOperator<AnswerBatch> first = step;
      if (first == null) {
        aggregation.add(batch.rows());
      } else {
        aggregation.add(batch.rows(), () -> first.apply(batch).rows());
      }
      return true;
    }

    @Override
    public Function<AnswerBatch, Boolean> after(UnaryOperator<AnswerBatch> earlier) {
      return step == null ? new Feed(aggregation, earlier) : compose(earlier);
    }

    @Override
    public DaySummaries.@Nullable Reader summaries() {
      return step == null ? aggregation.summaries() : null;
    }

    @Override
    public boolean isEmpty(Boolean result) {
      return true;
    }
  }

  /** The finished read, for its commit, sources and peers; available from the first rows on. */
  public AnswerStream input() {
    return Objects.requireNonNull(input, "no rows were requested yet");
  }

  /** The values that failed a check and were left out; available from the first rows on. */
  public long removedValues() {
    return Objects.requireNonNull(aggregated, "no rows were requested yet")
        .result()
        .removedValues();
  }

  /** The {@link Aggregation#notices}; available from the first rows on. */
  List<Notice> notices() {
    return Objects.requireNonNull(aggregated, "no rows were requested yet").result().notices();
  }

  /** Idempotent. */
  public void close() {
    closed = true;
    workspace.close();
    AnswerStream answer = input;
    if (answer != null) {
      answer.close();
    }
  }
}
