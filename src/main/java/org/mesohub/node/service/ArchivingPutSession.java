package org.mesohub.node.service;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.query.local.ApiErrors;

/**
 * A put that also archives its input file as an object, which the rows name as their source. The
 * object is stored before the rows, and deleted again if the put changes nothing. Rows that arrive
 * as batches or messages are not archived, and keep the source that the client gives.
 */
final class ArchivingPutSession implements PutSession {
  /** A source is named by as many UTF-8 bytes at most. */
  private static final int SOURCE_BYTES_MAX = 256;

  private final ObjectApi objects;
  private final PutOptions options;
  private final Function<PutOptions, PutSession> open;
  private final String id;

  /** Opened by the first input, which tells whether there is a file. */
  private @Nullable PutSession rows;

  private @Nullable Future<ObjectApi.Upload> upload;

  /** Whether the client has gone, which may be repeating the put by now. */
  private boolean cancelled;

  /**
   * @param open opens the put of the rows
   */
  ArchivingPutSession(
      ObjectApi objects, PutOptions options, Function<PutOptions, PutSession> open) {
    this.objects = objects;
    this.options = options;
    this.open = open;
    this.id = id(options);
    // A series has only files, and orders them as they are opened.
    this.rows = options.series() == null ? null : open.apply(named());
  }

  /** The same for a put that is repeated. */
  private static String id(PutOptions options) {
    PutOptions.Token token = options.token();
    String put =
        token == null
            ? UUID.randomUUID().toString()
            : UUID.nameUUIDFromBytes(
                    (token.client() + " " + token.sequence()).getBytes(StandardCharsets.UTF_8))
                .toString();
    String id =
        NodeApi.Erased.SOURCE_FOLDER + put + "/" + options.source().replaceAll("\\p{Cntrl}", "_");
    while (id.getBytes(StandardCharsets.UTF_8).length > SOURCE_BYTES_MAX) {
      id = id.substring(0, id.offsetByCodePoints(id.length(), -1));
    }
    return id;
  }

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    if (rows == null) {
      rows = open.apply(named());
    }
    if (upload == null) {
      upload =
          objects.put(
              new ObjectApi.Wanted(
                  id, ObjectApi.UNKNOWN, "", "", ObjectApi.UNKNOWN, null, options.principal()));
    }
    Future<Void> read = rows.bytes(data, from, length);
    return Future.all(read, upload.compose(kept -> kept.bytes(data, from, length))).mapEmpty();
  }

  private PutOptions named() {
    return options.toBuilder().source(id).build();
  }

  private PutSession rows() {
    if (rows == null) {
      rows = open.apply(options);
    }
    return rows;
  }

  @Override
  public Future<Void> message(byte[] data) {
    return rows().message(data);
  }

  @Override
  public Future<Void> announce(int bytes) {
    return rows().announce(bytes);
  }

  @Override
  public Future<Void> batch(ObservationBatch batch) {
    return rows().batch(batch);
  }

  @Override
  public Future<PutOutcome> finish() {
    Future<ObjectApi.Upload> begun = upload;
    return begun == null
        ? rows().finish()
        : begun
            .compose(kept -> kept.commit(null).onComplete(done -> kept.close()))
            .onFailure(failure -> rows().cancel())
            .compose(this::finish);
  }

  private Future<PutOutcome> finish(ObjectApi.Stored kept) {
    return rows()
        .finish()
        .transform(done -> {
          Future<PutOutcome> told =
              done.succeeded()
                  ? Future.succeededFuture(done.result())
                  : Future.failedFuture(done.cause());
          return kept.unchanged() || mayHaveRows(done)
              ? told
              : objects.delete(id).transform(gone -> told);
        });
  }

  /** Whether some row may name the file now. */
  private boolean mayHaveRows(AsyncResult<PutOutcome> done) {
    if (done.succeeded()) {
      return done.result().stored() + done.result().corrected() > 0;
    }
    ApiException.Reason why = ApiErrors.toApi(done.cause()).reason();
    // A repetition under the same token has the same file, and may be under way already.
    return why == ApiException.Reason.INDETERMINATE
        || (options.token() != null
            && (cancelled
                || why == ApiException.Reason.UNAVAILABLE
                || why == ApiException.Reason.OVERLOADED));
  }

  @Override
  public void cancel() {
    cancelled = true;
    if (rows != null) {
      rows.cancel();
    }
    if (upload != null) {
      upload.onSuccess(ObjectApi.Upload::close);
    }
  }
}
