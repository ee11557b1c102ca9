package org.mesohub.query.cache;

import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.mesohub.api.PreparedRead;
import org.mesohub.query.cache.ComputedResponse.Position;

/** A reference-counted prepared read, closed when its last user releases it. Thread-safe. */
final class RefCountedRead {
  private final Function<Position, Future<Pages>> make;
  private final Runnable close;
  private final AtomicInteger users = new AtomicInteger(1);

  /**
   * @param make makes the answer, or what follows a position of it
   * @param close lets go of what that reads
   */
  RefCountedRead(Function<Position, Future<Pages>> make, Runnable close) {
    this.make = make;
    this.close = close;
  }

  RefCountedRead(PreparedRead read, Form.Kind form) {
    this(
        from -> read.begin().map(answer -> new ComputedResponse(answer, form.make().get(), from)),
        read::close);
  }

  /** One more user, while there is one. */
  RefCountedRead hold() {
    users.incrementAndGet();
    return this;
  }

  void release() {
    if (users.decrementAndGet() == 0) {
      close.run();
    }
  }

  /** Makes the answer, or what follows a position of it. */
  Future<Pages> compute(Position from) {
    return make.apply(from);
  }
}
