package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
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

/**
 * Reads for totals of precipitation. They begin with the {@link EarlierReadings} of their running
 * totals, so that an amount is the same in every range.
 */
public final class RainReads {
  public static final RainReads NONE = new RainReads(List.of());

  private final List<AnswerBatch> earlier;

  private RainReads(List<AnswerBatch> earlier) {
    this.earlier = earlier;
  }

  /** Finds the earlier readings of a query. */
  public static Future<RainReads> of(ReadContext context, Query query) {
    var readings = new EarlierReadings(query);
    return run(context, readings.probes())
        .map(probed -> readings.searches())
        .compose(
            searches ->
                run(context, searches)
                    .map(done -> searches.isEmpty() ? NONE : new RainReads(readings.rows())));
  }

  private static Future<?> run(ReadContext context, List<EarlierReadings.Step> steps) {
    return Future.all(
        steps.stream()
            .map(
                step ->
                    context
                        .latest(step.latest())
                        .compose(result -> ResultDrain.into(result, step.rows())))
            .toList());
  }

  /** The read of the query, after the earlier readings. Call it on a Vert.x context. */
  public PreparedRead before(PreparedRead rows) {
    if (earlier.isEmpty()) {
      return rows;
    }
    Context workers = Vertx.currentContext();
    return new ForwardingRead(
        new DependentRead(rows, DependentRead.hash(earlier.stream().map(RainReads::text)), null)) {
      @Override
      public Future<AnswerStream> begin() {
        return rows.begin().map(result -> new Result(result, earlier, workers));
      }
    };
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
    private final Context workers;

    Result(AnswerStream rows, List<AnswerBatch> earlier, Context workers) {
      super(rows);
      this.columns = EarlierReadings.columns(rows.header().columns(), earlier);
      this.earlier = earlier.iterator();
      this.workers = workers;
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), columns);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      if (earlier.hasNext()) {
        AnswerBatch batch = earlier.next();
        return workers.<@Nullable T>executeBlocking(
            () -> encode.apply(batch.alignedWith(columns)), false);
      }
      // An unchanged consumer can take stored summaries in place of rows.
      return delegate.next(
          columns.equals(delegate.header().columns())
              ? encode
              : batch -> encode.apply(batch.alignedWith(columns)));
    }
  }
}
