package org.mesohub.cluster.raft.ratis;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.LogException.Reason;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.folder.BatchFrame;
import org.mesohub.support.concurrent.Threads;

/**
 * Group commit for Raft: batches the entries of concurrent callers, with one proposal in flight.
 * Entries that arrive meanwhile share the next proposal, which amortizes the cost of a sync.
 *
 * <pre>
 *   submit ──► queue ──(slot free)────► in flight ──► completed, one result each
 *     │          │                          │
 *     │          ├─ deadline: OVERLOADED    ├─ deadline: INDETERMINATE (the slot stays occupied)
 *     │          └─ close: CLOSED           └─ close: INDETERMINATE
 *     └─ full: OVERLOADED, closed: CLOSED
 * </pre>
 *
 * <p>Threading: callable from any thread, and never blocks. The thread that finds no proposal in
 * flight sends the next one, whether it is a caller or has just completed a proposal, so that no
 * entry waits for a thread to wake: a proposer thread would cost two more wake-ups per put, of 0.1
 * to 2 ms each under load. Futures complete outside the lock, on the thread that delivers the
 * outcome. A dedicated thread enforces deadlines.
 */
public final class ProposalBatcher implements AutoCloseable {

  public interface Proposer {
    /**
     * Proposes entries as one batch; fails with a {@link LogException} whose reason indicates
     * whether they may be appended. Must not block. Called by one thread at a time, never while an
     * earlier proposal is in flight.
     *
     * @return one result per entry, in order
     */
    CompletableFuture<List<byte[]>> propose(List<byte[]> entries);
  }

  /** Interval between deadline checks while any caller is waiting. */
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final byte[] BARRIER_RESULT = {};

  /** A pending submit, or a pending barrier if the entry is null. */
  private record Waiter(
      byte @Nullable [] entry, long deadlineNanos, CompletableFuture<byte[]> result) {
    int bytes() {
      return entry == null ? 0 : entry.length;
    }

    boolean expired(long nowNanos) {
      return nowNanos - deadlineNanos >= 0;
    }
  }

  private final Proposer proposer;
  private final RaftConfig.Queue limits;
  private final Duration timeout;
  private final LongSupplier clockNanos;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  // Guarded by the lock.
  private final ArrayDeque<Waiter> queue = new ArrayDeque<>();
  private long queuedBytes;
  private List<Waiter> inFlight = List.of();
  private long inFlightSinceNanos;
  private @Nullable String closeReason;

  /** Whether the deadline thread wakes periodically, so that it needs no signal. */
  private boolean ticking;

  public ProposalBatcher(
      String name,
      RaftConfig.Queue limits,
      Duration timeout,
      LongSupplier clockNanos,
      Proposer proposer) {
    this.limits = limits;
    this.timeout = timeout;
    this.clockNanos = clockNanos;
    this.proposer = proposer;
    Threads.daemon(name, this::watchDeadlines).start();
  }

  /** Queues an entry; the array must not change until the future completes. */
  public CompletableFuture<byte[]> submit(byte[] entry) {
    return enqueue(entry);
  }

  /** Completes after a proposal that began after this call; concurrent callers share it. */
  public CompletableFuture<byte[]> barrier() {
    return enqueue(null);
  }

