package org.mesohub.input.ingest.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.FileGroup;
import org.mesohub.input.ingest.commit.PutFootprint;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutJob;

/**
 * Orders the puts of a {@link PutOptions.Series} and commits neighbours together. One group or put
 * is committed at a time, while the next files are parsed. A group that cannot be committed is
 * tried in smaller parts, and a single put takes the ordinary path, which also reports its errors.
 * Thread-safe; futures complete under the lock, so their dependents must change threads.
 */
public final class PutSeries {
  static final int GROUP_PUTS_MAX = 512;

  /** The destination of groups. No method blocks. */
  public interface Target {
    /** Whether a put needs nothing that only the ordinary path does. */
    boolean mayShare(PutInfo info, PutRows rows);

    /**
     * Commits the jobs, completes them and returns true, or else stores nothing. Only a failure of
     * the log leaves the outcome unknown.
     */
    CompletableFuture<Boolean> commitTogether(List<PutJob> jobs);

    /** Whether all puts together hold so many rows that none should wait for more. */
    boolean isMemoryShort();

    /** Runs an action on another thread when a group has waited long enough. */
    void afterLinger(Runnable action);
  }

  private final Target target;
  private final int readersMax;
  private final long groupWeightMax;

  /** The puts that are neither committed nor failed, in order of opening. */
  private final List<Ticket> tickets = new ArrayList<>();

  /** The open group of the first {@link #grouped} puts; null if there is none. */
  private @Nullable FileGroup group;

  private int grouped;
  private long groups;

  /** Number of leading puts that are being committed. */
  private int committing;

  /** Number of admitted puts that are being parsed or have spilled. */
  private int readers;

  /** Rows of the puts that are parsed but not yet being committed. */
  private long waitingRows;

  private int groupPutsMax = GROUP_PUTS_MAX;
  private boolean overdue;
  private boolean stopped;

  /**
   * @param readersMax most files that are being parsed or have spilled at once
   * @param groupWeightMax rows of a group, as {@link IngestLimits#weight}; as many more may wait
   */
  public PutSeries(Target target, int readersMax, long groupWeightMax) {
    this.target = target;
    this.readersMax = readersMax;
    this.groupWeightMax = groupWeightMax;
  }

  /** Appends a put, which must eventually call {@link Ticket#leave}. */
  public synchronized Ticket join() {
    var ticket = new Ticket();
    if (stopped) {
      ticket.stop();
    } else {
      tickets.add(ticket);
      advance();
    }
    return ticket;
  }

  public final class Ticket {
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private final CompletableFuture<Optional<PutOutcome>> result = new CompletableFuture<>();
    private @Nullable PutJob job;
    private @Nullable PutFootprint footprint;

    /** Number of parsed rows and retained rejects. */
    private long rows;

    /** Completes when the put may be parsed. */
    CompletableFuture<Void> admitted() {
      return admitted;
    }

    /**
     * Queues the parsed put.
     *
     * @param keys null if it cannot share a commit
     * @return its outcome in a shared commit, or empty when it is to be committed alone now
     */
    CompletableFuture<Optional<PutOutcome>> offer(
        PutInfo info, PutRows parsed, @Nullable PutFootprint keys) {
      synchronized (PutSeries.this) {
        job = new PutJob(info, parsed, null, new CompletableFuture<>());
        footprint = keys;
        rows = parsed.rows() + info.firstRejects().size();
        waitingRows += rows;
        readers -= parsed instanceof PutRows.Spilled ? 0 : 1;
        advance();
        return result;
      }
    }

    /** Ends the put; unless it has succeeded, all later ones fail. Idempotent. */
    void leave(boolean succeeded) {
      synchronized (PutSeries.this) {
        int index = tickets.indexOf(this);
        if (index < 0) {
          return;
        }
        if (index < committing) {
          committing = 0;
        }
        if (succeeded) {
          tickets.remove(index);
          readers -= job != null && job.rows() instanceof PutRows.Spilled ? 1 : 0;
        } else {
          stopFrom(index);
        }
        advance();
      }
    }

    /** Fails this put and the later ones, except those that are being committed. */
    void abandon() {
      synchronized (PutSeries.this) {
        int index = tickets.indexOf(this);
        if (index >= 0) {
          stopFrom(Math.max(index, committing));
          advance();
        }
      }
    }

