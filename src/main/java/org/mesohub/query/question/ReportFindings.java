package org.mesohub.query.question;

import io.vertx.core.Future;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.statistics.Workspace;

/**
 * What a report says of the unreviewed events of its station and period. It is part of the report's
 * cache key.
 *
 * <p>The check is brief, and compares a station of this cluster only with this cluster's
 * neighbours, so {@code mesohub check} may find more.
 *
 * @param notices why there may be others
 */
record ReportFindings(List<String> events, List<Notice> notices) {
  private static final int EVENTS_MAX = 10;
  private static final long SECONDS_MAX = 15;
  private static final String UNREAD = "some stations could not be read";

  /**
   * Never fails. Peers are read only for a station of theirs.
   *
   * @param units of the values in the sentences; empty for metric ones
   * @param variant the station's listing and the caller's view
   */
  static Future<ReportFindings> of(
      ReadContext context,
      Selection rows,
      long asOfCommit,
      String units,
      String variant,
      Supplier<Workspace> workspaces) {
    ReadContext local = context.aside().local();
    Query.Builder values =
        Query.builder(rows).asOfCommit(asOfCommit).units(units.isEmpty() ? "dictionary" : units);
    return context
        .asksPeers(rows)
        .compose(remote ->
            remote && asOfCommit == 0
                ? check(context, values, workspaces)
                : RecentFindings.of(
                    local,
                    rows,
                    variant + " " + asOfCommit + " " + units,
                    () -> check(local, values, workspaces)))
        .map(ReportFindings::summarize)
        .otherwise(e -> new ReportFindings(List.of(), List.of(unchecked(e))));
  }

  static Notice unchecked(Throwable cause) {
    return ReadCode.REPORT_NOT_CHECKED.of(Refusal.of(cause).text());
  }

  private static Future<List<Event>> check(
      ReadContext context, Query.Builder rows, Supplier<Workspace> workspaces) {
    var done = new CompletableFuture<Void>().completeOnTimeout(null, SECONDS_MAX, TimeUnit.SECONDS);
    return events(context, rows, workspaces, done);
  }

  /** All unreviewed events. Fails if some may be missing, or if {@code done} completes first. */
  static Future<List<Event>> events(
      ReadContext context,
      Query.Builder rows,
      Supplier<Workspace> workspaces,
      CompletableFuture<Void> done) {
    // Like the report, it leaves out bad values.
    Query values = rows.quality(Quality.REMOVE).build();
    return new CheckQuery(values, ZoneOffset.UTC, true, System.currentTimeMillis() * 1_000)
        .start(context.aside(cluster -> Notice.plain(Severity.ERROR, UNREAD)), workspaces, done)
        .recover(e ->
            Future.failedFuture(done.isDone() ? ApiException.unavailable("that took too long") : e))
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
