package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;

/**
 * Adapts a response body to {@code Pages}, so that it can be coalesced and cached. The number of
 * messages in a page gives its kind: none at the start of the body, one for body bytes, two
 * (trailers and an empty one) at the end, three (header values) before the first bytes that may
 * lack rows or have a notice.
 */
final class BodyPages implements Pages {
  /** Longer buffers are split, since the cache limits the size of a page. */
  private static final int PAGE_BYTES_MAX = 256 * 1024;

  private final BodySource body;
  private @Nullable Buffer remainder;
  private List<String> headers = List.of("", "", "");
  private boolean begun;
  private boolean ended;

  BodyPages(BodySource body) {
    this.body = body;
  }

  @Override
  public Future<@Nullable Page> next() {
    if (!begun) {
      begun = true;
      return Future.succeededFuture(new Page(List.of(), 0));
    }
    if (remainder != null) {
      return Future.succeededFuture(split(remainder));
    }
    return ended ? Future.succeededFuture(null) : body.next().map(this::page);
  }

  private Page page(@Nullable Buffer bytes) {
    List<String> now = List.of(body.incomplete(), body.warning(), body.notices());
    if (bytes != null && !headers.equals(now)) {
      headers = now;
      remainder = bytes;
      return new Page(now.stream().map(Buffer::buffer).toList(), 0);
    }
    if (bytes != null) {
      return split(bytes);
    }
    ended = true;
    var trailers = new JsonObject();
    body.trailers().forEach(trailers::put);
    return new Page(List.of(trailers.toBuffer(), Buffer.buffer()), 0);
  }

  private Page split(Buffer bytes) {
    int length = bytes.length();
    if (length <= PAGE_BYTES_MAX) {
      remainder = null;
      return new Page(List.of(bytes), 0);
    }
    remainder = bytes.slice(PAGE_BYTES_MAX, length);
    return new Page(List.of(bytes.slice(0, PAGE_BYTES_MAX)), 0);
  }

  @Override
  public void close() {
    body.close();
  }
}
