package org.mesohub.input.ingest.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.commit.OwnPuts;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.SourceCleanup;
import org.mesohub.input.ingest.commit.SourceCleanup.Survey;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.support.concurrent.Optimistic;

/**
 * A put that replaces what {@linkplain OwnPuts its file's earlier puts} stored. It is not one
 * commit: the rows are stored first and obsolete values are removed afterwards, so no correct value
 * is ever absent, and repeating an interrupted put completes it.
 *
 * @param puts commits an ordinary put
 * @param workers threads that may block for minutes
 */
public record ReplacingPut(
    BiFunction<PutInfo, PutRows, CompletableFuture<PutOutcome>> puts,
    SourceCleanup cleanup,
    FileNames names,
    Committer committer,
    Executor workers) {
  private static final String REFUSAL = "nothing was stored or removed: --replace ";

  /** Attempts that run concurrently with other commits, before falling back to excluding them. */
  private static final int CONCURRENT_ATTEMPTS = 3;

  /** Most commits of other files in a put's record; as many as are recognized under one name. */
  private static final int SPARED_MAX = 100;

  /**
   * Stores the rows, removes the file's obsolete values and closes the rows.
   *
   * @param begun the recorded puts whose bytes the input begins with
   */
  public CompletableFuture<PutOutcome> put(PutInfo info, PutRows rows, List<EarlierReading> begun) {
    return CompletableFuture.completedFuture(info)
        .thenComposeAsync(ignored -> surveyAndPut(info, rows, begun), workers)
        .whenComplete((outcome, failure) -> rows.close());
  }

  private CompletableFuture<PutOutcome> surveyAndPut(
      PutInfo given, PutRows rows, List<EarlierReading> begun) {
    check(given, rows);
    PutOptions options = given.options();
    Survey survey = cleanup.survey(options, rows, begun);
    PutInfo info = sparing(given, survey.puts());
    return puts.apply(info, rows.borrow())
        .thenComposeAsync(
            stored ->
                options.dryRun() || survey.isEmpty()
                    ? CompletableFuture.completedFuture(reported(stored, options, survey, 0))
                    : remove(info, rows, survey)
                        .thenApply(commit -> reported(stored, options, survey, commit))
                        .thenApplyAsync(done -> unlist(survey, options, done), workers),
            workers);
  }

  private static PutInfo sparing(PutInfo info, OwnPuts own) {
    return new PutInfo(
        info.putId(),
        info.options(),
        info.content(),
        info.format(),
        info.rejected(),
        info.firstRejects(),
        info.withoutPosition(),
        info.stations(),
        info.days(),
        info.span(),
        info.findings(),
        info.reading().toBuilder()
            .addAllSparedCommits(own.others().stream().limit(SPARED_MAX).toList())
            .build());
  }

  /** The rows are replaced, so a failure must not fail the put. */
  private PutOutcome unlist(Survey survey, PutOptions options, PutOutcome done) {
    try {
      names.followReplacement(survey.dropped(), cleanup.engine(), options.principal());
      return done;
    } catch (RuntimeException e) {
      return done.with(
          done.findings()
              .with(
                  Notice.warning(
                      "the rows are replaced, but stations without rows may stay listed: "
                          + ApiErrors.toApi(e).getMessage())));
    }
  }

  private static void check(PutInfo info, PutRows rows) {
    if (!PutCollector.isNamed(info.options().source())) {
      throw refusal("needs a source name, and all unnamed input shares one; name it with --source");
    }
    if (info.options().hints().settings().contextBytes() > 0) {
      throw refusal("needs the whole file, not only its new lines");
    }
    if (rows.rows() == 0 && info.rejected() > 0) {
      throw refusal(
          "would remove all rows of the source, because no row of the input can be read; put it"
              + " with --dry-run and without --replace to see why",
          PutCode.REPLACEMENT_UNREADABLE.of());
    }
  }

  /** The refusal of a put because of {@code --replace}. */
  public static ApiException refusal(String why, Notice notice) {
    return ApiException.of(ApiException.Reason.INVALID, REFUSAL + why, notice);
  }

  private static ApiException refusal(String why) {
    return ApiException.invalid(REFUSAL + why);
  }

  private CompletableFuture<Long> remove(PutInfo info, PutRows rows, Survey survey) {
    return CompletableFuture.completedFuture(survey)
        .thenApply(days -> attempt(CONCURRENT_ATTEMPTS, info, rows, survey))
        .thenCompose(result ->
            result.isPresent()
                ? CompletableFuture.completedFuture(result)
                : committer.exclusively(() -> attempt(Optimistic.ATTEMPTS_MAX, info, rows, survey)))
        .handle((commit, failure) -> {
          if (failure == null && commit.isPresent()) {
            return commit.get();
          }
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          throw new ApiException(
              ApiException.Reason.INDETERMINATE,
              PutCode.REPLACEMENT_INCOMPLETE.of(
                  info.options().source(),
                  cause == null ? "repeated write conflicts" : String.valueOf(cause.getMessage())),
              cause);
        });
  }

  private Optional<Long> attempt(int attempts, PutInfo info, PutRows rows, Survey survey) {
    return Optimistic.retry(attempts, number -> cleanup.tryRemove(info, rows, survey));
  }

  private static PutOutcome reported(
      PutOutcome put, PutOptions options, Survey survey, long commit) {
    List<Notice> notices = new ArrayList<>(put.findings().notices());
    long deleted = survey.deletedRows();
    long changed = survey.correctedRows();
    if (survey.puts().isEmpty()) {
      notices.add(
          Notice.warning("nothing to replace: no stored row has the source " + options.source()));
    } else if (options.dryRun()) {
      notices.add(
          PutCode.REPLACEMENT_PLANNED.of(
              options.source(), deleted, noun(deleted), changed, noun(changed)));
    } else {
      notices.add(
          Notice.note(
              "replaced source %s: deleted %d %s and withdrew cells of %d %s"
                  .formatted(options.source(), deleted, noun(deleted), changed, noun(changed))));
    }
    if (survey.finalRows() > 0) {
      notices.add(PutCode.FINAL_ROWS_KEPT.of(Wording.count(survey.finalRows(), "row")));
    }
    notices.addAll(survey.puts().notes());
    return new PutOutcome(
        put.stored(),
        put.unchanged(),
        put.corrected(),
        put.rejected(),
        put.future(),
        Math.max(put.commit(), commit),
        put.putId(),
        put.format(),
        put.replayed(),
        put.stations(),
        put.days(),
        put.firstRejects(),
        put.span(),
        put.takenBy(),
        put.withoutPosition(),
        put.findings()
            .withNotices(notices)
            .with(null, List.of(), List.of(), put.findings().variables()));
  }

  private static String noun(long count) {
    return count == 1 ? "row" : "rows";
  }
}
