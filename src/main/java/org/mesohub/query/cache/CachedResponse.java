package org.mesohub.query.cache;

import io.vertx.core.Future;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.cache.ComputedResponse.Position;

/**
 * Replays a cache hit, prefetching the next part while one is read. If a part has been evicted, the
 * rest of the response is computed. So it is if a part is from another execution, since another
 * node may split or compress the same response differently.
 */
final class CachedResponse implements Pages {
  private final LongFunction<Future<byte @Nullable []>> parts;
  private final Function<Position, Future<Pages>> compute;
  private final Runnable onLost;
  private final CacheCounts counts;
  private final long recording;
  private Iterator<Page> pages;
  private @Nullable Future<byte @Nullable []> ahead;
  private @Nullable Pages rest;
  private long number;
  private long rows;
  private boolean closed;

  /**
   * @param first part of the answer
   * @param parts gets one by its number
   * @param compute makes the answer from a position on
   * @param onLost told that a part is gone
   */
  CachedResponse(
      CachePart first,
      LongFunction<Future<byte @Nullable []>> parts,
      Function<Position, Future<Pages>> compute,
      Runnable onLost,
      CacheCounts counts) {
    this.onLost = onLost;
    this.parts = parts;
    this.compute = compute;
    this.counts = counts;
    this.recording = first.recording();
    this.pages = open(first);
  }

  private Iterator<Page> open(CachePart part) {
    number++;
    ahead = part.last() ? null : parts.apply(number);
    return part.pages().iterator();
  }

  @Override
  public Future<@Nullable Page> next() {
    if (rest != null) {
      return rest.next();
    }
    if (pages.hasNext()) {
      Page page = pages.next();
      rows += page.rows();
      counts.bytes().add(page.bytes());
      return Future.succeededFuture(page);
    }
    Future<byte @Nullable []> coming = ahead;
    return coming == null ? Future.succeededFuture(null) : coming.compose(this::following);
  }

  private Future<@Nullable Page> following(byte @Nullable [] part) {
    CachePart following = part == null ? null : CachePart.decode(part);
    if (following != null && following.recording() == recording) {
      pages = open(following);
      return next();
    }
    onLost.run();
    return compute
        .apply(new Position(true, rows))
        .compose(computed -> {
          rest = computed;
          if (closed) {
            computed.close();
          }
          return computed.next();
        });
  }

  @Override
  public void close() {
    closed = true;
    if (rest != null) {
      rest.close();
    }
  }
}
