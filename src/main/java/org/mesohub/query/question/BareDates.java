package org.mesohub.query.question;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;

/**
 * Finds a daily table that states neither its dates nor its intervals: its rows are at the
 * midnights that begin their days. Only the neighbouring rows distinguish it from reports that end
 * at midnight, so a rule of its days is stored as a rule of its rows.
 */
final class BareDates {
  private final ZoneId zone;
  private final Target target;

  /** Whether the rule covers an amount or extreme without an interval or a date. */
  private boolean hasDailyValues;

  /** The times of the other values that it covers, as long as all are samples at 00 UTC. */
  private @Nullable Set<Long> sampleTimes = new HashSet<>();

  private boolean isUtcMidnights = true;
  private boolean isLocalMidnights = true;

  private BareDates(Change.Rule rule) {
    this.zone = ZoneId.of(rule.daysZone());
    this.target = Target.of(rule);
  }

  /** The edit, changed if it is a rule of days whose bounds lie in such a table. */
  static Future<Edit> fit(ReadContext context, Edit edit) {
    if (!(edit.change() instanceof Change.Rule rule) || !rule.isOfDays()) {
      return Future.succeededFuture(edit);
    }
    var table = new BareDates(rule);
    return Future.all(
            LongStream.of(edit.period().fromMicros(), edit.period().toMicros())
                .filter(BareDates::isBound)
                .mapToObj(bound -> table.read(context, edit, bound))
                .toList())
        .map(read -> table.fitted(edit, rule));
  }

  private static boolean isBound(long time) {
    return time > TimeRange.TIME_MIN_MICROS && time < TimeRange.TIME_END_MICROS;
  }

  private Future<?> read(ReadContext context, Edit edit, long bound) {
    var station = new StationSelector(edit.station().network(), edit.station().station());
    TimeRange near =
        new TimeRange(bound - Assignment.REACH, bound + Assignment.REACH).intersect(TimeRange.ALL);
    return context
        .query(
            Query.builder(Selection.ALL.withStations(List.of(station)).withRange(near))
                .rules(RuleMode.RAW)
                .build())
        .compose(result -> ResultDrain.into(result, batch -> add(batch.rows())));
  }

  private synchronized void add(ObservationBatch batch) {
    ColumnVector dates = Assignment.tableDates(batch);
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      int rows = target.covers(column) ? batch.rows() : 0;
      for (int row = 0; row < rows; row++) {
        if (cells.isPresent(row) && Assignment.tableDate(dates, row) == null) {
          add(column, batch.timeMicros()[row]);
        }
      }
    }
  }

  private void add(Column column, long time) {
    boolean isUtcMidnight = time % Day.MICROS == 0;
    if (mayBeDaily(column)) {
      hasDailyValues = true;
      isUtcMidnights &= isUtcMidnight;
      isLocalMidnights &= Assignment.beginsDay(time, zone);
    } else if (sampleTimes != null && column.intervalSeconds() == 0 && isUtcMidnight) {
      sampleTimes.add(time);
    } else {
      sampleTimes = null;
    }
  }

  private static boolean mayBeDaily(Column column) {
    String variable = column.variable();
    return column.intervalSeconds() == 0
        && (variable.equals(PlainNames.PRECIPITATION)
            || variable.endsWith("_maximum")
            || variable.endsWith("_minimum"));
  }

  private synchronized Edit fitted(Edit edit, Change.Rule rule) {
    TimeRange days = edit.period();
    TimeRange inUtc = new TimeRange(inUtc(days.fromMicros()), inUtc(days.toMicros()));
    boolean isTable =
        hasDailyValues
            ? isUtcMidnights || isLocalMidnights
            : sampleTimes != null && sampleTimes.size() > 1 && !inUtc.equals(days);
    if (!isTable) {
      return edit;
    }
    return edit.with(rule.inDaysOf("")).repeated(hasDailyValues && isLocalMidnights ? days : inUtc);
  }

  /** The start in UTC of the date that a bound begins. */
  private long inUtc(long bound) {
    return isBound(bound) ? Assignment.date(bound, zone).toEpochDay() * Day.MICROS : bound;
  }
}
