package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RemoteRowSource;
import org.mesohub.federation.query.SubqueryAttempts.Attempt;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerRest;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.RowKey;

/**
 * The sub-query to one peer. Any error becomes the peer's outcome, never a failure of the whole
 * result. Confined to one context.
 *
 * <p>An unusually slow call is hedged at another endpoint, if there is one, and the first to
 * respond wins. A call that is lost, or rejected as already served over another route, is retried
 * once and resumes after the last row.
 */
public final class PeerSubquery {
  private static final long MILLI_NANOS = 1_000_000;

  private final PeerTracker peer;
  private final @Nullable SubqueryAttempts attempts;

  /** Attempts that have not begun to respond. */
  private final List<Attempt> pending = new ArrayList<>();

  private @Nullable RemoteRowSource rows;
  private List<Column> columns = List.of();
  private @Nullable AnswerRest rest;
  private @Nullable RowKey last;
  private @Nullable PeerFailure failure;
  private boolean leftToOthers;
  private boolean holdsSlot;
  private boolean begun;
  private boolean retried;
  private boolean settled;
  private boolean dismissed;
  private long received;
  private long mergedRows;

  public PeerSubquery(PeerTracker peer, SubqueryAttempts attempts) {
    this(peer, attempts, null);
  }

  private PeerSubquery(
      PeerTracker peer, @Nullable SubqueryAttempts attempts, @Nullable PeerFailure skipped) {
    this.peer = peer;
    this.attempts = attempts;
    this.failure = skipped;
    this.settled = skipped != null;
  }

  /** A sub-query that is never sent, and has the given outcome. */
  static PeerSubquery skipped(PeerTracker peer, State state, String text) {
    return new PeerSubquery(peer, null, new PeerFailure(state, text, false));
  }

  static PeerSubquery circuitOpen(PeerTracker peer) {
    String lastError = peer.lastError();
    PeerSubquery subquery =
        skipped(
            peer,
            State.UNREACHABLE,
            "it has not responded recently" + (lastError.isEmpty() ? "" : ": " + lastError));
    subquery.leftToOthers = peer.isSameByAnyRoute();
    return subquery;
  }

  String cluster() {
    return peer.cluster();
  }

  /** Whether the peer was skipped as unreachable from here; another cluster may still reach it. */
  boolean isLeftToOthers() {
    return leftToOthers;
  }

  /** Completes when the peer has begun to respond or has failed. The future itself never fails. */
  public Future<Void> begin() {
    SubqueryAttempts attempts = this.attempts;
    if (settled || attempts == null) {
      return Future.succeededFuture();
    }
    if (!peer.tryAcquireQuery()) {
      peer.tripIfHung();
      fail(
          new PeerFailure(
              State.REFUSED,
              "the limit of concurrent queries to it is reached; try again in a second"));
      return Future.succeededFuture();
    }
    holdsSlot = true;
    peer.countQuery();
    peer.beginWait();
    return first(attempts)
        .recover(e -> mayRetry(attempts, e) ? retry(attempts) : Future.failedFuture(e))
        .map(header -> {
          begun = true;
          columns = rows == null ? List.of() : rows.columns();
          peer.onResponse();
          return header;
        })
        .recover(e -> {
          fail(e);
          return Future.<Void>succeededFuture();
        })
        .andThen(begun -> peer.endWait());
  }

  private Future<Void> first(SubqueryAttempts attempts) {
    Promise<Void> responded = Promise.promise();
    long began = System.nanoTime();
    send(attempts.first(), responded);
    long delay = attempts.canHedge() ? peer.hedging().delayNanos() : Long.MAX_VALUE;
    long timer =
        delay == Long.MAX_VALUE
            ? -1
            : attempts
                .vertx()
                .setTimer(
                    1 + delay / MILLI_NANOS,
                    id -> {
                      if (!settled
                          && !responded.future().isComplete()
                          && peer.hedging().tryHedge()) {
                        peer.countHedge();
                        send(attempts.hedge(), responded);
                      }
                    });
    return responded
        .future()
        .onSuccess(header -> peer.hedging().answered(System.nanoTime() - began))
        .onComplete(done -> attempts.vertx().cancelTimer(timer));
  }

  /** The first attempt to respond completes {@code responded}; it fails when all have failed. */
  private void send(Attempt attempt, Promise<Void> responded) {
    pending.add(attempt);
    Future.<Void>succeededFuture()
        .compose(v -> attempt.send().get())
        .onComplete(
            header -> {
              pending.remove(attempt);
              if (responded.future().isComplete()) {
                attempt.rows().close();
              } else {
                rows = attempt.rows(); // before the promise's listeners read it
                responded.complete();
                closePending();
              }
            },
            e -> {
              pending.remove(attempt);
              attempt.rows().close();
              if (pending.isEmpty()) {
                responded.tryFail(e);
              }
            });
  }

  private void closePending() {
    new ArrayList<>(pending).forEach(attempt -> attempt.rows().close());
  }

  private boolean mayRetry(SubqueryAttempts attempts, Throwable e) {
    return !retried && !settled && PeerClient.failure(e).isRetryable() && attempts.mayRetry();
  }

