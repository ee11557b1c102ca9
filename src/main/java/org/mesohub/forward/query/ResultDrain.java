package org.mesohub.forward.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.AnswerBatch;

/** Reads a result stream to its end. */
public final class ResultDrain {
  private ResultDrain() {}

  /** Passes each batch to a consumer on a worker, closes the result and returns peer outcomes. */
  public static Future<List<PeerOutcome>> into(
      AnswerStream result, Consumer<AnswerBatch> consumer) {
    Promise<List<PeerOutcome>> drained = Promise.promise();
    step(
        result,
        batch -> {
          consumer.accept(batch);
          return true;
        },
        drained);
    return drained.future().andThen(done -> result.close());
  }

  private static void step(
      AnswerStream result,
      Function<AnswerBatch, Boolean> accept,
      Promise<List<PeerOutcome>> drained) {
    result
        .next(accept)
        .onComplete(
            more -> {
              if (more == null) {
                drained.complete(result.peers());
              } else {
                step(result, accept, drained);
              }
            },
            drained::fail);
  }
}
