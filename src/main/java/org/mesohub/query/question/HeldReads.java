package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.storage.scan.derived.ReportFilter;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.precipitation.Reports;

/** Reads in which the values of a sender that reports only changes hold until their next one. */
final class HeldReads {
  /** Each step of the search for the values before a read is this much longer than the last. */
  private static final int STEP_GROWTH = 16;

  private HeldReads() {}

  /** As {@link ReadContext#prepare}, which it is if the selection has no such sender. */
  static Future<PreparedRead> prepare(ReadContext context, Query query, boolean latest) {
    Context eventLoop = Vertx.currentContext();
    List<Condition> where = query.selection().where();
    // Conditions test whole reports, and so need their variables in the rows.
    Query input =
        query.toBuilder()
            .selection(query.selection().filteredBy(query.selection().bbox(), List.of()))
            .variables(where.isEmpty() ? query.variables() : List.of())
            .limit(0)
            .hint(Derivation.inputHint(query.hint()))
            .build();
    return context
        .held()
        .compose(
            recorded -> {
              Map<StationKey, Set<Column>> held = selected(recorded, input);
              if (held.isEmpty() || query.history()) {
                return context.prepare(query, latest);
              }
              TimeRange range = query.selection().range();
              boolean readsLatest = latest && where.isEmpty();
              return before(
                      context,
                      input,
                      new HeldValues(held),
                      readsLatest ? range.toMicros() : range.fromMicros(),
                      Day.MICROS)
                  .compose(
                      values ->
                          context
                              .prepare(input, readsLatest)
                              .map(
                                  rows -> {
                                    String variant =
                                        DependentRead.hash(
                                            Stream.of(
                                                values.state(),
                                                where,
                                                query.variables(),
                                                latest,
                                                query.limit()));
                                    PreparedRead reports =
                                        new ForwardingRead(new DependentRead(rows, variant, null)) {
                                          @Override
                                          public Future<AnswerStream> begin() {
                                            return rows.begin()
                                                .map(
                                                    result ->
                                                        Result.of(
                                                            result,
                                                            values.copy(),
                                                            query,
                                                            eventLoop));
                                          }
                                        };
                                    return new FilteredRead(
                                        reports,
                                        latest && !readsLatest,
                                        latest ? 0 : query.limit(),
                                        eventLoop);
                                  }));
            });
  }

  private static Map<StationKey, Set<Column>> selected(
      Map<StationKey, Set<Column>> recorded, Query query) {
    Map<StationKey, Set<Column>> held = new TreeMap<>();
    recorded.forEach(
        (station, columns) -> {
          Set<Column> read =
              ReportFilter.named(query, columns).stream()
                  .filter(HeldReads::canHold)
                  .collect(Collectors.toSet());
          if (query.selection().covers(station) && !read.isEmpty()) {
            held.put(station, read);
          }
        });
    return held;
  }

  /** An amount that held would be counted again. */
  private static boolean canHold(Column column) {
    String id = column.variable();
    return column.intervalSeconds() == 0
        && (!Subject.isAmount(id) || Reports.hasCounter(List.of(id)));
  }

  /**
   * Adds the last values before a time. It goes back step by step, and reads only the stations that
   * still lack one.
   */
  private static Future<HeldValues> before(
      ReadContext context, Query query, HeldValues values, long micros, long stepMicros) {
    Map<StationKey, Set<Column>> lacking = values.lacking();
    if (lacking.isEmpty() || micros <= TimeRange.TIME_MIN_MICROS) {
      return Future.succeededFuture(values);
    }
    long from = micros - Math.min(stepMicros, micros - TimeRange.TIME_MIN_MICROS);
    Selection earlier =
        Selection.ALL
            .withRange(new TimeRange(from, micros))
            .withStations(
                lacking.keySet().stream()
                    .map(key -> new StationSelector(key.network(), key.station()))
                    .toList());
    var found = new HeldValues(lacking);
    return context
        .local()
        .query(query.toBuilder().selection(earlier).hint(ScanHint.BY_STATION).build())
        .compose(result -> ResultDrain.into(result, batch -> found.begin(batch.rows())))
        .compose(
            done -> {
              values.addAll(found);
              return before(context, query, values, from, (micros - from) * STEP_GROWTH);
            });
  }

  /**
   * The reports that satisfy the conditions. It is one batch behind its input, in which a report
   * may end.
   */
  private static final class Result extends ForwardingResult {
    private final HeldValues values;
    private final List<Column> all;
    private final ReportFilter filter;
    private final Context workers;
    private volatile @Nullable AnswerBatch waiting;
    private boolean ended;

    static AnswerStream of(AnswerStream input, HeldValues values, Query query, Context workers) {
      try {
        return new Result(input, values, query, workers);
      } catch (RuntimeException e) {
        input.close();
        throw e;
      }
    }

    private Result(AnswerStream input, HeldValues values, Query query, Context workers) {
      super(input);
      this.values = values;
      this.workers = workers;
      this.all = values.columns(input.header().columns());
      this.filter = new ReportFilter(query, all);
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), filter.columns());
    }

    @Override
    public Future<Long> count() {
      return Future.succeededFuture(0L);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      if (ended) {
        return Future.succeededFuture();
      }
      return ResultDrain.first(delegate, batch -> advance(batch).map(encode))
          .compose(
              encoded -> {
                ended = encoded == null;
                return ended
                    ? workers.<@Nullable T>executeBlocking(
                        () -> advance(null).map(encode).orElse(null), false)
                    : Future.succeededFuture(encoded);
              });
    }

    private Optional<AnswerBatch> advance(@Nullable AnswerBatch next) {
      AnswerBatch batch = waiting;
      waiting = next;
      if (batch == null) {
        return Optional.empty();
      }
      return filter.apply(values.reports(batch, next == null ? null : next.rows(), all));
    }
  }
}
