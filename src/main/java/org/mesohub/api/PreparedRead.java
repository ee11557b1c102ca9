package org.mesohub.api;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read whose snapshot is pinned but which has not started. It holds no query slot. Thread-safe.
 */
public interface PreparedRead {
  /** The commit that will be read. */
  long commit();

  /** The cache key of the result; null if it has none. */
  @Nullable AnswerName name();

  /**
   * Starts the read. With a lasting name it may be started repeatedly, and returns the same rows
   * each time; otherwise only once.
   */
  Future<AnswerStream> begin();

  /** Releases the snapshot; streams that have started continue. Idempotent. */
  void close();

  /**
   * A cache key: reads with the same key return the same rows.
   *
   * @param lasting whether that always holds; otherwise only for reads that start together
   * @param deadlineNanos of the read, by {@link System#nanoTime}; Long.MAX_VALUE for none
   * @param validator lets a result be cached although its key is not lasting; null for none
   */
  record AnswerName(
      String text, boolean lasting, long deadlineNanos, @Nullable Validator validator) {
    public AnswerName {}

    /** Without a validator. */
    public AnswerName(String text, boolean lasting, long deadlineNanos) {
      this(text, lasting, deadlineNanos, null);
    }

    /** See {@link Validator#discard}. */
    public static void discard(@Nullable AnswerName name) {
      if (name != null && name.validator != null) {
        name.validator.discard();
      }
    }

    /** A key that is always valid. */
    public static AnswerName lasting(String text) {
      return new AnswerName(text, true, Long.MAX_VALUE);
    }
  }

  /** A read without a cache key or a pinned snapshot. */
  static PreparedRead unnamed(Supplier<Future<AnswerStream>> begin) {
    return new PreparedRead() {
      @Override
      public long commit() {
        return 0;
      }

      @Override
      public @Nullable AnswerName name() {
        return null;
      }

      @Override
      public Future<AnswerStream> begin() {
        return begin.get();
      }

      @Override
      public void close() {}
    };
  }
}
