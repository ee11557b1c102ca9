package org.mesohub.http.body;

import io.vertx.ext.web.RoutingContext;
import java.util.function.BiFunction;
import org.mesohub.api.Refusal;

/** The body of an interface's error responses. */
public record ErrorFormat(String mediaType, BiFunction<RoutingContext, Refusal, String> body) {
  public static final ErrorFormat TEXT =
      new ErrorFormat("text/plain; charset=utf-8", (rc, refusal) -> refusal.text() + "\n");
}
