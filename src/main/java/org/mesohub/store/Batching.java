package org.mesohub.store;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.store.ChunkStore.Blob;

/** Splits lists of chunks or ids into batches that fit in one message or command. */
@Internal(shared = true)
public final class Batching {
  private Batching() {}

  /** Chunks in their order; one that exceeds {@code bytesMax} is a batch of its own. */
  public static List<List<Blob>> ofChunks(List<Blob> chunks, long bytesMax, int countMax) {
    List<List<Blob>> batches = new ArrayList<>();
    List<Blob> batch = new ArrayList<>();
    long bytes = 0;
    for (Blob chunk : chunks) {
      int length = chunk.bytes().length;
      if (!batch.isEmpty() && (bytes + length > bytesMax || batch.size() == countMax)) {
        batches.add(batch);
        batch = new ArrayList<>();
        bytes = 0;
      }
      batch.add(chunk);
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
