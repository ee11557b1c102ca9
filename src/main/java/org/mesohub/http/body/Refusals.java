package org.mesohub.http.body;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.http.Responses;
import org.mesohub.http.Web;

/** Sends the error response of an {@link Exchange}. */
final class Refusals {
  private final Exchange exchange;
  private final Web web;
  private final RoutingContext rc;
  private final ErrorFormat format;
  private @Nullable Consumer<Throwable> onNotFound;

  Refusals(Exchange exchange, Web web, RoutingContext rc, ErrorFormat format) {
    this.exchange = exchange;
    this.web = web;
    this.rc = rc;
    this.format = format;
  }

  void onNotFound(Consumer<Throwable> handler) {
    onNotFound = handler;
  }

  void refuse(Throwable failure) {
    exchange.release();
    Refusal refusal = Refusal.of(exchange.completeness().qualified(failure));
    HttpServerResponse response = rc.response();
    if (response.headWritten() || response.closed()) {
      return;
    }
    int status = refusal.httpStatus();
    if (status == 404) {
      try {
        exchange.requireChosenCompleteness();
      } catch (ApiException incomplete) {
        refuse(incomplete);
        return;
      }
    }
    if (status == 401
        || status == 403
        || (status == 429 && exchange.caller().equals(Caller.ANYBODY))) {
      web.access().refused(exchange.token(), exchange.host(), rc.request(), refusal);
    }
    response
        .headers()
        .remove("etag")
        .remove("content-encoding")
        .remove("content-length")
        .remove("content-range");
    Consumer<Throwable> handler = onNotFound;
    if (handler != null && status == 404) {
      onNotFound = null;
      exchange.holdSnapshot();
      exchange.guarded(() -> handler.accept(failure));
      return;
    }
    response
        .setStatusCode(status)
        .putHeader("content-type", format.mediaType())
        .putHeader("cache-control", "no-store");
    ResponseMarks.ofFailure(response, exchange.completeness(), failure);
    if (status == 401) {
      // Offered Basic, Firefox asks for a password instead of letting a page ask for the token.
      boolean isOfScript = rc.request().headers().contains("x-requested-with");
      response.putHeader(
          "www-authenticate", isOfScript ? "Bearer" : "Bearer, Basic realm=\"mesohub\"");
    }
    if (status == 429 || status == 503) {
      response.putHeader("retry-after", "1");
    }
    Responses.end(rc.request(), format.body().apply(rc, refusal));
  }
}
