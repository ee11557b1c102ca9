package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A body that delegates to another; subclasses override what they change. */
public abstract class ForwardingBody implements BodySource {
  private final BodySource delegate;

  protected ForwardingBody(BodySource delegate) {
    this.delegate = delegate;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return delegate.next();
  }

  @Override
  public String warning() {
    return delegate.warning();
  }

  @Override
  public String notices() {
    return delegate.notices();
  }

  @Override
  public String incomplete() {
    return delegate.incomplete();
  }

  @Override
  public Map<String, String> trailers() {
    return delegate.trailers();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
