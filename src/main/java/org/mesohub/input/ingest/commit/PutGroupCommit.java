package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.format.ReadMeanings;
import org.mesohub.format.SensorRecords;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.AsideObjects;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Commits a group of puts: replays the outcome of duplicates, prepares and proposes the others, and
 * retries after a write conflict. Every job's future is completed and its rows are closed when
 * {@link #commit} returns. For the committer's thread.
 */
public final class PutGroupCommit {
  /** Longest wait for rejects to be stored; the store's own deadline expires first. */
  private static final long REJECTS_TIMEOUT_MS = 30_000;

  /** Most rows of concurrent commits that validation reads on the committer's thread. */
  private static final long REREAD_ROWS_MAX = 1 << 16;

  private final CatalogueLog catalogue;
  private final CommitPreparer preparer;
  private final Pins pins;
  private final RejectStore rejects;
  private final Space space;
  private final LongSupplier clockMicros;
  private final RepeatSelection repeats = new RepeatSelection();
  private volatile SensorRecords sensors = SensorRecords.NONE;

  public PutGroupCommit(
      CatalogueLog catalogue,
      CommitPreparer preparer,
      Pins pins,
      RejectStore rejects,
      Space space,
      LongSupplier clockMicros) {
    this.clockMicros = clockMicros;
    this.catalogue = catalogue;
    this.preparer = preparer;
    this.pins = pins;
    this.rejects = rejects;
    this.space = space;
  }

  /** Whether a put is small enough to share a commit. */
  public static boolean isSmall(PutInfo info, PutRows rows) {
    return rows instanceof PutRows.Few && !info.options().dryRun();
  }

  public static boolean isSmall(PutJob job) {
    return isSmall(job.info(), job.rows());
  }

  /** Sets the records that a put must have been read by. Thread-safe. */
  public void validateWith(SensorRecords records) {
    sensors = records;
  }

  public void commit(List<PutJob> group) {
    int from = 0;
    try {
      while (from < group.size()) {
        int start = from;
        from = endOfCommit(group, start);
        commitTogether(group.subList(start, from));
      }
    } catch (RuntimeException | Error e) {
      var failure = new IllegalStateException("a preceding commit failed: " + e, e);
      group.subList(from, group.size()).forEach(job -> job.reject(failure));
      throw e;
    }
  }

  /**
   * Returns the end index of the puts that fit in one commit, whose batch has the union of their
   * columns.
   */
  private static int endOfCommit(List<PutJob> group, int from) {
    if (from == group.size() - 1) {
      return group.size();
    }
    var size = new ConcatSize();
    int end = from;
    while (end < group.size()
        && group.get(end).rows() instanceof PutRows.Few few
        && size.fits(few.batch(), IngestLimits.GROUP_CELLS_MAX)) {
      size.add(few.batch());
      end++;
    }
    return Math.max(from + 1, end);
  }

  private void commitTogether(List<PutJob> group) {
    List<PutJob> pending = group;
    try {
      for (int attempt = 0; attempt < Optimistic.ATTEMPTS_MAX && !pending.isEmpty(); attempt++) {
        pending = attempt(pending, attempt);
      }
      fail(
          pending,
          ApiException.overloaded(
              "repeated write conflicts with other commits to the same days; nothing was stored,"
                  + " try again"));
    } catch (RuntimeException e) {
      if (pending.size() > 1 && isPutSpecific(e)) {
        pending.stream().filter(job -> !job.done().isDone()).forEach(job -> commit(List.of(job)));
      } else {
        fail(pending, e);
      }
    } catch (Error e) {
      fail(pending, new IllegalStateException("the commit failed: " + e, e));
      throw e;
    } finally {
      group.forEach(job -> job.rows().close());
    }
  }

  /** Whether only some puts of a group may have caused a failure, by the stored rows they need. */
  private static boolean isPutSpecific(RuntimeException failure) {
    return failure instanceof CellLimitException
        || failure instanceof CorrectedSummaries.SharedCommitException
        || (failure instanceof StoreException store
            && (store.reason() == StoreException.Reason.NOT_FOUND
                || store.reason() == StoreException.Reason.CORRUPT));
  }

  /** Returns the error for a write while storage is full; null if there is capacity. */
  public static @Nullable ApiException shortage(Space space) {
    return space
        .shortage()
        .map(why ->
            new ApiException(
                ApiException.Reason.OVERLOADED,
                why
                    + "; nothing was stored, reads still work: free space or add a node, then"
                    + " try again",
                new StoreException(StoreException.Reason.FULL, why, null)))
        .orElse(null);
  }

  /** Makes one commit attempt; returns the jobs to retry. */
  private List<PutJob> attempt(List<PutJob> jobs, int attempt) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      List<PutJob> fresh = withoutStale(checkTokens(pinned.state(), jobs));
      if (fresh.isEmpty()) {
        jobs.forEach(PutJob::releaseEarly);
        return fresh;
      }
      ApiException shortage = shortage(space);
      if (shortage != null && !fresh.get(0).info().options().dryRun()) {
        jobs.forEach(PutJob::releaseEarly);
        fail(fresh, shortage);
        return List.of();
      }
      PreparedCommit prepared = prepare(pinned.state(), fresh, attempt);
      return Leases.releaseAfter(() -> propose(fresh, prepared, attempt), prepared::release);
    }
  }

  private PreparedCommit prepare(CatalogueState state, List<PutJob> jobs, int attempt) {
    PutJob first = jobs.get(0);
    PreparedCommit early = first.early();
    if (early != null) {
      return validate(early, state, jobs, attempt);
    }
    if (!isSmall(first)) {
      return preparer.prepare(state, first.rows(), first.source(), isDryRun(jobs));
    }
    return preparer.prepareGroup(state, jobs, true);
  }

  /**
   * Validates a commit that was prepared on another thread. Throws WriteConflictException if it is
   * outdated, so that it is prepared again off this thread.
   */
  private PreparedCommit validate(
      PreparedCommit early, CatalogueState state, List<PutJob> jobs, int attempt) {
    PreparedCommit current = null;
    try {
      if (attempt == 0) {
        current = isDryRun(jobs) ? early : preparer.rebased(early, state, REREAD_ROWS_MAX);
      }
    } finally {
      if (current == null) {
        early.release();
      }
    }
    if (current == null) {
      throw new WriteConflictException();
    }
    return current;
  }

  private List<PutJob> propose(List<PutJob> jobs, PreparedCommit prepared, int attempt) {
    if (hasRefusal(jobs, prepared)) {
      for (int i = 0; i < jobs.size(); i++) {
        fail(List.of(jobs.get(i)), refusal(jobs, prepared, i));
      }
      List<PutJob> others = jobs.stream().filter(job -> !job.done().isDone()).toList();
      commit(others);
      return List.of();
    }
    if (isDryRun(jobs)) {
      for (int i = 0; i < jobs.size(); i++) {
        complete(jobs.get(i), prepared, i, 0);
      }
      return List.of();
    }
    if (attempt == 0) {
      storeRejects(jobs, prepared);
    }
    Applied applied = submit(jobs, prepared, repeats.of(jobs, prepared));
    return switch (applied.getResultCase()) {
      case DONE -> List.of();
      case CONFLICT, REPLAYED -> jobs;
      case REFUSED -> {
        // Retry the puts separately, since only one may be at fault.
        if (jobs.size() > 1) {
          jobs.forEach(job -> commit(List.of(job)));
          yield List.of();
        }
        throw new ApiException(
            ApiException.Reason.valueOf(applied.getRefused().getReason()),
            applied.getRefused().getMessage());
      }
      case RESULT_NOT_SET -> throw new IllegalStateException("the catalogue did not respond");
    };
  }

  /** Completes the jobs if their entry is applied. */
  private Applied submit(List<PutJob> jobs, PreparedCommit prepared, List<Repeats> repeated) {
    for (StoredObject rows : prepared.aside()) {
      Applied kept = setAside(rows, jobs, prepared);
      if (kept != null && (kept.hasConflict() || kept.hasRefused())) {
        return kept;
      }
    }
    // Even a no-op confirms leadership: a deposed leader may have diffed against stale rows.
    Entry.Builder entry = entry(jobs, prepared);
    entry.getRecordBuilder().addAllRepeats(repeated);
    Applied applied =
        needsLogEntry(jobs, prepared) || !repeated.isEmpty()
            ? catalogue.propose(entry)
            : catalogue.check(entry);
    if (applied.hasDone()) {
      repeats.committed(jobs, prepared);
      preparer.committed(prepared, applied.getDone().getCommit());
      for (int i = 0; i < jobs.size(); i++) {
        complete(jobs.get(i), prepared, i, applied.getDone().getCommit());
      }
    }
    return applied;
  }

  /** Precedes the commit of the other rows, so that no acknowledged put lacks them. */
  private @Nullable Applied setAside(
      StoredObject rows, List<PutJob> jobs, PreparedCommit prepared) {
    return new AsideObjects(catalogue.state(), preparer.objectIndex())
        .addition(rows, prepared.basis().condemnEpoch())
        .map(entry -> catalogue.propose(entry.setRecord(PutOutcomes.record(jobs.get(0).info()))))
        .orElse(null);
  }

  /**
   * Commits the puts of a {@link FileGroup}, all or none, and releases their chunk leases.
   *
   * @return false if there is a write conflict, a put is refused, or the entry cannot record as
   *     much as the puts would alone; the jobs are then left as they were
   */
  public boolean commitPrepared(List<PutJob> jobs, PreparedCommit early) {
    return Leases.releaseAfter(() -> submitIfValid(jobs, early), early::release);
  }

  private boolean submitIfValid(List<PutJob> jobs, PreparedCommit early) {
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      PreparedCommit prepared = preparer.rebased(early, pinned.state(), REREAD_ROWS_MAX);
      if (prepared == null
          || hasRefusal(jobs, prepared)
          || shortage(space) != null
          || jobs.stream().anyMatch(job -> hasToken(pinned.state(), job) || isStale(job))) {
        return false;
      }
      List<Repeats> repeated = repeats.of(jobs, prepared);
      if (!RepeatSelection.isComplete(repeated)) {
        return false;
      }
      storeRejects(jobs, prepared);
      return submit(jobs, prepared, repeated).hasDone();
    }
  }

  private static boolean hasRefusal(List<PutJob> jobs, PreparedCommit prepared) {
    return IntStream.range(0, jobs.size()).anyMatch(put -> refusal(jobs, prepared, put) != null);
  }

  private static @Nullable ApiException refusal(
      List<PutJob> jobs, PreparedCommit prepared, int put) {
    String format = jobs.get(put).info().format();
    ApiException download = prepared.tallies().get(put).download().refusal(format);
    return download != null
        ? download
        : ConflictReport.refusal(format, prepared.conflicts().get(put));
  }

  /** Fails the jobs whose sensors were corrected after they were read, and returns the others. */
  private List<PutJob> withoutStale(List<PutJob> jobs) {
    List<PutJob> current = new ArrayList<>();
    for (PutJob job : jobs) {
      if (isStale(job)) {
        job.fail(new ApiException(ApiException.Reason.UNAVAILABLE, PutCode.SENSORS_CHANGED.of()));
      } else {
        current.add(job);
      }
    }
    return current;
  }

  private boolean isStale(PutJob job) {
    ReadMeanings read = job.info().options().meanings();
    return !read.fields().isEmpty()
        && read.version() != sensors.version().of(job.rows().networks(), read.fields());
  }

  private static boolean hasToken(CatalogueState state, PutJob job) {
    PutOptions.Token token = job.info().options().token();
    return token != null && state.tokens().has(token.client(), token.sequence());
  }

  private static boolean isDryRun(List<PutJob> jobs) {
    return jobs.get(0).info().options().dryRun();
  }

  /**
   * Whether there is something to commit: rows, or an outcome to record under an idempotency token.
   */
  private static boolean needsLogEntry(List<PutJob> jobs, PreparedCommit prepared) {
    return prepared.body() != null
        || jobs.stream().anyMatch(job -> job.info().options().token() != null);
  }

  private static Entry.Builder entry(List<PutJob> jobs, PreparedCommit prepared) {
    var command =
        CommitRows.newBuilder()
            .addAllDays(prepared.days())
            .addAllNetworks(prepared.networks())
            .setCondemnEpoch(prepared.basis().condemnEpoch());
    if (prepared.body() != null) {
      command.setBody(RunBodies.toProto(prepared.body()));
    }
    for (int i = 0; i < jobs.size(); i++) {
      command.addPuts(PutOutcomes.put(jobs.get(i).info(), prepared.tallies().get(i)));
    }
    return Entry.newBuilder()
        .setCommitRows(command)
        .setHeededCommit(prepared.basis().commit())
        .setRecord(PutOutcomes.record(jobs, prepared.shares()));
  }

  /**
   * Replays or fails jobs according to their idempotency tokens, and returns those that must run.
   */
  private static List<PutJob> checkTokens(CatalogueState state, List<PutJob> jobs) {
    List<PutJob> fresh = new ArrayList<>();
    Set<PutOptions.Token> seen = new HashSet<>();
    for (PutJob job : jobs) {
      PutOptions.Token token = job.info().options().token();
      if (token == null) {
        fresh.add(job);
        continue;
      }
      TokenWindow.Verdict verdict = PutOutcomes.verdict(state, job.info(), token);
      // Only the log can refuse for a full window, because it drops expired tokens first.
      ApiException refusal =
          verdict instanceof TokenWindow.Verdict.Full ? null : PutOutcomes.refusal(verdict, token);
      if (verdict instanceof TokenWindow.Verdict.Replay replay) {
        job.done().complete(PutOutcomes.replayed(replay.record()));
      } else if (refusal != null) {
        job.fail(refusal);
      } else if (!seen.add(token)) {
        job.fail(
            ApiException.unavailable(
                "a put with the same token is being committed; try again with the same token"));
      } else {
        fresh.add(job);
      }
    }
    return fresh;
  }

  /**
   * Returns the outcome recorded under a put's idempotency token for the same content, or null.
   * Thread-safe.
   */
  public @Nullable PutOutcome recordedOutcome(PutInfo info) {
    PutOptions.Token token = info.options().token();
    return token != null
            && PutOutcomes.verdict(catalogue.state(), info, token)
                instanceof TokenWindow.Verdict.Replay replay
        ? PutOutcomes.replayed(replay.record())
        : null;
  }

  private void storeRejects(List<PutJob> jobs, PreparedCommit prepared) {
    List<Rejected> all = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      PutInfo info = jobs.get(i).info();
      all.addAll(info.firstRejects());
      all.addAll(
          ConflictReport.rejects(info, prepared.conflicts().get(i), clockMicros.getAsLong()));
    }
    if (!all.isEmpty()) {
      Blocking.await(rejects.add(all), REJECTS_TIMEOUT_MS, "the store");
    }
  }

  private static void complete(PutJob job, PreparedCommit prepared, int put, long commit) {
    PutTally tally = prepared.tallies().get(put);
    PutOutcome outcome =
        PutOutcomes.of(job, tally, tally.changes() ? commit : 0, prepared.conflicts().get(put));
    job.done().complete(outcome);
  }

  private static void fail(List<PutJob> jobs, @Nullable RuntimeException failure) {
    if (failure != null) {
      jobs.forEach(job -> job.fail(failure));
    }
  }
}
