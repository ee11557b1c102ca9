package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;

/** A read that is prepared only if it begins. */
final class DeferredRead implements PreparedRead {
  private final long commit;
  private final AnswerName name;
  private final Supplier<Future<PreparedRead>> prepare;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  DeferredRead(long commit, AnswerName name, Supplier<Future<PreparedRead>> prepare) {
    this.commit = commit;
    this.name = name;
    this.prepare = prepare;
  }

  @Override
  public long commit() {
    return commit;
  }

  @Override
  public AnswerName name() {
    return name;
  }

  @Override
  public Future<AnswerStream> begin() {
    return prepare
        .get()
        .compose(
            read -> {
              Future<AnswerStream> begun = read.begin();
              closed.thenRun(read::close);
              return begun;
            });
  }

  @Override
  public void close() {
    closed.complete(null);
  }
}
