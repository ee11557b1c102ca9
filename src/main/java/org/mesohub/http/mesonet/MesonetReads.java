package org.mesohub.http.mesonet;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.mesohub.api.PreparedRead;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.wire.mesonet.MesonetPlan.Rows;
import org.mesohub.http.wire.mesonet.MesonetPlan.Statistics;
import org.mesohub.http.wire.mesonet.MesonetPlan.Step;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.http.wire.mesonet.StatisticsRead;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.RainReads;
import org.mesohub.query.question.StatisticsAnswer;
import org.mesohub.query.question.StatisticsResult;

/**
 * The questions of a response, put to the {@link Answerer}. Too many are deferred until their turn
 * comes; their response is then not cached.
 */
final class MesonetReads {
  /** Most reads that are prepared up front. */
  private static final int PREPARED_MAX = 16;

  /** The same for latest values and statistics, which take one read per variable or window. */
  private static final int PREPARED_SMALL_MAX = 128;

  /** Most questions for statistics that one request has in progress. */
  private static final int TOGETHER_MAX = 8;

  /**
   * A result of statistics.
   *
   * @param close closes it, and whatever was prepared only for it
   */
  record Opened(StatisticsResult result, Runnable close) {}

  private record Planned(StatisticsAnswer answer, PreparedRead read) {}

  private final Exchange exchange;
  private final MesonetRequest request;
  private final Answerer answerer;
  private final long nowMicros;
  private final Map<StatisticsRead, Planned> planned = new ConcurrentHashMap<>();

  MesonetReads(Exchange exchange, MesonetRequest request) {
    this.exchange = exchange;
    this.request = request;
    this.answerer = exchange.answerer();
    this.nowMicros = exchange.nowMicros();
  }

  static boolean areTooMany(List<Step> steps) {
    boolean small = steps.stream().anyMatch(step -> !(step instanceof Rows rows) || rows.latest());
    int count =
        steps.stream()
            .mapToInt(step -> step instanceof Statistics some ? some.reads().size() : 1)
            .sum();
    return count > (small ? PREPARED_SMALL_MAX : PREPARED_MAX);
  }

  /** One read for each step of rows, in their order, and then those of statistics. */
  Future<PreparedReads> prepare(List<Step> steps, boolean defer) {
    boolean defers = defer || areTooMany(steps);
    var reads = new ArrayList<Future<PreparedRead>>();
    var statistics = new ArrayList<StatisticsRead>();
    for (Step step : steps) {
      if (step instanceof Statistics some) {
        statistics.addAll(some.reads());
      } else if (step instanceof Rows rows) {
        reads.add(
            defers
                ? Future.succeededFuture(PreparedReads.deferred(() -> table(rows)))
                : PreparedReads.restartable(() -> table(rows)));
      }
    }
    if (defers && !statistics.isEmpty()) {
      reads.add(
          Future.succeededFuture(
              PreparedRead.unnamed(() -> Future.failedFuture("statistics have no rows"))));
    } else {
      reads.addAll(together(statistics, read -> plan(read).map(one -> keep(read, one))));
    }
    return PreparedReads.all(reads);
  }

  private Future<PreparedRead> table(Rows step) {
    if (request.kind() == MesonetRequest.Kind.QC_SEGMENTS) {
      // Held values would look like those of a stuck sensor.
      return answerer.context().prepare(step.query(), false);
    }
    List<Found> stations = step.completes();
    Future<RainReads> earlier =
        stations != null && request.readsGauge(stations)
            ? RainReads.of(answerer.context(), step.query())
            : Future.succeededFuture(RainReads.NONE);
    return earlier.compose(rain ->
        answerer
            .table(new Question.Table(step.query(), step.latest(), List.of()))
            .map(rain::before));
  }

  private Future<Planned> plan(StatisticsRead read) {
    return answerer
        .statistics(new Question.Statistics(read.options(), nowMicros))
        .compose(answer ->
            PreparedReads.restartable(answer::prepare).map(rows -> new Planned(answer, rows)));
  }

  private PreparedRead keep(StatisticsRead read, Planned plan) {
    planned.put(read, plan);
    return plan.read;
  }

  Future<Opened> open(StatisticsRead read) {
    Planned known = planned.get(read);
    return known != null
        ? Future.succeededFuture(open(known, () -> {}))
        : plan(read).map(own -> open(own, own.read::close));
  }

  private Opened open(Planned plan, Runnable release) {
    StatisticsResult result = plan.answer.open(exchange.vertx(), plan.read, exchange::workspace);
    return new Opened(
        result,
        () -> {
          result.close();
          release.run();
        });
  }

  /** Starts a task for each question, a few at a time. */
  static <T> List<Future<T>> together(
      List<StatisticsRead> reads, Function<StatisticsRead, Future<T>> task) {
    var started = new ArrayList<Future<T>>();
    for (StatisticsRead read : reads) {
      int before = started.size() - TOGETHER_MAX;
      Future<?> turn = before < 0 ? Future.succeededFuture() : started.get(before);
      started.add(turn.compose(ready -> task.apply(read)));
    }
    return started;
  }
}
