package org.mesohub.storage.segment;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over batches of rows after version resolution, in key order; a key occurs once. Pulled
 * by one thread; pulling may block on storage.
 */
public interface FoldedCursor extends AutoCloseable {
  /** Some batches, and then those of another cursor, which is closed with this one. */
  static FoldedCursor of(List<FoldedBatch> first, FoldedCursor then) {
    Iterator<FoldedBatch> left = first.iterator();
    return new FoldedCursor() {
      @Override
      public @Nullable FoldedBatch next() {
        return left.hasNext() ? left.next() : then.next();
      }

      @Override
      public void close() {
        then.close();
      }
    };
  }

  /** The next batch of 1 to 8,192 rows, null at the end. */
  @Nullable FoldedBatch next();

  /** Lets go of what the cursor holds; idempotent. */
  @Override
  default void close() {}
}
