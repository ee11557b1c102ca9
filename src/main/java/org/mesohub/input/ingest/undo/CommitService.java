package org.mesohub.input.ingest.undo;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.sensor.SensorService;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.query.local.ApiErrors;

/**
 * Implements {@link Commits} on the leader.
 *
 * @param reverts runs one revert at a time, which may take minutes
 * @param sensors null where the node has no sensor records
 */
public record CommitService(
    Vertx vertx,
    Reverter reverter,
    EditReverts edits,
    Executor reverts,
    NetworkRules networks,
    @Nullable SensorService sensors)
    implements Commits {
  @Override
  public Future<Commits.Page> list(Filter filter) {
    String network = filter.network().isEmpty() ? "" : networks.network(filter.network());
    return ApiErrors.translated(
        vertx.executeBlocking(
            () ->
                CommitListing.page(
                    reverter.catalogue().confirmed(), filter, network, this::corrected),
            false));
  }

  private Optional<Subject> corrected(String putId) {
    return sensors == null ? Optional.empty() : sensors.corrected(putId);
  }

  @Override
  public Future<Reverted> revert(Revert request) {
    return ApiErrors.translated(
        Future.fromCompletionStage(
            CompletableFuture.completedFuture(request).thenApplyAsync(this::run, reverts),
            vertx.getOrCreateContext()));
  }

  /** Blocks. */
  public Reverted run(Revert request) {
    if (sensors == null) {
      return revertAll(request);
    }
    boolean endsCorrection = sensors.checkRevert(request);
    Reverted reverted = revertAll(request);
    if (!request.dryRun()) {
      sensors.followRevert(
          request,
          reverted,
          commit ->
              reverter
                  .revert(
                      new Revert(
                          commit,
                          "",
                          "",
                          0,
                          false,
                          request.principal(),
                          request.networks(),
                          true,
                          true,
                          true))
                  .commit());
      new FileNames(edits.writer())
          .followRevert(reverted.commit(), reverter.engine(), request.principal());
    }

    return endsCorrection ? reverted.endingCorrection() : reverted;
  }

  private Reverted revertAll(Revert request) {
    if (request.source().isEmpty()) {
      Reverted withdrawn = edits.revert(request);
      return withdrawn != null ? withdrawn : reverter.revert(request);
    }
    Reverted lists = edits.revert(dryRun(request));
    if (lists == null) {
      return reverter.revert(request);
    }
    // A source with both rows and station lists needs two commits. The response names the rows'
    // commit.
    Reverted rows = revertRowsIfAny(request);
    Reverted withdrawn =
        request.dryRun() ? lists : Objects.requireNonNullElse(edits.revert(request), lists);
    if (rows == null || rows.alreadyReverted()) {
      return withdrawn;
    }
    return new Reverted(
        rows.commit(),
        rows.basis(),
        false,
        rows.counts(),
        rows.droppedDays(),
        rows.rows(),
        rows.copies(),
        rows.repeated(),
        withdrawn.edits());
  }

  private @Nullable Reverted revertRowsIfAny(Revert request) {
    try {
      return reverter.revert(request);
    } catch (ApiException e) {
      if (e.reason() != Reason.NOT_FOUND) {
        throw e;
      }
      return null;
    }
  }

  private static Revert dryRun(Revert of) {
    return new Revert(
        of.commit(),
        of.putId(),
        of.source(),
        of.upTo(),
        true,
        of.principal(),
        of.networks(),
        of.allSources(),
        of.curates(),
        of.keepsAnswers());
  }
}
