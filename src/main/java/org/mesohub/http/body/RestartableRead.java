package org.mesohub.http.body;

import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;

/**
 * A prepared read that can be begun more than once. Other clusters serve a request only once, so a
 * restart queries them again.
 */
final class RestartableRead implements PreparedRead {
  private final PreparedRead first;
  private final Supplier<Future<PreparedRead>> prepare;
  private final AtomicBoolean begun = new AtomicBoolean();

  private RestartableRead(PreparedRead first, Supplier<Future<PreparedRead>> prepare) {
    this.first = first;
    this.prepare = prepare;
  }

  static Future<PreparedRead> of(Supplier<Future<PreparedRead>> prepare) {
    return prepare
        .get()
        .map(read -> {
          AnswerName name = read.name();
          return name == null || name.lasting() ? read : new RestartableRead(read, prepare);
        });
  }

  @Override
  public long commit() {
    return first.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    return first.name();
  }

  @Override
  public Future<AnswerStream> begin() {
    if (begun.compareAndSet(false, true)) {
      return first.begin();
    }
    AnswerName.discard(name());
    return prepare.get().compose(read -> read.begin().onComplete(answered -> read.close()));
  }

  @Override
  public void close() {
    first.close();
  }
}
