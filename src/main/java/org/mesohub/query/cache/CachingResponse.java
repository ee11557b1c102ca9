package org.mesohub.query.cache;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Validator;

/**
 * Fills the cache while a response streams. The first part is stored last, so that no lookup finds
 * an unfinished response.
 */
final class CachingResponse implements Pages {
  /** Longest pages of one part together, bytes. */
  static final int PAGES_BYTES_MAX = PartStore.PART_BYTES_MAX - CachePart.HEAD_BYTES;

  private final Pages pages;
  private final PartStore store;
  private final String key;
  private final long bytesMax;
  private final BooleanSupplier isFrequent;
  private final @Nullable Validator validator;
  private final long startedNanos = System.nanoTime();
  private final long recordingId = ThreadLocalRandom.current().nextLong();

  private List<Page> part = new ArrayList<>();
  private long partBytes;
  private long bytes;
  private int number;
  private @Nullable List<Page> first;
  private boolean recording = true;
  private Future<?> stored = Future.succeededFuture();

  /**
   * @param bytesMax longest answer that is kept
   * @param isFrequent whether an answer of more than one part is worth it
   * @param validator null for a lasting name
   */
  CachingResponse(
      Pages pages,
      PartStore store,
      String key,
      long bytesMax,
      BooleanSupplier isFrequent,
      @Nullable Validator validator) {
    this.validator = validator;
    this.pages = pages;
    this.store = store;
    this.key = key;
    this.bytesMax = bytesMax;
    this.isFrequent = isFrequent;
  }

  @Override
  public Future<?> stored() {
    // Until it completes, requests join this response, and would skip their validation.
    return validator == null ? stored : Future.succeededFuture();
  }

  @Override
  public Future<@Nullable Page> next() {
    return pages
        .next()
        .map(page -> {
          if (recording && page == null) {
            finish();
          } else if (recording && page != null) {
            add(page);
          }
          return page;
        })
        .onFailure(failure -> drop());
  }

  private void add(Page page) {
    long length = CachePart.bytes(page);
    bytes += length;
    if (length > PAGES_BYTES_MAX || bytes > bytesMax) {
      drop();
      return;
    }
    if (partBytes + length > PAGES_BYTES_MAX) {
      if (number == 0 && !isFrequent.getAsBoolean()) {
        drop();
        return;
      }
      endPart(false);
    }
    part.add(page);
    partBytes += length;
  }

  private void endPart(boolean last) {
    if (number == 0) {
      first = part;
    } else {
      put(new CachePart(recordingId, last, 0, part));
    }
    number++;
    part = new ArrayList<>();
    partBytes = 0;
  }

  private void finish() {
    if (validator != null && !validator.isStorable()) {
      drop();
      return;
    }
    recording = false;
    endPart(true);
    List<Page> begin = first;
    if (begin != null) {
      boolean whole = number == 1;
      long nanos = System.nanoTime() - startedNanos;
      CachePart head = new CachePart(recordingId, whole, nanos, begin);
      stored = stored.compose(rest -> store.put(key(key, 0), head.encode()));
    }
    first = null;
  }

  private void put(CachePart later) {
    Future<?> before = stored;
    Future<Void> now = store.put(key(key, number), later.encode());
    stored = before.compose(done -> now);
  }

  private void drop() {
    recording = false;
    part = List.of();
    first = null;
  }

  /** Under what a part is kept. */
  static String key(String answer, long number) {
    return answer + "." + number;
  }

  @Override
  public void close() {
    if (recording) {
      drop();
    }
    pages.close();
  }
}
