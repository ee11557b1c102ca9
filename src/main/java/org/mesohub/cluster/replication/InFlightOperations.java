package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tracks asynchronous operations in flight, so that a caller can wait for them to finish.
 * Thread-safe.
 */
final class InFlightOperations {
  private final Set<Promise<Void>> inFlight = ConcurrentHashMap.newKeySet();

  /** Starts an operation, which is registered before its first step runs. */
  <T> Future<T> track(Supplier<Future<T>> work) {
    Promise<Void> end = Promise.promise();
    inFlight.add(end);
    try {
      return work.get().onComplete(done -> end(end));
    } catch (RuntimeException | Error e) {
      end(end);
      throw e;
    }
  }

  private void end(Promise<Void> end) {
    inFlight.remove(end);
    end.complete();
  }

  /** Completes when every operation now in flight has succeeded or failed. */
  Future<Void> settled() {
    return Future.join(List.copyOf(inFlight).stream().map(Promise::future).toList()).mapEmpty();
  }
}
