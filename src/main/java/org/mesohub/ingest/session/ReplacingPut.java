package org.mesohub.ingest.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.concurrent.Optimistic;
import org.mesohub.ingest.Committer;
import org.mesohub.ingest.buffer.PutCollector;
import org.mesohub.ingest.buffer.PutRows;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.ingest.commit.SourceCleanup;
import org.mesohub.ingest.commit.SourceCleanup.Survey;
import org.mesohub.notice.Notice;
import org.mesohub.notice.PutCode;
import org.mesohub.observation.StationKey;

/**
 * A put that replaces what its source stored before. It is not one commit: the rows are stored
 * first and obsolete values are removed afterwards, so no correct value is ever absent, and
 * repeating an interrupted put completes it.
 *
 * @param puts commits an ordinary put
 * @param workers threads that may block for minutes
 */
public record ReplacingPut(
    BiFunction<PutInfo, PutRows, CompletableFuture<PutOutcome>> puts,
    SourceCleanup cleanup,
    Committer committer,
    Executor workers) {
  /** Attempts that run concurrently with other commits, before falling back to excluding them. */
  private static final int CONCURRENT_ATTEMPTS = 3;

  private static final int NAMES_MAX = 10;

  /** Stores the rows, removes the source's obsolete values and closes the rows. */
  public CompletableFuture<PutOutcome> put(PutInfo info, PutRows rows) {
    return CompletableFuture.completedFuture(info)
        .thenComposeAsync(ignored -> surveyAndPut(info, rows), workers)
        .whenComplete((outcome, failure) -> rows.close());
  }

  private CompletableFuture<PutOutcome> surveyAndPut(PutInfo info, PutRows rows) {
    check(info, rows);
    PutOptions options = info.options();
    long before = cleanup.confirmedCommit();
    Survey survey = cleanup.survey(options, rows);
    Set<String> networks = rows.networks();
    return puts.apply(info, rows.borrow())
        .thenComposeAsync(
            stored -> {
              if (options.dryRun() || survey.isEmpty()) {
                return CompletableFuture.completedFuture(
                    reported(stored, options, survey, networks, 0));
              }
              long lastCommit = stored.commit() == 0 ? before : stored.commit();
              return remove(info, lastCommit, rows, survey)
                  .thenApply(commit -> reported(stored, options, survey, networks, commit));
            },
            workers);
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
              + " with --dry-run and without --replace to see why");
    }
  }

  /** The refusal of a put because of {@code --replace}. */
  public static ApiException refusal(String why) {
    return ApiException.invalid("nothing was stored or removed: --replace " + why);
  }

  private CompletableFuture<Long> remove(
      PutInfo info, long lastCommit, PutRows rows, Survey survey) {
    return CompletableFuture.completedFuture(survey)
        .thenApply(days -> attempt(CONCURRENT_ATTEMPTS, info, lastCommit, rows, survey))
        .thenCompose(
            result ->
                result.isPresent()
                    ? CompletableFuture.completedFuture(result)
                    : committer.exclusively(
                        () -> attempt(Optimistic.ATTEMPTS_MAX, info, lastCommit, rows, survey)))
        .handle(
            (commit, failure) -> {
              if (failure == null && commit.isPresent()) {
                return commit.get();
              }
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              throw new ApiException(
                  ApiException.Reason.INDETERMINATE,
                  PutCode.REPLACEMENT_INCOMPLETE.of(
                      info.options().source(),
                      cause == null
                          ? "repeated write conflicts"
                          : String.valueOf(cause.getMessage())),
                  cause);
            });
  }

  private Optional<Long> attempt(
      int attempts, PutInfo info, long lastCommit, PutRows rows, Survey survey) {
    return Optimistic.retry(attempts, number -> cleanup.tryRemove(info, lastCommit, rows, survey));
  }

  private static PutOutcome reported(
      PutOutcome put, PutOptions options, Survey survey, Set<String> networks, long commit) {
    List<Notice> notices = new ArrayList<>(put.findings().notices());
    long deleted = survey.deletedRows();
    long changed = survey.correctedRows();
    if (survey.days().isEmpty()) {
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
    if (!survey.others().isEmpty() && (options.dryRun() || commit > 0)) {
      notices.add(0, otherStations(options, survey.others(), commit));
    }
    List<String> otherNetworks =
        survey.others().stream()
            .map(StationKey::network)
            .distinct()
            .filter(name -> !networks.contains(name))
            .toList();
    // Only for a sender that asks a person before it replaces.
    if (!otherNetworks.isEmpty() && options.dryRun() && options.answering().report()) {
      notices.add(PutCode.REPLACEMENT_AFFECTS_NETWORKS.of(options.source(), some(otherNetworks)));
    }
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

  private static Notice otherStations(PutOptions options, List<StationKey> others, long commit) {
    return PutCode.REPLACEMENT_AFFECTS_OTHERS.of(
        options.dryRun() ? "would remove" : "removed",
        options.source(),
        others.size(),
        some(others.stream().map(StationKey::network).distinct().toList()),
        some(others.stream().map(StationKey::toString).toList()),
        options.dryRun()
            ? "omit --replace"
            : "run 'mesohub revert --commit %d --yes'".formatted(commit));
  }

  private static String some(List<String> names) {
    return names.size() > NAMES_MAX
        ? String.join(", ", names.subList(0, NAMES_MAX)) + ", ..."
        : String.join(", ", names);
  }

  private static String noun(long count) {
    return count == 1 ? "row" : "rows";
  }
}
