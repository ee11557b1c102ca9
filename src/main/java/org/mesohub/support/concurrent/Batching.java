package org.mesohub.support.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** Splits lists into batches that fit in one message or command. */
public final class Batching {
  private Batching() {}

  /** Items in their order; one that exceeds {@code bytesMax} is a batch of its own. */
  public static <T> List<List<T>> bySize(
      List<T> items, ToIntFunction<T> bytesOf, long bytesMax, int countMax) {
    List<List<T>> batches = new ArrayList<>();
    List<T> batch = new ArrayList<>();
    long bytes = 0;
    for (T item : items) {
      int length = bytesOf.applyAsInt(item);
      if (!batch.isEmpty() && (bytes + length > bytesMax || batch.size() == countMax)) {
        batches.add(batch);
        batch = new ArrayList<>();
        bytes = 0;
      }
      batch.add(item);
      bytes += length;
    }
    if (!batch.isEmpty()) {
      batches.add(batch);
    }
    return batches;
  }

  /** Consecutive views of a list. */
  public static <T> List<List<T>> of(List<T> all, int countMax) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += countMax) {
      parts.add(all.subList(from, Math.min(from + countMax, all.size())));
    }
    return parts;
  }
}
