package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.CountedResult;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.LatestFold;

/**
 * Completes a read with conditions on derived variables. The engine cannot evaluate those, so the
 * limit and the choice of each station's latest row, which come after them, are applied here too.
 *
 * @param rows the matching rows in key order, in batches that may be empty; its name must cover
 *     {@code latest} and {@code limit}
 * @param limit 0 for none; does not apply to the latest rows
 * @param context whose workers encode the latest rows
 * @param holding the stations at which a missing cell may stand for a held value that was removed
 */
record FilteredRead(
    PreparedRead rows, boolean latest, long limit, Context context, Set<StationKey> holding)
    implements PreparedRead {
  FilteredRead(PreparedRead rows, boolean latest, long limit, Context context) {
    this(rows, latest, limit, context, Set.of());
  }

  @Override
  public long commit() {
    return rows.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    return rows.name();
  }

  @Override
  public Future<AnswerStream> begin() {
    return rows.begin()
        .map(input ->
            new CountedResult(
                latest ? new Latest(input, context, holding) : new Limited(input, limit)));
  }

  @Override
  public void close() {
    rows.close();
  }

  private abstract static class Result extends ForwardingResult {

    Result(AnswerStream input) {
      super(input);
    }

    /** Not known in advance: the input's count is that before the conditions. */
    @Override
    public Future<Long> count() {
      return Future.succeededFuture(0L);
    }
  }

  private static final class Limited extends Result {
    private record Encoded<T>(T value, boolean last) {}

    /** Rows still to encode; encoding runs ahead of {@link #next}, one batch at a time. */
    private volatile long remaining;

    private boolean ended;

    Limited(AnswerStream input, long limit) {
      super(input);
      this.remaining = limit == 0 ? Long.MAX_VALUE : limit;
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      if (ended) {
        return Future.succeededFuture();
      }
      return ResultDrain.first(delegate, batch -> take(batch, encode))
          .map(encoded -> {
            ended = encoded == null || encoded.last();
            return encoded == null ? null : encoded.value();
          });
    }

    private <T> Optional<Encoded<T>> take(AnswerBatch batch, Function<AnswerBatch, T> encode) {
      long before = remaining;
      int count = (int) Math.min(before, batch.rows().rows());
      remaining = before - count;
      return count == 0
          ? Optional.empty()
          : Optional.of(new Encoded<>(encode.apply(batch.first(count)), count == before));
    }
  }

  private static final class Latest extends Result {
    private final Context context;
    private final Set<StationKey> holding;
    private @Nullable Future<Iterator<AnswerBatch>> folded;

    Latest(AnswerStream input, Context context, Set<StationKey> holding) {
      super(input);
      this.holding = holding;
      this.context = context;
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      if (folded == null) {
        folded = fold();
      }
      return folded.compose(batches ->
          context.executeBlocking(
              () -> batches.hasNext() ? encode.apply(batches.next()) : null, false));
    }

    private Future<Iterator<AnswerBatch>> fold() {
      var fold = new LatestFold(header().columns());
      var measured = new LatestFold(header().columns());
      return ResultDrain.first(
              delegate,
              batch -> {
                if (batch.rows().rows() > 0) {
                  fold.add(batch, header().columns());
                  measured.add(EmptiedRows.lastMeasured(batch), header().columns());
                }
                return Optional.empty();
              })
          .compose(end ->
              context.executeBlocking(
                  () -> {
                    List<AnswerBatch> earlier = measured.latest();
                    return fold.latest().stream()
                        .map(batch -> withoutEmptied(batch, earlier))
                        .toList()
                        .iterator();
                  },
                  false));
    }

    /** Applies the rule of {@link EmptiedRows}. */
    private AnswerBatch withoutEmptied(AnswerBatch latest, List<AnswerBatch> measured) {
      ObservationBatch rows = latest.rows();
      var emptied = new HashSet<>(EmptiedRows.of(latest).keySet());
      IntStream.range(0, rows.rows())
          .filter(row -> holding.contains(rows.stationAt(row)) && lacksMeasurement(rows, row))
          .forEach(row -> emptied.add(rows.stationAt(row)));
      return emptied.isEmpty()
          ? latest
          : EmptiedRows.replaced(
              latest, measured.stream().map(batch -> only(batch, emptied)).toList());
    }

    private static boolean lacksMeasurement(ObservationBatch rows, int row) {
      return !EmptiedRows.hasMeasurement(rows, row)
          && rows.columns().stream()
              .anyMatch(cells ->
                  cells.states()[row] == CellState.MISSING
                      && EmptiedRows.isMeasured(cells.column()));
    }

    private static AnswerBatch only(AnswerBatch batch, Set<StationKey> stations) {
      return batch.gather(
          IntStream.range(0, batch.rows().rows())
              .filter(row -> stations.contains(batch.rows().stationAt(row)))
              .toArray());
    }
  }
}
