package org.mesohub.query.question;

import io.vertx.core.Future;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;

/** Applies the {@link Horizon} to reads of latest rows, before they are named or forwarded. */
public final class LatestRange {
  private LatestRange() {}

  /**
   * A range with the rows of {@link Horizon#limit}. It ends with the previous day if the day of the
   * horizon has no rows, so that cache keys and ETags do not change every minute.
   *
   * @param otherDays whether the read may include days that this cluster does not list now: those
   *     of other clusters or of an earlier commit
   */
  public static Future<TimeRange> of(
      ReadContext context, boolean otherDays, TimeRange asked, long nowMicros) {
    TimeRange exact = Horizon.limit(asked, nowMicros);
    Day last = Day.of(Horizon.at(nowMicros));
    if (otherDays || exact.equals(asked) || asked.fromMicros() >= last.startMicros()) {
      return Future.succeededFuture(exact);
    }
    return context
        .days(last.range())
        .map(
            days -> days.isEmpty() ? new TimeRange(asked.fromMicros(), last.startMicros()) : exact);
  }

  /** The query with its range limited by {@link #of}. */
  public static Future<Query> limit(ReadContext context, Query query, long nowMicros) {
    return context
        .hasPeers()
        .map(hasPeers -> hasPeers || query.asOfCommit() != 0)
        .compose(otherDays -> of(context, otherDays, query.selection().range(), nowMicros))
        .map(query::within);
  }
}
