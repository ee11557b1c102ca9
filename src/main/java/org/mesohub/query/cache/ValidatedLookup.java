package org.mesohub.query.cache;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Validator;

/**
 * Finds a cached result of peers. It looks under their last known tag, and has that confirmed only
 * if something is there, so a miss costs no round trip. All parts are fetched before one is sent,
 * because a peer keeps no snapshot from which a lost part could be computed.
 *
 * @param keyOf the cache key for a tag
 * @param take charges the bytes of a part; false if there is no room
 */
record ValidatedLookup(
    PartStore store, Validator validator, UnaryOperator<String> keyOf, LongPredicate take) {
  /**
   * @param key under which the result belongs; empty if it cannot be cached
   * @param parts empty for a miss
   */
  record Found(String key, List<byte[]> parts) {}

  Future<Found> find() {
    return validator.tag(false).compose(this::find);
  }

  private Future<Found> find(String tag) {
    if (tag.isEmpty()) {
      return miss("");
    }
    String key = keyOf.apply(tag);
    return store
        .get(CachingResponse.key(key, 0))
        .compose(first -> first == null ? miss(key) : confirm(tag, key, first));
  }

  private Future<Found> confirm(String tag, String key, byte[] first) {
    return validator
        .tag(true)
        .compose(now -> now.equals(tag) ? collect(key, new ArrayList<>(), first) : find(now));
  }

  private Future<Found> collect(String key, List<byte[]> parts, byte @Nullable [] next) {
    if (next == null || !take.test(next.length)) {
      return miss(key);
    }
    parts.add(next);
    CachePart part = CachePart.decode(next);
    if (part.recording() != CachePart.decode(parts.get(0)).recording()) {
      return miss(key);
    }
    if (part.last()) {
      return Future.succeededFuture(new Found(key, parts));
    }
    // A new turn for each part, since a heap store completes at once and would deepen the stack.
    return Future.<Void>future(turn -> Vertx.currentContext().runOnContext(turn::complete))
        .compose(turn -> store.get(CachingResponse.key(key, parts.size())))
        .compose(later -> collect(key, parts, later));
  }

  private static Future<Found> miss(String key) {
    return Future.succeededFuture(new Found(key, List.of()));
  }
}
