package org.mesohub.storage.scan.decode;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Results that one thread pulls. Any thread may close it. */
public interface Cursor<T> extends AutoCloseable {
  /** The next result, null at the end. Throws CancellationException once closed. */
  @Nullable T next();

  @Override
  void close();

  default Cursor<T> map(UnaryOperator<T> change) {
    Cursor<T> input = this;
    return new Cursor<>() {
      @Override
      public @Nullable T next() {
        T result = input.next();
        return result == null ? null : change.apply(result);
      }

      @Override
      public void close() {
        input.close();
      }
    };
  }

  /** One after the other; each is opened when its turn comes. */
  static <T> Cursor<T> concat(List<Supplier<Cursor<T>>> parts) {
    Iterator<Supplier<Cursor<T>>> rest = parts.iterator();
    return new Cursor<>() {
      private volatile @Nullable Cursor<T> current;
      private volatile boolean closed;

      @Override
      public @Nullable T next() {
        for (Cursor<T> part = current; !closed; current = part = rest.next().get()) {
          T result = part == null ? null : part.next();
          if (result != null || !rest.hasNext()) {
            return result;
          }
        }
        close();
        throw new CancellationException("the response was closed");
      }

      @Override
      public void close() {
        closed = true;
        Cursor<T> part = current;
        if (part != null) {
          part.close();
        }
      }
    };
  }
}
