package org.mesohub.federation.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.federation.digest.DigestBarrier;

/**
 * Keeps stale digests from causing a false "nothing found": an empty read passes the {@link
 * DigestBarrier} and is planned again. Reads with rows make no extra call.
 *
 * <p>A local read is checked when it is prepared, since a cache or an ETag may serve it without
 * beginning it. A read that queries peers is checked when it begins.
 */
public final class ConfirmedReads {
  private static final int KEYS_MAX = 20_000;

  /** How long a peeked result keeps its query slot: its consumer may be waiting for another. */
  private static final long HOLD_MS = 20;

  private final Vertx vertx;
  private final WorkerExecutor workers;
  private final DigestBarrier barrier;

  /** Whether a result is empty, by its cache key. Only for keys that are valid forever. */
  private final Cache<String, CompletableFuture<Boolean>> emptiness =
      Caffeine.newBuilder().maximumSize(KEYS_MAX).executor(Runnable::run).build();

  public ConfirmedReads(Vertx vertx, WorkerExecutor workers, DigestBarrier barrier) {
    this.vertx = vertx;
    this.workers = workers;
    this.barrier = barrier;
  }

  /**
   * Wraps a read and takes ownership of it.
   *
   * @param replan prepares the same read with the digests that are current when it is called
   */
  public Future<PreparedRead> of(
      PreparedRead read, long deadlineNanos, Supplier<Future<PreparedRead>> replan) {
    var checked =
        new Checked(read, () -> barrier.await(deadlineNanos).compose(passed -> replan.get()));
    PreparedRead.AnswerName name = read.name();
    if (name == null || !name.lasting()) {
      return Future.succeededFuture(checked);
    }
    return isEmpty(checked, name.text())
        .compose(
            empty -> empty ? checked.orReplanned() : Future.<PreparedRead>succeededFuture(checked))
        .onFailure(e -> checked.close());
  }

  private Future<Boolean> isEmpty(Checked read, String name) {
    var check = new CompletableFuture<Boolean>();
    CompletableFuture<Boolean> existing = emptiness.asMap().putIfAbsent(name, check);
    if (existing == null) {
      return read.peek()
          .onComplete(
              check::complete,
              e -> {
                emptiness.invalidate(name);
                check.completeExceptionally(e);
              });
    }
    // Another caller's failure may be its own, such as its deadline.
    return Future.fromCompletionStage(existing, vertx.getOrCreateContext())
        .recover(e -> read.peek());
  }

  private final class Checked implements PreparedRead {
    private final PreparedRead read;
    private final Supplier<Future<PreparedRead>> confirmed;
    private final AtomicReference<@Nullable AnswerStream> held = new AtomicReference<>();

    /** Completes on close; cancels what has not been handed to the consumer yet. */
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    Checked(PreparedRead read, Supplier<Future<PreparedRead>> confirmed) {
      this.read = read;
      this.confirmed = confirmed;
    }

    Future<Boolean> peek() {
      return read.begin()
          .compose(result -> PeekedResult.of(result, workers))
          .map(result -> {
            held.set(result);
            if (!result.isEmpty()) {
              vertx.setTimer(HOLD_MS, timer -> release());
            }
            return result.isEmpty();
          });
    }

    Future<PreparedRead> orReplanned() {
      return confirmed
          .get()
          .map(replanned -> {
            boolean same = isSame(replanned);
            (same ? replanned : this).close();
            return same ? this : replanned;
          });
    }

    private boolean isSame(PreparedRead other) {
      AnswerName own = name();
      AnswerName others = other.name();
      return own != null && others != null && own.text().equals(others.text());
    }

    @Override
    public Future<AnswerStream> begin() {
      AnswerName name = name();
      if (name != null && name.lasting()) {
        AnswerStream peeked = held.getAndSet(null);
        return peeked == null ? read.begin() : Future.succeededFuture(peeked);
      }
      return read.begin()
          .compose(result -> unlessClosed(PeekedResult.of(result, workers), result::close))
          .compose(this::withRows);
    }

    private Future<AnswerStream> withRows(PeekedResult result) {
      if (!result.isEmpty() || result.peers().stream().anyMatch(PeerOutcome::isIncomplete)) {
        return Future.succeededFuture(result);
      }
      AnswerName.discard(name()); // a cache hit would skip the barrier
      result.close();
      return confirmed
          .get()
          .compose(replanned ->
              (isSame(replanned)
                      ? Future.<AnswerStream>succeededFuture(result)
                      : unlessClosed(replanned.begin(), replanned::close))
                  .onComplete(begun -> replanned.close()));
    }

    /** Fails a step that {@link #close} cancelled, because its result would look empty. */
    private <T extends AnswerStream> Future<T> unlessClosed(Future<T> step, Runnable cancel) {
      var cancelled = new AtomicBoolean();
      Future.fromCompletionStage(closed, vertx.getOrCreateContext())
          .onSuccess(ignored -> {
            if (!step.isComplete()) {
              cancelled.set(true);
              cancel.run();
            }
          });
      return step.map(result -> {
        if (cancelled.get()) {
          result.close();
          throw ApiException.unavailable("the read was cancelled; send it again");
        }
        return result;
      });
    }

    private void release() {
      AnswerStream peeked = held.getAndSet(null);
      if (peeked != null) {
        peeked.close();
      }
    }

    @Override
    public long commit() {
      return read.commit();
    }

    @Override
    public @Nullable AnswerName name() {
      return read.name();
    }

    @Override
    public void close() {
      closed.complete(null);
      release();
      read.close();
    }
  }
}
