package org.mesohub.query.question;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.Caller;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.admission.Turns;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Unchecked;
import org.mesohub.weather.statistics.Workspace;

/**
 * A client's request for the checks. Each runs on its own thread and one snapshot, and reads
 * through the caller's view of the node, so it has no evidence from hidden networks. The snapshot
 * covers only this cluster; peers are read as they are.
 *
 * @param rows the values to check, with the variables as the client named them
 * @param zone of the times in notices
 * @param brief whether it reads a short history, and leaves out what any flag covers
 */
public record CheckQuery(Query rows, ZoneId zone, boolean brief, long nowMicros) {
  /** The advice in the message that refuses a check as too large. */
  public static final String TOO_LARGE = "select fewer days or stations";

  // Like the heap, the threads are shared by the nodes of a process. A full check has no time
  // limit, so those of anonymous readers must not use the threads of other callers or of reports.
  private static final Turns THREADS = new Turns(8, "checks are in progress");
  private static final Turns ANONYMOUS = new Turns(2, "checks without a token are in progress");
  private static final Turns BRIEF = new Turns(8, "checks for reports are in progress");

  /**
   * The outcome of a check.
   *
   * @param notices the summary, and why the result is empty or lacks something that was named
   * @param warnings what the check had to do without
   * @param failures what could not be read, so that the result is incomplete
   */
  public record Result(
      List<Event> events,
      List<Unchecked> unchecked,
      List<Notice> notices,
      List<Notice> warnings,
      List<String> failures,
      AnswerSources sources,
      List<PeerOutcome> peers) {}

  public CheckQuery {
    if (!rows.selection().where().isEmpty()) {
      throw new InvalidQueryException(
          "where: the checks compare consecutive rows, and a condition would remove some; omit it");
    }
    variables(rows.variables());
  }

  CheckQuery selecting(Selection other) {
    return new CheckQuery(rows.selecting(other), zone, brief, nowMicros);
  }

  /** The dictionary ids of some names; all that have checks for none. */
  public static Set<String> variables(List<String> names) {
    List<String> checked = CheckSuite.variables();
    var ids = new TreeSet<>(names.isEmpty() ? checked : List.of());
    for (String name : names) {
      String id = VariableNames.find(name).map(named -> named.variable().id()).orElse(name);
      List<String> meant =
          Stream.concat(Stream.of(id), VariableNames.common(name).stream())
              .filter(checked::contains)
              .toList();
      if (meant.isEmpty()) {
        throw new InvalidQueryException(
            "var %s has no checks; use one such as air_temperature, or none for all"
                .formatted(name));
      }
      ids.addAll(meant);
    }
    return ids;
  }

  /**
   * Starts the check, and completes on the current context.
   *
   * @param done the caller must complete it; that cancels the check and releases its snapshot and
   *     memory
   */
  Future<Result> start(
      ReadContext reads, Supplier<Workspace> workspaces, CompletableFuture<?> done) {
    return run(reads, workspaces, done)
        .compose(results -> CheckSummary.finish(reads, this, results));
  }

  /** As {@link #start}, without the summary. */
  Future<StationResults> run(
      ReadContext reads, Supplier<Workspace> workspaces, CompletableFuture<?> done) {
    Context context = Vertx.currentContext();
    Caller caller = reads.caller();
    Runnable release = reads.hold();
    done.whenComplete((value, failure) -> release.run());
    Turns threads = brief ? BRIEF : caller.scope().publicOnly() ? ANONYMOUS : THREADS;
    Executor thread = work -> Threads.daemon("mesohub-check", work).start();
    Supplier<StationResults> run =
        () -> {
          try (var source = new CheckSource(context, reads, workspaces, nowMicros, done)) {
            return new CheckRun(this, source).run();
          } finally {
            threads.leave(caller);
          }
        };
    return threads
        .enter(caller, () -> !done.isDone())
        .compose(entered ->
            Future.fromCompletionStage(CompletableFuture.supplyAsync(run, thread), context))
        .recover(e -> Future.failedFuture(e instanceof CompletionException ? e.getCause() : e));
  }
}
