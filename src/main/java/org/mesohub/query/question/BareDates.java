package org.mesohub.query.question;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.LongStream;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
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
  private boolean hasDailyValues;
  private boolean isUtcMidnights = true;
  private boolean isLocalMidnights = true;

  private BareDates(ZoneId zone) {
    this.zone = zone;
  }

  /** The edit, changed if it is a rule of days whose bounds lie in such a table. */
  static Future<Edit> fit(ReadContext context, Edit edit) {
    if (!(edit.change() instanceof Change.Rule rule) || !rule.isOfDays()) {
      return Future.succeededFuture(edit);
    }
    var table = new BareDates(ZoneId.of(rule.daysZone()));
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
      if (!mayBeDaily(cells.column())) {
        continue;
      }
      for (int row = 0; row < batch.rows(); row++) {
        if (cells.isPresent(row) && Assignment.tableDate(dates, row) == null) {
          long time = batch.timeMicros()[row];
          hasDailyValues = true;
          isUtcMidnights &= time % Day.MICROS == 0;
          isLocalMidnights &= Assignment.beginsDay(time, zone);
        }
      }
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
    if (!hasDailyValues || !(isUtcMidnights || isLocalMidnights)) {
      return edit;
    }
    TimeRange days = edit.period();
    TimeRange rows =
        isLocalMidnights ? days : new TimeRange(inUtc(days.fromMicros()), inUtc(days.toMicros()));
    return edit.with(rule.inDaysOf("")).repeated(rows);
  }

  /** The start in UTC of the date that a bound begins. */
  private long inUtc(long bound) {
    return isBound(bound) ? Assignment.date(bound, zone).toEpochDay() * Day.MICROS : bound;
  }
}
