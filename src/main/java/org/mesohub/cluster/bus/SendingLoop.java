package org.mesohub.cluster.bus;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.RejectedExecutionException;

/**
 * The event loop from which every message is sent. Vert.x dials a node in the thread that sends to
 * it. On any other thread, the new connection can close before Vert.x listens for its end; the bus
 * then keeps the closed connection and never reaches that node again.
 */
final class SendingLoop {
  private final Context context;

  SendingLoop(Vertx vertx) {
    this.context = ((VertxInternal) vertx).createEventLoopContext();
  }

  /** Runs code that sends, in the order of the calls; fails if the bus is closing. */
  Future<Void> run(Runnable sending) {
    Promise<Void> done = Promise.promise();
    try {
      context.runOnContext(nothing -> {
        try {
          sending.run();
          done.complete();
        } catch (RuntimeException e) {
          done.fail(e);
        }
      });
    } catch (RejectedExecutionException e) {
      done.fail(e);
    }
    return done.future();
  }
}
