package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import org.mesohub.api.AnswerStream;
import org.mesohub.query.AnswerBatch;

/** Feeds every batch of a result stream to a consumer, for responses that cannot be streamed. */
public final class BatchDrain {
  private BatchDrain() {}

  /** Calls the consumer on workers, one batch at a time. Closes the stream whatever the outcome. */
  public static Future<AnswerStream> of(AnswerStream stream, Consumer<AnswerBatch> consumer) {
    Promise<AnswerStream> end = Promise.promise();
    next(stream, consumer, end);
    return end.future().andThen(done -> stream.close());
  }

  /** Loops by callback, since composing would nest one future per batch. */
  private static void next(
      AnswerStream stream, Consumer<AnswerBatch> consumer, Promise<AnswerStream> end) {
    stream
        .next(
            batch -> {
              consumer.accept(batch);
              return true;
            })
        .onComplete(
            more -> {
              if (more == null) {
                end.complete(stream);
              } else {
                next(stream, consumer, end);
              }
            },
            end::fail);
  }
}
