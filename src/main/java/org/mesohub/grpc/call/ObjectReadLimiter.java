package org.mesohub.grpc.call;

import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.mesohub.api.Caller;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.api.admission.Turns;
import org.mesohub.support.concurrent.Futures;

/**
 * Limits concurrent downloads of local and remote objects, with fair queueing by caller. Each
 * download holds a few blocks in memory, however slowly it is read.
 *
 * <p>Downloads are counted instead of their bytes: under a budget of bytes, one would wait in the
 * middle of an object while it holds its buffers.
 *
 * @param slots one slot per download, in a queue for each hop count
 */
public record ObjectReadLimiter(RelayTurns slots) {
  /**
   * Opens an object once the caller has a slot, and closes it when the call ends.
   *
   * @param hops number of clusters that forwarded the call
   * @param failed receives any failure, and must end the call
   */
  public <T> void open(
      Call call,
      int hops,
      Supplier<Future<T>> open,
      Consumer<T> close,
      Consumer<T> opened,
      Consumer<Throwable> failed) {
    Turns queue = slots.of(hops);
    Caller caller = call.caller();
    queue
        .enter(caller, () -> !call.isDone())
        .onSuccess(entered -> {
          call.cleanup(() -> queue.leave(caller));
          if (!call.isDone()) {
            Futures.attempt(open)
                .onComplete(
                    found -> {
                      call.cleanup(() -> close.accept(found));
                      if (!call.isDone()) {
                        opened.accept(found);
                      }
                    },
                    failed::accept);
          }
        })
        .onFailure(failed::accept);
  }
}
