package org.mesohub.input.ingest.undo;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.support.concurrent.Optimistic;

/** Reverts under optimistic concurrency control, streaming one batch at a time. Blocks. */
public record Reverter(
    CatalogueLog catalogue,
    QueryEngine engine,
    Pins pins,
    Supplier<RunUpload> uploads,
    Committer committer,
    Space space) {
  /** Attempts that run concurrently with other commits, before falling back to excluding them. */
  private static final int CONCURRENT_ATTEMPTS = 2;

  /** Runs a revert. Must not be called on the committer's thread, which it may wait for. */
  Commits.Reverted revert(Commits.Revert request) {
    catalogue.confirmed();
    RevertTarget target;
    List<Day> days;
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      var stored = new StoredVersions(engine, pinned.state());
      target = new TargetResolver(stored, request).resolve();
      days = target.search(stored);
    }
    return revert(request, target, days);
  }

  /**
   * After a join, returns the values that earlier reverts restored to their original rank among the
   * station's ids. It commits a revert without a target if that changes a read. A revert whose
   * history has expired cannot be reranked.
   *
   * @param join the commit of the join
   * @param overlap the times at which both stations have rows
   */
  public void rerank(long join, String network, TimeRange overlap, String principal) {
    Function<List<Long>, RevertTarget> target =
        commits ->
            new RevertTarget(Retraction.of(commits), List.of(), overlap, Set.of(network), true, 0);
    List<Day> days;
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      List<Long> reverts =
          pinned.state().retention().reversals().list().stream().map(Reversal::getCommit).toList();
      if (reverts.isEmpty()) {
        return;
      }
      days = target.apply(reverts).search(new StoredVersions(engine, pinned.state()));
    }
    revert(
        new Commits.Revert(join, "", "", 0, false, principal, network::equals),
        target.apply(List.of()),
        days);
  }

  private Commits.Reverted revert(Commits.Revert request, RevertTarget target, List<Day> days) {
    Callable<Optional<Commits.Reverted>> onCommitter =
        () ->
            Optimistic.retry(
                Optimistic.ATTEMPTS_MAX, number -> attempt(request, target, days, Runnable::run));
    return Optimistic.retry(
            CONCURRENT_ATTEMPTS, number -> attempt(request, target, days, this::betweenPuts))
        .or(() -> committer.exclusively(onCommitter).join())
        .orElseThrow(() ->
            new Refusals(request)
                .because(
                    Reason.OVERLOADED,
                    "repeated write conflicts with other commits; nothing was changed, try again"));
  }

  private void betweenPuts(Runnable step) {
    try {
      committer.exclusively(Executors.callable(step, true)).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Makes one commit attempt; returns null on a write conflict.
   *
   * @param exclusive runs a step while no put can commit, and returns after it
   */
  private Commits.@Nullable Reverted attempt(
      Commits.Revert request, RevertTarget target, List<Day> days, Executor exclusive) {
    RunUpload upload = uploads.get();
    return Leases.releaseAfter(
        () -> attempt(request, target, days, exclusive, upload), upload::release);
  }

  private Commits.@Nullable Reverted attempt(
      Commits.Revert request,
      RevertTarget target,
      List<Day> days,
      Executor exclusive,
      RunUpload upload) {
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      var stored = new StoredVersions(engine, pinned.state());
      NetworkRules.requireCurrent(pinned.state(), target.networks());
      long basis = pinned.state().commit();
      var survey = new RevertSurvey(stored, target, request);
      TreeSet<Day> all = survey.withRepeated(days);
      if (!survey.read(all)) {
        return new Commits.Reverted(
            0, basis, true, RevertDiff.Counts.NONE, 0, survey.rows(), List.of());
      }
      var prepared =
          new RevertPreparer(
              stored, survey, request.dryRun() ? rows -> {} : rows -> write(upload, rows));
      all.addAll(survey.daysOfEarlierReverts());
      all.forEach(prepared::add);
      long commit = 0;
      if (request.dryRun()) {
        CatalogueLog.requireFits(prepared.entry(request, null));
      } else {
        Applied applied = propose(prepared.entry(request, upload.finish(0)), survey, exclusive);
        if (!applied.hasDone()) {
          return null;
        }
        commit = applied.getDone().getCommit();
      }
      return new Commits.Reverted(
          commit,
          basis,
          false,
          prepared.counts(),
          survey.droppedDays(),
          survey.rows(),
          List.of(),
          prepared.repeated(),
          0);
    }
  }

  /**
   * A put that only repeats stored cells changes no day, so the catalogue would see no conflict
   * with it, and the revert would remove its cells.
   *
   * @return an empty result if there was such a put since the survey
   */
  private Applied propose(Entry.Builder entry, RevertSurvey survey, Executor exclusive) {
    var applied = new AtomicReference<>(Applied.getDefaultInstance());
    exclusive.execute(() -> {
      if (!survey.missesRepeats(catalogue.state())) {
        applied.set(catalogue.propose(entry));
      }
    });
    return Objects.requireNonNull(applied.get());
  }

  /**
   * Uploads restored rows. Capacity is checked only here, so a full cluster can still revert a put
   * that only added rows.
   */
  private void write(RunUpload upload, VersionBatch rows) {
    ApiException shortage = PutGroupCommit.shortage(space);
    if (shortage != null) {
      throw shortage;
    }
    upload.add(rows);
  }
}
