package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.ResultDrain;
import org.mesohub.federation.peer.PeerOutcomes;
import org.mesohub.observation.rules.InapplicableRuleException;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerMerge;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RowMerge;

/**
 * Merges the result streams of this cluster and of others, fetching rows in parallel and on demand.
 * Confined to one context; all but small merges run on workers.
 */
final class FederatedResult implements AnswerStream {
  private static final long INLINE_CELLS_MAX = 1 << 14;

  /** The least that a batch counts for, which bounds the recursion of inline steps. */
  private static final long BATCH_CELLS = INLINE_CELLS_MAX / 8;

  private final AnswerSources sources;
  private final AnswerStream localRows;
  private final String cluster;
  private final List<PeerSubquery> subqueries;
  private final List<PeerSubquery> responding;
  private final RowMerge merge;
  private final AnswerHeader header;
  private final boolean stamped;
  private final boolean origin;
  private final WorkerExecutor workers;
  private @Nullable Future<Void> filling;
  private long remaining;
  private long fetchedCells;
  private boolean ended;
  private boolean closed;

  /**
   * @param subqueries each has begun to respond or has failed
   * @param merge its inputs are this cluster, then the peers that have begun to respond
   * @param origin whether the query came from a client of this cluster, not from a peer
   */
  FederatedResult(
      AnswerStream localRows,
      String cluster,
      List<PeerSubquery> subqueries,
      RowMerge merge,
      AnswerHeader header,
      AnswerSources sources,
      Query query,
      boolean origin,
      WorkerExecutor workers) {
    this.localRows = localRows;
    this.cluster = cluster;
    this.subqueries = subqueries;
    this.responding = subqueries.stream().filter(PeerSubquery::hasRows).toList();

    this.workers = workers;
    this.stamped = query.stamped();
    this.origin = origin;
    this.remaining = query.limit() == 0 ? Long.MAX_VALUE : query.limit();
    this.merge = merge;
    this.header = header;
    this.sources = sources;
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  @Override
  public AnswerSources sources() {
    return sources;
  }

  @Override
  public long removedAtPeers() {
    return responding.stream().mapToLong(PeerSubquery::removedValues).sum();
  }

  @Override
  public List<PeerOutcome> peers() {
    for (int i = 0; i < responding.size(); i++) {
      responding.get(i).setMergedRows(merge.taken(i + 1));
    }
    return PeerOutcomes.of(
        subqueries.stream().filter(sub -> !sub.isDismissed()).map(PeerSubquery::outcome).toList(),
        subqueries.stream()
            .filter(PeerSubquery::isLeftToOthers)
            .map(PeerSubquery::cluster)
            .toList(),
        subqueries.stream().flatMap(sub -> sub.downstreamOutcomes().stream()).toList(),
        origin);
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    if (ended || closed) {
      return ended ? Future.succeededFuture(null) : Future.failedFuture(ResultDrain.cancelled());
    }
    Promise<@Nullable T> promise = Promise.promise();
    step(encode, promise);
    return promise.future();
  }

  /** Fetches and merges until there is a batch to return or the result ends. */
  private <T> void step(Function<AnswerBatch, T> encode, Promise<@Nullable T> promise) {
    Future<Void> filled = filling == null ? fill() : filling;
    filling = null;
    filled
        .compose(full -> Work.<@Nullable T>run(workers, isQuick(encode), () -> merged(encode)))
        .onComplete(
            value -> {
              if (closed) {
                promise.tryFail(ResultDrain.cancelled());
                return;
              }
              boolean exhausted = value == null && merge.wants().isEmpty();
              if (exhausted || remaining == 0) {
                ended = true;
                close();
              } else {
                filling = fill();
              }
              if (value != null || exhausted || closed) {
                promise.tryComplete(value);
              } else {
                step(encode, promise);
              }
            },
            e -> {
              close();
              promise.tryFail(translated(e));
            });
  }

  /** Any other encoder may block, and other merges apply rules. */
  private boolean isQuick(Function<AnswerBatch, ?> encode) {
    return encode.equals(Function.identity())
        && merge instanceof AnswerMerge
        && fetchedCells <= INLINE_CELLS_MAX;
  }

  private static Throwable translated(Throwable e) {

    return e instanceof InapplicableRuleException
        ? ApiException.invalid(String.valueOf(e.getMessage()))
        : e;
  }

  private <T> @Nullable T merged(Function<AnswerBatch, T> encode) {
    AnswerBatch batch = merge.next();
    if (batch == null) {
      return null;
    }
    if (batch.rows().rows() > remaining) {
      batch = batch.first((int) remaining);
    }
    remaining -= batch.rows().rows();
    sources.add(batch.withoutOrigins());
    return encode.apply(stamped ? batch : batch.withoutOrigins());
  }

  /** Fetches the next batch of every input that the merge is waiting for. */
  private Future<Void> fill() {
    var fetches = new ArrayList<Future<?>>();
    for (int source : merge.wants()) {
      Future<@Nullable AnswerBatch> next =
          source == 0 ? localRows.next(this::qualify) : responding.get(source - 1).next();
      fetches.add(
          next.map(batch -> {
            if (batch == null) {
              merge.end(source);
            } else {
              fetchedCells += BATCH_CELLS + (long) batch.rows().rows() * header.columns().size();
              merge.give(source, batch);
            }
            return batch;
          }));
    }
    return fetches.isEmpty() ? Future.succeededFuture() : Future.join(fetches).mapEmpty();
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    for (int i = 0; i < responding.size(); i++) {
      responding.get(i).setMergedRows(merge.taken(i + 1));
    }
    localRows.close();
    subqueries.forEach(PeerSubquery::close);
  }

  /** Names this cluster in the origins of local rows. */
  private AnswerBatch qualify(AnswerBatch batch) {
    return batch.origin() == null
        ? batch
        : new AnswerBatch(
            batch.rows(),
            batch.flags(),
            PeerRows.qualify(batch.origins(), cluster),
            batch.origin(),
            batch.sources(),
            batch.removed());
  }
}
