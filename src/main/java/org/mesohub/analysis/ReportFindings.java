package org.mesohub.analysis;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.notice.Notice;
import org.mesohub.notice.ReadCode;
import org.mesohub.notice.Severity;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.check.Event;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.read.ReadContext;
import org.mesohub.statistics.Workspace;

/**
 * What a report says of the unreviewed events of its station and period. It is part of the report's
 * cache key.
 *
 * @param notices why there may be others
 */
record ReportFindings(List<String> events, List<Notice> notices) {
  private static final int EVENTS_MAX = 10;
  private static final long SECONDS_MAX = 15;
  private static final String UNREAD = "some stations could not be read";

  /** Checks that are running or have succeeded, by all that they depend on. */
  private static final Map<String, CompletionStage<ReportFindings>> RECENT =
      Caffeine.newBuilder()
          .maximumSize(256)
          .<String, CompletionStage<ReportFindings>>build()
          .asMap();

  /**
   * Never fails. Peers are read only for a station of theirs.
   *
   * @param variant the station's listing and the caller's view
   */
  static Future<ReportFindings> of(
      ReadContext context, Selection rows, String variant, Supplier<Workspace> workspaces) {
    Context eventLoop = Vertx.currentContext();
    ReadContext local = context.aside().local();
    Function<String, Future<ReportFindings>> shared =
        key -> {
          var check =
              RECENT.computeIfAbsent(
                  key, absent -> check(local, rows, workspaces).toCompletionStage());
          return Future.fromCompletionStage(check, eventLoop)
              .onFailure(e -> RECENT.remove(key, check));
        };
    return context
        .asksPeers(rows)
        .compose(
            remote ->
                remote
                    ? check(context, rows, workspaces)
                    : key(local, rows, variant).compose(shared))
        .otherwise(e -> new ReportFindings(List.of(), List.of(unchecked(e))));
  }

  static Notice unchecked(Throwable cause) {
    return ReadCode.REPORT_NOT_CHECKED.of(Refusal.of(cause).text());
  }

  /**
   * Covers the rows and rules of all possible neighbours, and the records with their dismissals.
   */
  private static Future<String> key(ReadContext context, Selection rows, String variant) {
    long margin = (CheckRun.BRIEF_DAYS + 4) * Day.MICROS;
    var read = new TimeRange(rows.range().fromMicros() - margin, rows.range().toMicros() + margin);
    Query all = Query.of(Selection.ALL.withRange(read.intersect(TimeRange.ALL)));
    return context
        .prepare(all, false)
        .compose(
            prepared -> {
              Object name = Objects.requireNonNullElseGet(prepared.name(), UUID::randomUUID);
              prepared.close();
              return context
                  .version()
                  .map(
                      version ->
                          DependentRead.hash(Stream.of(name, version.lists(), rows, variant)));
            });
  }

  private static Future<ReportFindings> check(
      ReadContext context, Selection rows, Supplier<Workspace> workspaces) {
    var done = new CompletableFuture<Void>().completeOnTimeout(null, SECONDS_MAX, TimeUnit.SECONDS);
    return events(context, Query.builder(rows), workspaces, done).map(ReportFindings::summarize);
  }

  /** All unreviewed events. Fails if some may be missing, or if {@code done} completes first. */
  static Future<List<Event>> events(
      ReadContext context,
      Query.Builder rows,
      Supplier<Workspace> workspaces,
      CompletableFuture<Void> done) {
    // Like the report, it leaves out bad values, also for a reader who cannot list flags.
    Query values = rows.units("dictionary").quality(Quality.REMOVE).build();
    return new CheckQuery(values, ZoneOffset.UTC, true, System.currentTimeMillis() * 1_000)
        .start(context.aside(cluster -> Notice.plain(Severity.ERROR, UNREAD)), workspaces, done)
        .recover(
            e ->
                Future.failedFuture(
                    done.isDone() ? ApiException.unavailable("that took too long") : e))
        .andThen(ended -> done.complete(null))
        .map(ReportFindings::complete);
  }

  private static List<Event> complete(CheckQuery.Result result) {
    if (!result.failures().isEmpty()) {
      throw ApiException.unavailable(UNREAD);
    }
    return result.events();
  }

  private static ReportFindings summarize(List<Event> events) {
    int more = events.size() - EVENTS_MAX;
    Stream<String> longest =
        events.stream()
            .sorted(Comparator.comparingLong(one -> one.fromMicros() - one.toMicros()))
            .limit(EVENTS_MAX)
            .sorted(Comparator.comparingLong(Event::fromMicros))
            .map(Event::text);
    Stream<String> rest =
        Stream.ofNullable(more > 0 ? more + " more, shorter findings are not listed" : null);
    return new ReportFindings(Stream.concat(longest, rest).toList(), List.of());
  }
}
