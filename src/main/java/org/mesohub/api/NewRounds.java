package org.mesohub.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * A change feed: while a subscriber listens, polls once a second for changed days and reads their
 * new rows. Reading takes at most 5 % of the time. One caller at a time.
 *
 * <p>A subscriber resumes after its last complete round, so it may receive rows twice.
 */
public final class NewRounds {
  /** Minimum interval between polls. */
  private static final long PAUSE_MIN_MS = 1_000;

  /** The pause after a round is at least this multiple of the round's duration. */
  private static final long PAUSE_FACTOR = 20;

  private final Vertx vertx;
  private final NodeApi node;
  private final Query query;
  private final Caller subscriber;

  /** The last delivered commit; negative to start at the commit that the first poll finds. */
  private long delivered;

  private long pauseMillis;
  private long roundStartNanos;

  /**
   * The rows of the changed days, each stamped with its commit.
   *
   * @param after only rows of later commits are new
   * @param upTo the last commit that belongs to this round
   */
  public record Round(AnswerStream rows, long after, long upTo) {}

  /** A feed that fails when the subscriber's credentials are revoked. */
  public NewRounds(Vertx vertx, NodeApi node, Query query, long since, Caller subscriber) {
    this.subscriber = subscriber;
    this.vertx = vertx;
    this.node = node;
    this.query = query.stamp();
    this.delivered = since;
  }

  /** Waits for the next poll and returns its round; null if nothing has changed. */
  public Future<@Nullable Round> next() {
    long pause = pauseMillis;
    pauseMillis = PAUSE_MIN_MS;
    return vertx
        .timer(Math.max(1, pause), TimeUnit.MILLISECONDS)
        .compose(elapsed -> node.days(query.selection().range()))
        .compose(this::poll);
  }

  private Future<@Nullable Round> poll(List<Map.Entry<Day, DayEntry>> days) {
    subscriber.requireValid();
    long newest = days.stream().mapToLong(day -> day.getValue().version()).max().orElse(0);
    // A cursor that is ahead comes from another store, or from one that was reset.
    if (delivered < 0 || delivered > newest) {
      delivered = newest;
    }
    if (newest <= delivered) {
      return Future.succeededFuture();
    }
    List<Day> changed =
        days.stream()
            .filter(day -> day.getValue().version() > delivered)
            .map(Map.Entry::getKey)
            .toList();
    roundStartNanos = System.nanoTime();
    var range = new TimeRange(changed.get(0).startMicros(), changed.getLast().endMicros());
    Selection subscribed = query.selection();
    Selection changedOnly = subscribed.withRange(subscribed.range().intersect(range));
    long after = delivered;
    return node.query(query.of(changedOnly, 0)).map(rows -> new Round(rows, after, newest));
  }

  /** Acknowledges that all rows of a round have been delivered. */
  public void told(Round round) {
    delivered = round.upTo();
    long durationMillis = (System.nanoTime() - roundStartNanos) / 1_000_000;
    pauseMillis = Math.max(PAUSE_MIN_MS, PAUSE_FACTOR * durationMillis);
  }
}
