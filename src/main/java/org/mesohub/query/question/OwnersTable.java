package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Reduction;
import org.mesohub.storage.scan.ScanHint;

/** The rows for a function of a table, which the owners of its networks are to find. */
final class OwnersTable extends ForwardingRead {

  private final Vertx vertx = Vertx.currentContext().owner();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Gathering gathering;
  private final ScanHint hint;
  private final Supplier<Future<PreparedRead>> fromRows;

  private OwnersTable(
      PreparedRead standIn,
      Gathering gathering,
      ScanHint hint,
      Supplier<Future<PreparedRead>> fromRows) {
    super(standIn);
    this.gathering = gathering;
    this.hint = hint;
    this.fromRows = fromRows;
  }

  /**
   * @param fromRows plans the read without the owners, should those fail
   */
  static Future<PreparedRead> of(
      Gathering gathering, Query query, Supplier<Future<PreparedRead>> fromRows) {
    return gathering
        .read(List.of(query))
        .map(read -> new OwnersTable(read, gathering, query.hint(), fromRows));
  }

  @Override
  public Future<AnswerStream> begin() {
    return gathering.answer(
        closed,
        Result::new,
        () ->
            fromRows
                .get()
                .compose(read -> {
                  Future<AnswerStream> begun = read.begin();
                  closed.thenRun(read::close);
                  return begun;
                }));
  }

  @Override
  public void close() {
    closed.complete(null);
    super.close();
  }

  private final class Result implements AnswerStream {
    private final StationResults results;
    private @Nullable Iterator<AnswerBatch> batches;

    /** An empty result is left to the read of rows, which confirms the digests of peers. */
    Result(StationResults results) {
      if (results.rows.isEmpty()) {
        throw Owners.declined("the owners have no rows");
      }
      boolean hasSums = results.columns.stream().anyMatch(ScanHint.Sums::isSum);
      if (hint.unfiltered() instanceof ScanHint.Sums sums
          ? !sums.columns().equals(results.columns)
          : hasSums) {
        throw Owners.declined("an owner has computed other columns");
      }
      this.results = results;
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(commit(), results.columns);
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      return vertx.<@Nullable T>executeBlocking(
          () -> {
            if (batches == null) {
              batches = wanted().iterator();
            }
            return batches.hasNext() ? encode.apply(batches.next()) : null;
          },
          false);
    }

    /** The owners have not tested the ids of stations. */
    private List<AnswerBatch> wanted() {
      Predicate<StationKey> stations =
          hint instanceof ScanHint.Filtered filtered ? filtered.tests().stations() : null;
      var wanted = new ArrayList<AnswerBatch>();
      for (AnswerBatch batch : results.rows) {
        ObservationBatch rows = batch.rows();
        int[] picks =
            IntStream.range(0, rows.rows())
                .filter(row -> stations == null || stations.test(rows.stationAt(row)))
                .toArray();
        if (picks.length > 0) {
          wanted.add(batch.gather(picks).alignedWith(results.columns));
        }
      }
      return hint.unfiltered() instanceof ScanHint.Sums ? wanted : Reduction.inKeyOrder(wanted);
    }

    @Override
    public AnswerSources sources() {
      return results.sources;
    }

    @Override
    public List<PeerOutcome> peers() {
      return gathering.outcomes(results);
    }

    @Override
    public void close() {}
  }
}
