package org.mesohub.federation.query;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.SumGrid;
import org.mesohub.storage.scan.grid.GridSummer;

/** Reduces the result of a forwarded query to the partial sums that its caller has requested. */
final class SummedResult extends ForwardingResult {
  /** Least number of grid steps that are worth a message. */
  private static final int STEPS_MIN = 1_024;

  /** After this long, fewer steps are sent, so that the caller sees progress. */
  private static final long HOLD_NANOS = 50_000_000;

  private final AnswerHeader header;
  private final GridSummer summer;
  private long sentNanos = System.nanoTime();
  private boolean ended;

  /** Sums over {@code range}, the time range of the query. */
  SummedResult(AnswerStream rows, SumGrid grid, TimeRange range) {
    super(rows);
    this.header = new AnswerHeader(rows.header().commit(), grid.columns(), rows.header().context());
    this.summer = new GridSummer(grid, rows.header().columns(), range);
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    if (ended) {
      return Future.succeededFuture(null);
    }
    // The few sums that are left at the end are encoded without a worker.
    return ResultDrain.first(delegate, batch -> encoded(add(batch), encode))
        .map(
            sums -> {
              ended = sums == null;
              return sums == null ? encoded(summer.finish(), encode).orElse(null) : sums;
            });
  }

  private @Nullable AnswerBatch add(AnswerBatch batch) {

    long now = System.nanoTime();
    AnswerBatch sums = summer.add(batch, now - sentNanos > HOLD_NANOS ? 1 : STEPS_MIN);
    sentNanos = sums == null ? sentNanos : now;
    return sums;
  }

  private static <T> Optional<T> encoded(
      @Nullable AnswerBatch sums, Function<AnswerBatch, T> encode) {
    return Optional.ofNullable(sums).map(encode);
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture(0L);
  }
}
