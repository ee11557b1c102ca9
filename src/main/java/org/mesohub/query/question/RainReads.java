package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.Query;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;
import org.mesohub.weather.statistics.precipitation.ExcursionSearch;

/**
 * Reads for totals of precipitation. They include the distant readings that their running totals
 * need, so that an amount is the same in every range.
 */
public final class RainReads {
  public static final RainReads NONE = new RainReads(List.of(), List.of());

  private final List<AnswerBatch> earlier;
  private final List<AnswerBatch> later;

  private RainReads(List<AnswerBatch> earlier, List<AnswerBatch> later) {
    this.earlier = earlier;
    this.later = later;
  }

  /** Finds the distant readings of a query. */
  public static Future<RainReads> of(ReadContext context, Query query) {
    var readings = new EarlierReadings(query);
    return run(context, readings.probes())
        .compose(probed -> run(context, readings.searches()))
        .compose(searched -> complete(context, new ExcursionSearch(readings)));
  }

  private static Future<?> run(ReadContext context, List<EarlierReadings.Step> steps) {
    return Future.all(
        steps.stream().map(step -> read(context, step.latest(), true, step.rows())).toList());
  }

  private static Future<RainReads> complete(ReadContext context, ExcursionSearch search) {
    List<ExcursionSearch.Read> reads = search.next();
    if (reads.isEmpty()) {
      return Future.succeededFuture(new RainReads(search.before(), search.after()));
    }
    return Future.all(
            reads.stream()
                .map(one -> read(context, one.query(), one.isLatest(), one.rows()))
                .toList())
        .compose(done -> complete(context, search));
  }

  private static Future<AnswerStream> read(
      ReadContext context, Query query, boolean isLatest, Consumer<AnswerBatch> rows) {
    return (isLatest ? context.latest(query) : context.query(query))
        .compose(result -> ResultDrain.into(result, rows));
  }

  /** The read of the query, between the distant readings. Call it on a Vert.x context. */
  public PreparedRead before(PreparedRead rows) {
    if (distant().isEmpty()) {
      return rows;
    }
    Context workers = Vertx.currentContext();
    return new ForwardingRead(
        new DependentRead(
            rows, DependentRead.hash(distant().stream().map(RainReads::text)), null)) {
      @Override
      public Future<AnswerStream> begin() {
        return rows.begin().map(result -> new Result(result, RainReads.this, workers));
      }
    };
  }

  private List<AnswerBatch> distant() {
    return Stream.concat(earlier.stream(), later.stream()).toList();
  }

  /** All that a batch holds, for the cache key. */
  private static String text(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var text =
        new StringBuilder()
            .append(rows.stations())
            .append(Arrays.toString(rows.station()))
            .append(Arrays.toString(rows.timeMicros()));
    for (ColumnVector cells : rows.columns()) {
      text.append(cells.column()).append(Arrays.toString(cells.states()));
      if (cells instanceof ColumnVector.Decimals numbers) {
        text.append(Arrays.toString(numbers.unscaled()));
      } else if (cells instanceof ColumnVector.Texts texts) {
        text.append(Arrays.toString(texts.dictionary())).append(Arrays.toString(texts.codes()));
      } else {
        text.append(Arrays.toString(((ColumnVector.Floats) cells).values()));
      }
    }
    return text.toString();
  }

  private static final class Result extends ForwardingResult {
    private final List<Column> columns;
    private final Iterator<AnswerBatch> earlier;
    private final Iterator<AnswerBatch> later;
    private final Context workers;
    private boolean hasEnded;

    Result(AnswerStream rows, RainReads reads, Context workers) {
      super(rows);
      this.columns = EarlierReadings.columns(rows.header().columns(), reads.distant());
      this.earlier = reads.earlier.iterator();
      this.later = reads.later.iterator();
      this.workers = workers;
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), columns);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      Iterator<AnswerBatch> distant = hasEnded ? later : earlier;
      if (distant.hasNext()) {
        AnswerBatch batch = distant.next();
        return workers.<@Nullable T>executeBlocking(
            () -> encode.apply(batch.alignedWith(columns)), false);
      }
      if (hasEnded) {
        return Future.succeededFuture();
      }
      // An unchanged consumer can take stored summaries in place of rows.
      return delegate
          .<T>next(
              columns.equals(delegate.header().columns())
                  ? encode
                  : batch -> encode.apply(batch.alignedWith(columns)))
          .<@Nullable T>compose(value -> {
            hasEnded = value == null;
            return hasEnded ? next(encode) : Future.succeededFuture(value);
          });
    }
  }
}
