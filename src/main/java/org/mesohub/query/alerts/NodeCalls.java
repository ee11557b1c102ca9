package org.mesohub.query.alerts;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.Isolation;
import org.mesohub.observation.StationKey;
import org.mesohub.support.concurrent.Futures;

/** Makes calls of the node on a context, and blocks until they end. */
record NodeCalls(Context context) {
  private static final int TIMEOUT_S = 60;

  <T> T await(Supplier<Future<T>> call) {
    var result = new CompletableFuture<T>();
    context.runOnContext(started ->
        Futures.attempt(call).onComplete(result::complete, result::completeExceptionally));
    return result.orTimeout(TIMEOUT_S, TimeUnit.SECONDS).join();
  }

  /** Makes a call with {@link Isolation}, and returns the stations that failed, with the causes. */
  <T> Map<StationKey, String> isolate(
      Collection<StationKey> stations, Function<List<StationKey>, Future<T>> call) {
    var causes = new HashMap<StationKey, String>();
    Isolation.run(
            stations,
            some -> await(() -> call.apply(some)),
            e ->
                e.getCause() instanceof ApiException api
                    ? Isolation.concernsStations(api)
                    : !(e.getCause() instanceof TimeoutException))
        .forEach((station, e) ->
            causes.put(
                station, String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage())));
    return causes;
  }
}
