package org.mesohub.storage.store.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit for the embedded engine: one commit and one sync make all writes durable that were
 * waiting when it began.
 *
 * <p>A waiter has applied its changes before it is queued, so the next commit covers them. The
 * queue is bounded by the connections, each of which has one command under way.
 */
public final class SyncBatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SyncBatcher.class);
  private static final Consumer<@Nullable Throwable> WAKE_UP = failure -> {};

  private final MVStore store;
  private final BlockingQueue<Consumer<@Nullable Throwable>> waiting = new LinkedBlockingQueue<>();
  private final AtomicInteger writes = new AtomicInteger();
  private final Thread thread;
  private volatile boolean closed;
  private volatile long rounds;

  public SyncBatcher(MVStore store) {
    this.store = store;
    this.thread = Threads.daemon("mesohub-store-commit", this::run);
    thread.start();
  }

  /** To be called before a write touches the store; {@link #finishWrite} ends it. */
  public void beginWrite() {
    writes.incrementAndGet();
  }

  /** As {@link #whenDurable}, for a write that began. */
  public void finishWrite(Consumer<@Nullable Throwable> done) {
    whenDurable(failure -> {
      writes.decrementAndGet();
      done.accept(failure);
    });
  }

  /** Whether a reader may have seen what power loss would take. */
  boolean isDirty() {
    return writes.get() > 0;
  }

  /** Calls back, with a failure or null, once everything applied so far survives power loss. */
  void whenDurable(Consumer<@Nullable Throwable> done) {
    waiting.add(done);
    if (closed && waiting.remove(done)) {
      answer(done, closing());
    }
  }

  /** Commits so far. */
  public long rounds() {
    return rounds;
  }

  private void run() {
    List<Consumer<@Nullable Throwable>> group = new ArrayList<>();
    while (!closed) {
      try {
        group.add(waiting.take());
      } catch (InterruptedException e) {
        continue; // nobody has reason to; an interrupt in a commit would close the file
      }
      waiting.drainTo(group);
      @Nullable Throwable failure = commit();
      group.forEach(done -> answer(done, failure));
      group.clear();
    }
    waiting.drainTo(group);
    group.forEach(done -> answer(done, closing()));
  }

  private @Nullable Throwable commit() {
    try {
      store.commit();
      if (isOpen()) {
        store.sync();
        rounds++;
      }
      return isOpen() ? null : new IllegalStateException("the embedded store is closed");
    } catch (RuntimeException | Error e) {
      LOG.error("store_commit_failed", e);
      return e;
    }
  }

  /** A commit of a store that closed itself does nothing and says nothing. */
  private boolean isOpen() {
    return store.getPanicException() == null && !store.isClosed();
  }

  private static Throwable closing() {
    return new IllegalStateException("the embedded store is closing");
  }

  private static void answer(Consumer<@Nullable Throwable> done, @Nullable Throwable failure) {
    try {
      done.accept(failure);
    } catch (Throwable e) { // the thread must outlive it: nobody else commits
      LOG.warn("store_answer_failed", e);
    }
  }

  /** Ends after the round under way; what waits then fails. */
  @Override
  public void close() {
    closed = true;
    waiting.add(WAKE_UP);
    Threads.joinUninterruptibly(thread);
  }
}
