package org.mesohub.input.senders;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A console's request on the public port. */
record ConsoleExchange(HttpServerRequest request) {
  /** Reads the request, within the limits of a {@link ConsoleConnection}. Never fails. */
  Future<Reply> read(Function<ConsoleRequest, Future<Reply>> handler) {
    var body = new StringBuilder();
    Promise<Boolean> fits = Promise.promise();
    request.exceptionHandler(fits::tryFail).endHandler(end -> fits.tryComplete(true));
    request.handler(bytes -> {
      if (body.length() + bytes.length() > ConsoleConnection.REQUEST_BYTES_MAX) {
        fits.tryComplete(false);
      } else {
        body.append(bytes.toString(StandardCharsets.ISO_8859_1));
      }
    });
    var hops = request.headers().getAll("x-forwarded-for");
    return fits.future()
        .timeout(ConsoleConnection.REQUEST_MS_MAX, TimeUnit.MILLISECONDS)
        .compose(whole ->
            whole
                ? handler.apply(ConsoleRequest.of(request.uri(), body.toString(), hops))
                : Future.succeededFuture(ConsoleConnection.TOO_LONG))
        .otherwise(ConsoleConnection.TOO_LATE);
  }

  /** Also closes the connection, for which some consoles wait, unless other calls share it. */
  void send(Reply reply) {
    var response = request.response().setStatusCode(reply.status());
    response.putHeader("Content-Type", "text/plain").putHeader("Cache-Control", "no-store");
    if (request.version() != HttpVersion.HTTP_2) {
      response.putHeader("Connection", "close");
    } else if (request.isEnded()) {
      response.end(reply.text());
      return;
    }
    response.end(reply.text()).onComplete(sent -> request.connection().close());
  }
}
