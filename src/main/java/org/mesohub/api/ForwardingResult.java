package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

/** Base of the decorators of a result: every method delegates to {@link #delegate}. */
public abstract class ForwardingResult implements AnswerStream {
  protected final AnswerStream delegate;

  protected ForwardingResult(AnswerStream delegate) {
    this.delegate = delegate;
  }

  @Override
  public AnswerHeader header() {
    return delegate.header();
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return delegate.next(encode);
  }

  /** A decorator that removes or combines rows must override this, with 0 for unknown. */
  @Override
  public Future<Long> count() {
    return delegate.count();
  }

  @Override
  public AnswerSources sources() {
    return delegate.sources();
  }

  @Override
  public List<PeerOutcome> peers() {
    return delegate.peers();
  }

  @Override
  public long removedValues() {
    return delegate.removedValues();
  }

  @Override
  public long removedAtPeers() {
    return delegate.removedAtPeers();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
