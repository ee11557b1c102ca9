package org.mesohub.http.body;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.BiFunction;
import org.mesohub.api.PreparedRead;

/**
 * Prepared reads and the body that is made from them.
 *
 * @param body receives the reads; may be called several times
 */
public record Content(
    PreparedReads reads, BiFunction<List<PreparedRead>, BodyEncoder, BodySource> body) {
  public static Future<Content> of(
      Future<PreparedReads> reads, BiFunction<List<PreparedRead>, BodyEncoder, BodySource> body) {
    return reads.map(prepared -> new Content(prepared, body));
  }
}
