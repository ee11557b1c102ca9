package org.mesohub.ingest.commit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.RunBodies;
import org.mesohub.catalog.TokenWindow;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.cluster.LogException;
import org.mesohub.concurrent.Optimistic;
import org.mesohub.ingest.IngestLimits;
import org.mesohub.ingest.Space;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.ConcatSize;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.Pins;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.RejectStore;
import org.mesohub.store.RejectStore.Rejected;
import org.mesohub.store.StoreException;

/**
 * Commits a group of puts: replays the outcome of duplicates, prepares and proposes the rest, and
 * retries after a write conflict. Every job's future is completed and its rows are closed when
 * {@link #commit} returns. For the committer's thread.
 */
public final class PutGroupCommit {
  /** Longest wait for the store to keep rejects, milliseconds; its own deadline comes first. */
  private static final long REJECTS_TIMEOUT_MS = 30_000;

  /** Rows that others committed meanwhile and that are looked at on the committer's thread. */
  private static final long REREAD_ROWS_MAX = 1 << 16;

  private final CatalogueLog catalogue;
  private final CommitPreparer drafter;
  private final Pins pins;
  private final RejectStore rejects;
  private final Space space;
  private final RepeatSelection repeats = new RepeatSelection();
  private boolean recordsRepeats;

  public PutGroupCommit(
      CatalogueLog catalogue, CommitPreparer drafter, Pins pins, RejectStore rejects, Space space) {
    this.catalogue = catalogue;
    this.drafter = drafter;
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

  /** Sets whether every voter keeps repeated cells in a revert, so that they are recorded. */
  public void recordRepeats(boolean supported) {
    recordsRepeats = supported;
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

  /** Where the puts end that share a commit: their rows are joined over all their columns. */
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
    List<PutJob> open = group;
    try {
      for (int attempt = 0; attempt < Optimistic.ATTEMPTS_MAX && !open.isEmpty(); attempt++) {
        open = attempt(open, attempt);
      }
      fail(
          open,
          new ApiException(
              ApiException.Reason.OVERLOADED,
              "repeated write conflicts with other commits to the same days; nothing was stored,"
                  + " try again"));
    } catch (RuntimeException e) {
      if (open.size() > 1 && isLocal(e)) {
        open.stream().filter(job -> !job.done().isDone()).forEach(job -> commit(List.of(job)));
      } else {
        fail(open, e);
      }
    } catch (Error e) {
      fail(open, new IllegalStateException("the commit failed: " + e, e));
      throw e;
    } finally {
      group.forEach(job -> job.rows().close());
    }
  }

  /** Whether only some puts of a group may have caused a failure, by the stored rows they need. */
  private static boolean isLocal(RuntimeException failure) {
    return failure instanceof CellLimitException
        || (failure instanceof StoreException store
            && (store.reason() == StoreException.Reason.NOT_FOUND
                || store.reason() == StoreException.Reason.CORRUPT));
  }

  /** The refusal of whatever needs room while there is none. */
  public static @Nullable ApiException shortage(Space space) {
    return space
        .shortage()
        .map(
            why ->
                new ApiException(
                    ApiException.Reason.OVERLOADED,
                    why
                        + "; nothing was stored, reads still work: free space or add a node, then"
                        + " try again",
                    new StoreException(StoreException.Reason.FULL, why, null)))
        .orElse(null);
  }

  /** One try; gives the jobs that are to be tried again. */
  private List<PutJob> attempt(List<PutJob> jobs, int attempt) {
    Pins.Pinned pinned = pins.pin(catalogue::state);
    try {
      List<PutJob> fresh = withoutStopped(pinned.state(), jobs);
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
      PreparedCommit draft = draft(pinned.state(), fresh, attempt);
      boolean settled = true;
      try {
        return propose(fresh, draft, attempt);
      } catch (LogException e) {
        settled = e.reason() != LogException.Reason.INDETERMINATE;
        throw e;
      } finally {
        // An entry that may still be applied keeps its chunks until the node restarts and knows.
        if (settled) {
          draft.release();
        }
      }
    } finally {
      pinned.pin().close();
    }
  }

  private PreparedCommit draft(CatalogueState state, List<PutJob> jobs, int attempt) {
    PutJob first = jobs.get(0);
    PreparedCommit early = first.early();
    if (early != null) {
      return current(early, state, jobs, attempt);
    }
    if (!isSmall(first)) {
      return drafter.draft(state, first.rows(), first.origin(), isDryRun(jobs));
    }
    return drafter.draftGroup(state, jobs, true);
  }

  /** The draft if it is still true; it was made beside this thread, and is made anew there. */
  private PreparedCommit current(
      PreparedCommit early, CatalogueState state, List<PutJob> jobs, int attempt) {
    PreparedCommit current = null;
    try {
      if (attempt == 0) {
        current = isDryRun(jobs) ? early : drafter.rebased(early, state, REREAD_ROWS_MAX);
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

  private List<PutJob> propose(List<PutJob> jobs, PreparedCommit draft, int attempt) {
    if (hasRefusal(jobs, draft)) {
      for (int i = 0; i < jobs.size(); i++) {
        fail(List.of(jobs.get(i)), refusal(jobs, draft, i));
      }
      List<PutJob> others = jobs.stream().filter(job -> !job.done().isDone()).toList();
      commit(others);
      return List.of();
    }
    if (isDryRun(jobs)) {
      for (int i = 0; i < jobs.size(); i++) {
        complete(jobs.get(i), draft, i, 0);
      }
      return List.of();
    }
    if (attempt == 0) {
      keepRejects(jobs);
    }
    Applied applied = submit(jobs, draft, recordsRepeats ? repeats.of(jobs, draft) : List.of());
    return switch (applied.getResultCase()) {
      case DONE -> List.of();
      case CONFLICT, REPLAYED -> jobs;
      case REFUSED -> {
        // Only one of them may be at fault.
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
  private Applied submit(List<PutJob> jobs, PreparedCommit draft, List<Repeats> repeated) {
    // A leader that was succeeded unawares may know only what rows were before.
    Entry.Builder entry = entry(jobs, draft);
    entry.getRecordBuilder().addAllRepeats(repeated);
    Applied applied =
        isWritten(jobs, draft) || !repeated.isEmpty()
            ? catalogue.propose(entry)
            : catalogue.check(entry);
    if (applied.hasDone()) {
      repeats.committed(jobs, draft);
      drafter.committed(draft, applied.getDone().getCommit());
      for (int i = 0; i < jobs.size(); i++) {
        complete(jobs.get(i), draft, i, applied.getDone().getCommit());
      }
    }
    return applied;
  }

  /**
   * Commits the puts of a {@link FileGroup}, all or none, and releases their draft. Needs the
   * feature level of shared sources.
   *
   * @return false if the draft is outdated, a put is refused, or the entry cannot record as much as
   *     the puts would alone; the jobs are then left as they were
   */
  public boolean commitPrepared(List<PutJob> jobs, PreparedCommit early) {
    boolean settled = true;
    try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
      PreparedCommit draft = drafter.rebased(early, pinned.state(), REREAD_ROWS_MAX);
      if (draft == null
          || hasRefusal(jobs, draft)
          || shortage(space) != null
          || jobs.stream().anyMatch(job -> hasToken(pinned.state(), job))) {
        return false;
      }
      List<Repeats> repeated = repeats.of(jobs, draft);
      if (!RepeatSelection.isComplete(repeated)) {
        return false;
      }
      keepRejects(jobs);
      return submit(jobs, draft, repeated).hasDone();
    } catch (LogException e) {
      settled = e.reason() != LogException.Reason.INDETERMINATE;
      throw e;
    } finally {
      if (settled) {
        early.release();
      }
    }
  }

  private static boolean hasRefusal(List<PutJob> jobs, PreparedCommit draft) {
    return IntStream.range(0, jobs.size()).anyMatch(put -> refusal(jobs, draft, put) != null);
  }

  private static @Nullable ApiException refusal(List<PutJob> jobs, PreparedCommit draft, int put) {
    return draft.tallies().get(put).adjusted().refusal(jobs.get(put).info().format());
  }

  private static boolean hasToken(CatalogueState state, PutJob job) {
    PutOptions.Token token = job.info().options().token();
    return token != null && state.tokens().has(token.client(), token.sequence());
  }

  private static boolean isDryRun(List<PutJob> jobs) {
    return jobs.get(0).info().options().dryRun();
  }

  /** Whether there is something to commit: rows, or an answer to be kept under its token. */
  private static boolean isWritten(List<PutJob> jobs, PreparedCommit draft) {
    return draft.body() != null
        || jobs.stream().anyMatch(job -> job.info().options().token() != null);
  }

  private static Entry.Builder entry(List<PutJob> jobs, PreparedCommit draft) {
    var command =
        CommitRows.newBuilder()
            .addAllDays(draft.days())
            .addAllNetworks(draft.networks())
            .setCondemnEpoch(draft.basis().condemnEpoch());
    if (draft.body() != null) {
      command.setBody(RunBodies.toProto(draft.body()));
    }
    for (int i = 0; i < jobs.size(); i++) {
      command.addPuts(PutOutcomes.put(jobs.get(i).info(), draft.tallies().get(i)));
    }
    return Entry.newBuilder()
        .setCommitRows(command)
        .setRecord(PutOutcomes.record(jobs, draft.shares()));
  }

  /** The jobs whose tokens let them run; the others are answered. */
  private static List<PutJob> withoutStopped(CatalogueState state, List<PutJob> jobs) {
    List<PutJob> fresh = new ArrayList<>();
    Set<PutOptions.Token> seen = new HashSet<>();
    for (PutJob job : jobs) {
      PutOptions.Token token = job.info().options().token();
      if (token == null) {
        fresh.add(job);
        continue;
      }
      TokenWindow.Verdict verdict =
          state.tokens().check(token.client(), token.sequence(), content(job.info()));
      // A full window is for the log to tell: only there are tokens that are too old dropped first.
      ApiException refusal =
          verdict instanceof TokenWindow.Verdict.Full ? null : PutOutcomes.refusal(verdict, token);
      if (verdict instanceof TokenWindow.Verdict.Replay replay) {
        job.done().complete(PutOutcomes.replayed(replay.record()));
      } else if (refusal != null) {
        job.fail(refusal);
      } else if (!seen.add(token)) {
        job.fail(
            new ApiException(
                ApiException.Reason.UNAVAILABLE,
                "a put with the same token is being committed; try again with the same token"));
      } else {
        fresh.add(job);
      }
    }
    return fresh;
  }

  /** The answer that a put's token had before for the same content, if any; for any thread. */
  public @Nullable PutOutcome answerOf(PutInfo info) {
    PutOptions.Token token = info.options().token();
    return token != null
            && catalogue.state().tokens().check(token.client(), token.sequence(), content(info))
                instanceof TokenWindow.Verdict.Replay replay
        ? PutOutcomes.replayed(replay.record())
        : null;
  }

  private static ChunkId content(PutInfo info) {
    return Objects.requireNonNull(info.content(), "a put with a token has its bytes hashed");
  }

  private void keepRejects(List<PutJob> jobs) {
    List<Rejected> all = jobs.stream().flatMap(job -> job.info().firstRejects().stream()).toList();
    if (!all.isEmpty()) {
      Blocking.await(rejects.add(all), REJECTS_TIMEOUT_MS, "the store");
    }
  }

  private static void complete(PutJob job, PreparedCommit draft, int put, long commit) {
    PutTally tally = draft.tallies().get(put);
    PutOutcome outcome =
        PutOutcomes.of(job, tally, tally.changes() ? commit : 0, draft.conflicts().get(put));
    job.done().complete(outcome);
  }

  private static void fail(List<PutJob> jobs, @Nullable RuntimeException failure) {
    if (failure != null) {
      jobs.forEach(job -> job.fail(failure));
    }
  }
}