  /** Sends the sub-query once more, to resume after the last row received. */
  private Future<Void> retry(SubqueryAttempts attempts) {
    retried = true;
    peer.countRetry();
    if (rows != null) {
      rows.close();
    }
    Promise<Void> responded = Promise.promise();
    send(attempts.retry(last), responded);
    return responded.future().map(header -> resume(attempts));
  }

  private @Nullable Void resume(SubqueryAttempts attempts) {
    List<Column> current = rows == null ? List.of() : rows.columns();
    if (begun) {
      if (!AnswerRest.fits(columns, current)) {
        throw new PeerFailure(
            State.PARTIAL,
            "its response was interrupted and its columns have since changed: try again");
      }
      rest = new AnswerRest(attempts.order(), columns, current, last, attempts.readsVersions());
    }
    return null;
  }

  /** See {@link RemoteRowSource#context}. */
  VersionRead.@Nullable Context context() {
    return rows == null ? null : rows.context();
  }

  /** See {@link RemoteRowSource#removedValues}. */
  long removedValues() {
    return rows == null ? 0 : rows.removedValues();
  }

  /** Whether the peer has gone down before it began to respond. */
  boolean isStalled() {
    return !begun && !settled && peer.isDown();
  }

  /** Ends a sub-query that the result does not need; it then has no outcome. */
  void dismiss() {
    dismissed = true;
    settle(false);
    closeRows();
  }

  boolean isDismissed() {
    return dismissed;
  }

  boolean hasRows() {
    return begun && failure == null;
  }

  public List<Column> columns() {
    return columns;
  }

  /** The next rows; null at the end, or when the peer fails. */
  public Future<@Nullable AnswerBatch> next() {
    SubqueryAttempts attempts = this.attempts;
    if (settled || attempts == null) {
      return Future.succeededFuture(null);
    }
    peer.beginWait();
    return pull(attempts)
        .recover(e ->
            mayRetry(attempts, e)
                ? retry(attempts).compose(resumed -> pull(attempts))
                : Future.failedFuture(e))
        .transform((batch, e) -> Future.succeededFuture(onBatch(batch, e)))
        .andThen(done -> peer.endWait());
  }

  /** Records the result of a fetch. Returns null at the end, on failure and after closing. */
  private @Nullable AnswerBatch onBatch(@Nullable AnswerBatch batch, @Nullable Throwable e) {
    if (settled) {
      return null;
    }
    if (e != null) {
      fail(e);
      return null;
    }
    peer.onResponse();
    if (batch == null) {
      peer.breaker().succeeded(); // only at the end: a peer may respond and then hang
      settle(true);
    } else {
      advance(batch.rows());
    }
    return batch;
  }

  private Future<@Nullable AnswerBatch> pull(SubqueryAttempts attempts) {
    RemoteRowSource source = rows;
    if (source == null) {
      return Future.succeededFuture(null);
    }
    AnswerRest remainder = rest;
    return remainder == null
        ? source.next()
        : source
            .next()
            .compose(batch ->
                batch == null
                    ? Future.succeededFuture(null)
                    : attempts
                        .workers()
                        .executeBlocking(() -> remainder.of(batch), false)
                        .compose(unseen ->
                            unseen == null ? pull(attempts) : Future.succeededFuture(unseen)));
  }

  private void advance(ObservationBatch batch) {
    int end = batch.rows() - 1;
    received += batch.rows();
    last = new RowKey(batch.stationAt(end), batch.timeMicros()[end]);
  }

  private void fail(Throwable e) {
    if (!settled) {
      failure = PeerClient.failure(e);
      settle(false);
      closeRows();
    }
  }

  private void closeRows() {
    RemoteRowSource source = rows;
    if (source != null) {
      source.close();
    }
    closePending();
  }

  private void settle(boolean complete) {
    settled = true;
    if (!holdsSlot) {
      return;
    }
    PeerFailure cause = failure;
    if (cause != null && cause.isPeerFault()) {
      peer.breaker().failed(System.nanoTime());
    } else if (cause != null && cause.state() == State.TIMEOUT) {
      peer.tripIfHung();
    }
    peer.endQuery(received, complete || (cause != null && cause.state() == State.DUPLICATE));
  }

  /** Sets how many of this peer's rows the merged result contains. */
  void setMergedRows(long count) {
    mergedRows = count;
  }

  public void close() {
    if (!settled) {
      settle(true);
      closeRows();
    }
  }

  /** The outcome so far: OK until the peer fails or reports a gap. */
  PeerOutcome outcome() {
    PeerFailure cause = failure == null && rows != null ? rows.knownGap() : failure;
    State state =
        cause == null
            ? State.OK
            : mergedRows > 0 && cause.state() != State.DUPLICATE ? State.PARTIAL : cause.state();
    return new PeerOutcome(
        peer.cluster(), state, mergedRows, cause == null ? "" : String.valueOf(cause.getMessage()));
  }

  List<PeerOutcome> downstreamOutcomes() {
    RemoteRowSource source = rows;
    return source == null ? List.of() : source.downstreamOutcomes();
  }
}