  private CompletableFuture<byte[]> enqueue(byte @Nullable [] entry) {
    Waiter waiter =
        new Waiter(entry, clockNanos.getAsLong() + timeout.toNanos(), new CompletableFuture<>());
    lock.lock();
    try {
      if (closeReason != null) {
        return failed(Reason.CLOSED, closeReason + "; nothing was appended");
      }
      if (queue.size() >= limits.opsMax() || queuedBytes + waiter.bytes() > limits.bytesMax()) {
        return failed(
            Reason.OVERLOADED,
            "%d entries of %d bytes are queued for the log; nothing was appended, try again later"
                .formatted(queue.size(), queuedBytes));
      }
      queue.add(waiter);
      queuedBytes += waiter.bytes();
      if (!ticking) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
    proposeQueued();
    return waiter.result;
  }

  /** Returns the time by which the proposal in flight has exceeded the timeout, or zero. */
  public Duration overdue() {
    lock.lock();
    try {
      long nanos =
          inFlight.isEmpty() ? 0 : clockNanos.getAsLong() - inFlightSinceNanos - timeout.toNanos();
      return Duration.ofNanos(Math.max(0, nanos));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    close("the log is closed");
  }

  /**
   * Closes the batcher and fails all pending futures before returning. Repeated calls retain the
   * first reason.
   */
  public void close(String reason) {
    List<Waiter> queued;
    List<Waiter> proposed;
    lock.lock();
    try {
      if (closeReason == null) {
        closeReason = reason;
      }
      reason = closeReason;
      queued = List.copyOf(queue);
      queue.clear();
      queuedBytes = 0;
      proposed = inFlight;
      inFlight = List.of();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    fail(proposed, new LogException(Reason.INDETERMINATE, reason + "; " + MAY_BE_APPLIED, null));
    fail(queued, new LogException(Reason.CLOSED, reason + "; nothing was appended", null));
  }

  /** Proposes the queued entries, unless a proposal is in flight. */
  private void proposeQueued() {
    for (List<Waiter> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
      List<byte[]> entries = new ArrayList<>(batch.size());
      for (Waiter waiter : batch) {
        if (waiter.entry != null) {
          entries.add(waiter.entry);
        }
      }
      CompletableFuture<List<byte[]>> outcome;
      try {
        outcome = proposer.propose(entries);
      } catch (RuntimeException e) {
        outcome = CompletableFuture.failedFuture(e);
      }
      if (!outcome.isDone()) {
        List<Waiter> proposed = batch;
        CompletableFuture<List<byte[]>> awaited = outcome;
        outcome.whenComplete((results, failure) -> {
          finishBatch(proposed, entries.size(), awaited);
          proposeQueued();
        });
        return;
      }
      finishBatch(batch, entries.size(), outcome);
    }
  }

  /**
   * Dequeues the next batch and marks it in flight; empty if closed, idle or another batch is in
   * flight.
   */
  private List<Waiter> takeBatch() {
    lock.lock();
    try {
      if (closeReason != null || !inFlight.isEmpty()) {
        return List.of();
      }
      List<Waiter> batch = new ArrayList<>();
      long bytes = 0;
      for (Waiter next = queue.peek();
          next != null
              && batch.size() < BatchFrame.ENTRIES_MAX
              && bytes + next.bytes() <= BatchFrame.PAYLOAD_BYTES_MAX;
          next = queue.peek()) {
        batch.add(queue.remove());
        bytes += next.bytes();
      }
      queuedBytes -= bytes;
      inFlight = batch;
      inFlightSinceNanos = clockNanos.getAsLong();
      return batch;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Completes a batch's futures before allowing the next proposal, so that entries submitted by
   * their callbacks share it with those already queued.
   */
  private void finishBatch(
      List<Waiter> batch, int entries, CompletableFuture<List<byte[]>> outcome) {
    completeWaiters(batch, entries, outcome);
    lock.lock();
    try {
      if (closeReason == null) {
        inFlight = List.of();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Fails expired waiters until the batcher is closed. */
  private void watchDeadlines() {
    try {
      while (awaitTick()) {
        failExpired();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      close("the thread of the log was interrupted");
    }
  }

  /** Waits for the next deadline check; returns false once closed. */
  private boolean awaitTick() throws InterruptedException {
    lock.lock();
    try {
      ticking = false;
      while (queue.isEmpty() && inFlight.isEmpty() && closeReason == null) {
        changed.await();
      }
      ticking = true;
      if (closeReason == null) {
        changed.awaitNanos(TICK_NANOS);
      }
      return closeReason == null;
    } finally {
      lock.unlock();
    }
  }

  private void failExpired() {
    List<Waiter> expired = new ArrayList<>();
    List<Waiter> proposed;
    lock.lock();
    try {
      long now = clockNanos.getAsLong();
      proposed = inFlight.stream().filter(w -> w.expired(now)).toList();
      for (Waiter w = queue.peek(); w != null && w.expired(now); w = queue.peek()) {
        expired.add(queue.remove());
        queuedBytes -= w.bytes();
      }
    } finally {
      lock.unlock();
    }
    if (proposed.isEmpty() && expired.isEmpty()) {
      return;
    }
    String prefix = "no response from the log within %d ms; ".formatted(timeout.toMillis());
    fail(proposed, new LogException(Reason.INDETERMINATE, prefix + MAY_BE_APPLIED, null));
    fail(expired, new LogException(Reason.OVERLOADED, prefix + "nothing was appended", null));
  }

  private static final String MAY_BE_APPLIED =
      "the entry may be applied, now or later: check its effect before repeating it";

  private static void completeWaiters(
      List<Waiter> batch, int entries, CompletableFuture<List<byte[]>> outcome) {
    List<byte[]> results;
    try {
      results = outcome.join();
    } catch (CompletionException e) {
      fail(batch, e.getCause() instanceof LogException known ? known : indeterminate(e.getCause()));
      return;
    }
    if (results.size() != entries) {
      fail(
          batch,
          indeterminate(
              new IllegalStateException(results.size() + " results for " + entries + " entries")));
      return;
    }
    Iterator<byte[]> result = results.iterator();
    for (Waiter waiter : batch) {
      waiter.result.complete(waiter.entry == null ? BARRIER_RESULT : result.next());
    }
  }

  private static LogException indeterminate(@Nullable Throwable cause) {
    return new LogException(Reason.INDETERMINATE, "the log failed; " + MAY_BE_APPLIED, cause);
  }

  private static void fail(List<Waiter> waiters, LogException failure) {
    waiters.forEach(waiter -> waiter.result.completeExceptionally(failure));
  }

  private static CompletableFuture<byte[]> failed(Reason reason, String message) {
    return CompletableFuture.failedFuture(new LogException(reason, message, null));
  }
}
