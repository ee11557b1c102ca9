package org.mesohub.query.local;

import io.vertx.core.Future;
import java.util.function.BooleanSupplier;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * A read of a pinned state. The state stays pinned until the read is closed and what it has begun
 * has a pin of its own.
 */
final class PinnedRead implements PreparedRead {
  private final Pins.Pinned pinned;
  private final long commit;
  private final AnswerName name;
  private final Open open;

  /** Starts an answer. */
  interface Open {
    /**
     * @param wanted whether anybody still waits for it
     */
    Future<AnswerStream> from(CatalogueState state, BooleanSupplier wanted);
  }

  // Guarded by this.
  private int users = 1;
  private boolean closed;

  /**
   * @param name of the answer, for ever
   * @param open starts the answer; pins the state anew before its future completes
   */
  PinnedRead(Pins.Pinned pinned, long commit, String name, Open open) {
    this.pinned = pinned;
    this.commit = commit;
    this.name = AnswerName.lasting(name);
    this.open = open;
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
    synchronized (this) {
      if (closed) {
        return Future.failedFuture(ApiException.unavailable("this read was cancelled; try again"));
      }
      users++;
    }
    return open.from(pinned.state(), this::isWanted).onComplete(begun -> leave());
  }

  private synchronized boolean isWanted() {
    return !closed;
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    leave();
  }

  private void leave() {
    boolean last;
    synchronized (this) {
      last = --users == 0;
    }
    if (last) {
      pinned.pin().close();
    }
  }
}
