package org.mesohub.grpc.call;

import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.mesohub.admission.RelayTurns;
import org.mesohub.admission.Turns;
import org.mesohub.api.Caller;

/**
 * Limits concurrent downloads of local and remote objects, with fair queueing by caller. Each
 * download holds a few blocks in memory, however slowly it is read.
 *
 * @param places one for each object
 */
public record ObjectReadLimiter(RelayTurns places) {
  /**
   * Opens an object when it is the caller's turn, and closes it when the call ends.
   *
   * @param clusters how many others the call came through
   * @param failed told why there is nothing to read; ends the call
   */
  public <T> void open(
      Call call,
      int clusters,
      Supplier<Future<T>> open,
      Consumer<T> close,
      Consumer<T> opened,
      Consumer<Throwable> failed) {
    Turns turns = places.of(clusters);
    Caller caller = call.caller();
    turns
        .enter(caller, () -> !call.isDone())
        .onSuccess(
            entered -> {
              call.cleanup(() -> turns.leave(caller));
              if (!call.isDone()) {
                Inbound.attempt(open)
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
