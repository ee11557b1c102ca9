package org.mesohub.query.question;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.check.Event;

/**
 * The events that the checks have lately found among this cluster's rows, which reports and
 * workbooks reuse. They are checked again after any change to the checked rows, the records, the
 * rules or an earlier day of any station. Today's rows of other stations count within {@link
 * #LAG_MILLIS_MAX}, since a feed adds some every second.
 */
final class RecentFindings {
  private static final long LAG_MILLIS_MAX = 15 * 60_000;

  /** The checks read this far to either side of their range. */
  private static final long REACH = (CheckRun.BRIEF_DAYS + 4) * Day.MICROS;

  /** Findings in all, of some hundred bytes each; a check counts for {@link #CHECK_WEIGHT} more. */
  private static final int FINDINGS_MAX = 16_384;

  private static final int CHECK_WEIGHT = 64;

  /** Checks that are running or have succeeded, by all that they depend on. */
  private static final Map<String, CompletableFuture<List<Event>>> CHECKS =
      Caffeine.newBuilder()
          .maximumWeight(FINDINGS_MAX)
          .weigher(RecentFindings::weight)
          .build()
          .asMap();

  private RecentFindings() {}

  private static int weight(String key, CompletableFuture<List<Event>> check) {
    List<Event> events = check.exceptionally(failure -> List.of()).getNow(List.of());
    return CHECK_WEIGHT + events.stream().mapToInt(event -> event.findings().size()).sum();
  }

  /**
   * @param context one that reads no peer
   * @param variant all that the check depends on beside the store, such as the caller's view
   * @param check runs unless an equal one has; a failure is not kept
   */
  static Future<List<Event>> of(
      ReadContext context, Selection rows, String variant, Supplier<Future<List<Event>>> check) {
    Context eventLoop = Vertx.currentContext();
    return key(context, rows, variant).compose(key -> shared(key, check, eventLoop));
  }

  /**
   * A check reads through the request that began it, and ends with that request. So whoever has
   * joined a check that fails runs its own.
   */
  static Future<List<Event>> shared(
      String key, Supplier<Future<List<Event>>> check, Context eventLoop) {
    var own = new CompletableFuture<List<Event>>();
    CompletableFuture<List<Event>> running = CHECKS.putIfAbsent(key, own);
    if (running != null) {
      return Future.fromCompletionStage(running, eventLoop).recover(failure -> check.get());
    }
    return Futures.attempt(check::get)
        .andThen(events -> {
          if (events.succeeded()) {
            own.complete(events.result());
            CHECKS.replace(key, own, own); // weighs it again
          } else {
            CHECKS.remove(key, own);
            own.completeExceptionally(events.cause());
          }
        });
  }

  private static Future<String> key(ReadContext context, Selection rows, String variant) {
    long millis = System.currentTimeMillis();
    long today = Day.of(millis * 1_000).startMicros();
    TimeRange range = rows.range();
    long end = range.toMicros() + REACH;
    var settled = new TimeRange(range.fromMicros() - REACH, Math.min(end, today));
    long round = end > today ? millis / LAG_MILLIS_MAX : 0;
    return Future.all(
            name(context, Selection.ALL.withRange(settled.intersect(TimeRange.ALL))),
            name(context, rows),
            context.version().map(version -> version.lists()))
        .map(parts -> DependentRead.hash(Stream.of(parts.list(), round, rows, variant)));
  }

  private static Future<Object> name(ReadContext context, Selection rows) {
    return context
        .prepare(Query.of(rows), false)
        .map(prepared -> {
          Object name = Objects.requireNonNullElseGet(prepared.name(), UUID::randomUUID);
          prepared.close();
          return name;
        });
  }
}
