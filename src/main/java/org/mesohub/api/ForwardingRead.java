package org.mesohub.api;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead.AnswerName;

/** Base of the decorators of a prepared read: every method delegates. */
public abstract class ForwardingRead implements PreparedRead {
  private final PreparedRead delegate;

  protected ForwardingRead(PreparedRead delegate) {
    this.delegate = delegate;
  }

  @Override
  public long commit() {
    return delegate.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    return delegate.name();
  }

  @Override
  public Future<AnswerStream> begin() {
    return delegate.begin();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
