package org.mesohub.input.ingest.session;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.query.local.ApiErrors;

/**
 * Reads a small file again if a sensor was corrected before its commit, because loggers do not
 * repeat a refused upload. The sender of a larger file gets the refusal.
 */
public final class RereadingPut implements PutSession {
  private static final int BYTES_MAX = 256 << 10;
  private static final int ATTEMPTS_MAX = 5;

  private final Supplier<PutSession> open;
  private PutSession attempt;
  private int attempts = 1;

  /** The input so far; null if it is too long, or no file. */
  private @Nullable List<byte[]> input = new ArrayList<>();

  private long size;

  public RereadingPut(Supplier<PutSession> open) {
    this.open = open;
    this.attempt = open.get();
  }

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    size += length;
    if (input != null && size < BYTES_MAX) {
      input.add(Arrays.copyOfRange(data, from, from + length));
    } else {
      input = null;
    }
    return attempt.bytes(data, from, length);
  }

  @Override
  public Future<Void> message(byte[] data) {
    input = null;
    return attempt.message(data);
  }

  @Override
  public Future<Void> announce(int bytes) {
    return attempt.announce(bytes);
  }

  @Override
  public Future<Void> batch(ObservationBatch rows) {
    input = null;
    return attempt.batch(rows);
  }

  @Override
  public Future<PutOutcome> finish() {
    return attempt.finish().recover(this::readAgain);
  }

  private Future<PutOutcome> readAgain(Throwable failure) {
    Notice notice = ApiErrors.toApi(failure).notice();
    if (input == null
        || notice == null
        || notice.code() != PutCode.SENSORS_CHANGED
        || ++attempts > ATTEMPTS_MAX) {
      return Future.failedFuture(failure);
    }
    attempt = open.get();
    Future<Void> sent = Future.succeededFuture();
    for (byte[] piece : input) {
      sent = sent.compose(previous -> attempt.bytes(piece.clone(), 0, piece.length));
    }
    return sent.onFailure(refused -> attempt.cancel()).compose(all -> finish());
  }

  @Override
  public void cancel() {
    attempt.cancel();
  }
}
