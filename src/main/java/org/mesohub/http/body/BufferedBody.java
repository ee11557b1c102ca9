package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.AnswerBatch;

/** A response body that is built in memory after all of its input has been read. */
public final class BufferedBody implements BodySource {
  private final RowMemory.Share memory;
  private final Function<BufferedBody, Future<Buffer>> build;
  private @Nullable AnswerStream reading;
  private @Nullable BodySource body;
  private @Nullable Throwable truncation;
  private volatile boolean closed;

  /**
   * @param memory closed with this body
   * @param build builds the bytes, reading its input through {@link #read}
   */
  public BufferedBody(RowMemory.Share memory, Function<BufferedBody, Future<Buffer>> build) {
    this.memory = memory;
    this.build = build;
  }

  /**
   * Reads a result to its end. Fails as UNAVAILABLE if this body is closed first.
   *
   * @param begin receives the columns
   * @param consumer receives every batch in order, on workers
   */
  public Future<AnswerStream> read(
      PreparedRead read, Consumer<List<Column>> begin, Consumer<AnswerBatch> consumer) {
    return read.begin()
        .map(this::requireOpen)
        .compose(result -> {
          reading = result;
          begin.accept(result.header().columns());
          return ResultDrain.into(result, consumer);
        })
        .map(this::requireOpen);
  }

  /** Whether a client still waits for the body. */
  public boolean isOpen() {
    return !closed;
  }

  private AnswerStream requireOpen(AnswerStream result) {
    if (closed) {
      result.close();
      throw ApiException.unavailable("the request was cancelled");
    }
    return result;
  }

  /** Marks the body as incomplete: it is sent, but not cached. */
  public void truncate(Throwable cause) {
    truncation = cause;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    BodySource built = body;
    return built == null ? build.apply(this).compose(this::begin) : next(built);
  }

  private Future<@Nullable Buffer> begin(Buffer bytes) {
    memory.holdBytes(bytes.length());
    BodySource built = BodySource.of(bytes);
    body = built;
    return next(built);
  }

  private Future<@Nullable Buffer> next(BodySource built) {
    Throwable cause = truncation;
    Future<@Nullable Buffer> next = built.next();
    return next.compose(
        slice -> slice == null && cause != null ? Future.failedFuture(new Truncated(cause)) : next);
  }

  @Override
  public void close() {
    closed = true;
    memory.close();
    AnswerStream current = reading;
    if (current != null) {
      current.close();
    }
  }
}