    private void stop() {
      var failure =
          ApiException.unavailable(
              "an earlier file of the call failed; nothing was stored, put this file again");
      admitted.completeExceptionally(failure);
      result.completeExceptionally(failure);
    }
  }

  private void stopFrom(int index) {
    stopped = true;
    if (index < grouped) {
      group = null;
      grouped = 0;
    }
    List<Ticket> tail = tickets.subList(index, tickets.size());
    List<Ticket> failed = List.copyOf(tail);
    tail.clear();
    failed.forEach(Ticket::stop);
  }

  private void advance() {
    if (committing == 0 && !tickets.isEmpty()) {
      commitIfDue();
    }
    admit();
  }

  /** Admits puts in order while there is capacity; the first is always admitted. */
  private void admit() {
    int next = tickets.size();
    while (next > 0 && !tickets.get(next - 1).admitted.isDone()) {
      next--;
    }
    for (; next < tickets.size() && (next == 0 || canAdmit(next)); next++) {
      readers++;
      tickets.get(next).admitted.complete(null);
    }
  }

  private boolean canAdmit(int index) {
    return readers < readersMax
        && waitingRows < groupWeightMax
        && index - committing < GROUP_PUTS_MAX
        && !target.isMemoryShort();
  }

  private long rowsOfFirst(int count) {
    return tickets.subList(0, count).stream().mapToLong(ticket -> ticket.rows).sum();
  }

  private void commitIfDue() {
    boolean mayGrow = grow();
    if (mayGrow) {
      admit();
    }
    if (mayGrow && (grouped == 0 || (!overdue && tickets.get(grouped).admitted.isDone()))) {
      return;
    }
    committing = Math.max(1, grouped);
    waitingRows -= rowsOfFirst(committing);
    group = null;
    grouped = 0;
    overdue = false;
    if (committing == 1) {
      groupPutsMax = Math.max(2, groupPutsMax);
      tickets.get(0).result.complete(Optional.empty());
      return;
    }
    List<PutJob> jobs =
        tickets.subList(0, committing).stream().map(t -> Objects.requireNonNull(t.job)).toList();
    target.commitTogether(jobs).whenComplete((done, failure) -> finishGroup(jobs, done, failure));
  }

  /** Adds parsed puts to the group; true if the next one, which is not parsed yet, might join. */
  private boolean grow() {
    for (; grouped < Math.min(tickets.size(), groupPutsMax); grouped++) {
      Ticket ticket = tickets.get(grouped);
      PutJob job = ticket.job;
      PutFootprint footprint = ticket.footprint;
      if (job == null) {
        return true;
      }
      if (footprint == null
          || !target.mayShare(job.info(), job.rows())
          || !openGroup().add(job, footprint)) {
        return false;
      }
    }
    return false;
  }

  private FileGroup openGroup() {
    if (group != null) {
      return group;
    }
    var opened = new FileGroup(groupWeightMax);
    group = opened;
    long number = ++groups;
    target.afterLinger(() -> expire(number));
    return opened;
  }

  private synchronized void expire(long number) {
    if (group != null && number == groups) {
      overdue = true;
      advance();
    }
  }

  private synchronized void finishGroup(
      List<PutJob> jobs, @Nullable Boolean done, @Nullable Throwable failure) {
    committing = 0;
    List<Ticket> members = tickets.subList(0, jobs.size());
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (Boolean.TRUE.equals(done)) {
      for (int i = 0; i < jobs.size(); i++) {
        members.get(i).result.complete(Optional.of(jobs.get(i).done().join()));
      }
      members.clear();
      groupPutsMax = Math.min(GROUP_PUTS_MAX, groupPutsMax + 1 + groupPutsMax / 8);
    } else if (cause instanceof LogException e && e.reason() == LogException.Reason.INDETERMINATE) {
      members.forEach(ticket -> ticket.result.completeExceptionally(e));
      stopFrom(0);
    } else {
      waitingRows += rowsOfFirst(jobs.size());
      groupPutsMax = failure == null ? jobs.size() / 2 : 1;
    }
    advance();
  }
}
