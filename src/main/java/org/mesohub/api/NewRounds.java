package org.mesohub.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.DayEntry;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;

/**
 * A change feed: while a subscriber listens, polls once a second for changed days and reads their
 * new rows. Reading takes at most 5 % of the time. One caller at a time.
 */
public final class NewRounds {
  /** Shortest pause between two looks, milliseconds. */
  private static final long PAUSE_MS = 1_000;

  /** Share of the time that reading may take. */
  private static final long READ_FACTOR = 20;

  private final Vertx vertx;
  private final NodeApi node;
  private final Query query;
  private final Caller subscriber;

  /**
   * Everything up to here has been told; below 0: nothing yet, and only what is to come will be.
   */
  private long told;

  private long pauseMillis;
  private long begunNanos;

  /**
   * Rows of the days that have changed, each with the commit that it came with.
   *
   * @param after commit after which they are new
   * @param upTo commit up to which they belong to this round
   */
  public record Round(AnswerStream rows, long after, long upTo) {}

  /**
   * @param query which rows
   * @param since commit after which rows are new; below 0 for that of now
   */
  public NewRounds(Vertx vertx, NodeApi node, Query query, long since) {
    this(vertx, node, query, since, Caller.ANYBODY);
  }

  /** A feed that fails when the subscriber's credentials are revoked. */
  public NewRounds(Vertx vertx, NodeApi node, Query query, long since, Caller subscriber) {
    this.subscriber = subscriber;

    this.vertx = vertx;
    this.node = node;
    this.query = query.stamp();
    this.told = since;
  }

  /** What there is after a pause; null for nothing new. */
  public Future<@Nullable Round> next() {
    long pause = pauseMillis;
    pauseMillis = PAUSE_MS;
    return vertx
        .timer(Math.max(1, pause), TimeUnit.MILLISECONDS)
        .compose(late -> node.days(query.selection().range()))
        .compose(this::look);
  }

  private Future<@Nullable Round> look(List<Map.Entry<Day, DayEntry>> days) {
    if (subscriber.revoked().getAsBoolean()) {
      throw Caller.revocation();
    }
    long newest = days.stream().mapToLong(day -> day.getValue().version()).max().orElse(0);
    if (told < 0 || told > newest) { // one ahead is of another store, or of one that began anew
      told = newest;
    }
    if (newest <= told) {
      return Future.succeededFuture();
    }
    List<Day> changed =
        days.stream()
            .filter(day -> day.getValue().version() > told)
            .map(Map.Entry::getKey)
            .toList();
    begunNanos = System.nanoTime();
    var range =
        new TimeRange(changed.get(0).startMicros(), changed.get(changed.size() - 1).endMicros());
    Selection all = query.selection();
    var some =
        new Selection(
            all.range().intersect(range), all.stations(), all.networks(), all.bbox(), all.where());
    long after = told;
    return node.query(query.of(some, 0)).map(rows -> new Round(rows, after, newest));
  }

  /** Takes that all rows of a round have been told. */
  public void told(Round round) {
    told = round.upTo();
    long tookMillis = (System.nanoTime() - begunNanos) / 1_000_000;
    pauseMillis = Math.max(PAUSE_MS, READ_FACTOR * tookMillis);
  }
}
