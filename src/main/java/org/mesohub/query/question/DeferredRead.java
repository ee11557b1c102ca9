package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;

/** A read that is prepared only if it begins. */
record DeferredRead(
    long commit,
    AnswerName name,
    Supplier<Future<PreparedRead>> prepare,
    CompletableFuture<Void> closed)
    implements PreparedRead {
  DeferredRead(long commit, AnswerName name, Supplier<Future<PreparedRead>> prepare) {
    this(commit, name, prepare, new CompletableFuture<>());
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
