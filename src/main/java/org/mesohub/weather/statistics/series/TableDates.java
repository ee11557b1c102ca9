package org.mesohub.weather.statistics.series;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The times of a batch, with each row of a daily table at 00 UTC of its date, whatever the zone of
 * its put. Such rows have their date in {@link Day#TABLE_DATE}. So have summaries, which are stored
 * in the last minute of their date.
 */
final class TableDates {
  private static final long NONE = Long.MIN_VALUE / 2;

  private final int position;
  private long[] times = {};
  private byte[] states = {};

  /** By row, 00 UTC of a summary's date, else {@link #NONE}; empty if the batch has no summary. */
  private long[] summarized = {};

  TableDates(List<Column> header) {
    this.position = header.indexOf(Day.TABLE_DATE);
  }

  void read(ObservationBatch batch) {
    times = batch.timeMicros();
    summarized = new long[0];
    if (position < 0) {
      return;
    }
    var dates = (ColumnVector.Texts) batch.columns().get(position);
    @Nullable LocalDate[] known =
        Arrays.stream(dates.dictionary()).map(Assignment::tableDate).toArray(LocalDate[]::new);
    times = times.clone();
    states = dates.states();
    for (int row = 0; row < batch.rows(); row++) {
      LocalDate date = dates.isPresent(row) ? known[dates.codes()[row]] : null;
      if (date != null && Assignment.isOfDate(times[row], date)) {
        if (summarized.length == 0) {
          summarized = new long[batch.rows()];
          Arrays.fill(summarized, NONE);
        }
        long midnight = date.toEpochDay() * Micros.DAY;
        boolean isSummary = Assignment.isLastMinute(times[row]);
        summarized[row] = isSummary ? midnight : midnight - Micros.DAY;
        times[row] = isSummary ? times[row] : midnight;
      }
    }
  }

  /** Whether some values of a column may be summaries that {@link #summaryTime} moves. */
  boolean moves(Column column, Periods periods) {
    return summarized.length > 0
        && column.intervalSeconds() * Micros.SECOND >= Micros.DAY
        && periods.usualMicros() >= 23 * Micros.HOUR;
  }

  /**
   * The last minute of a summary's date in the zone of some periods, or the midnight at which a
   * value beside a bare date ends; else the row's own time.
   */
  long summaryTime(int row, long own, Periods periods) {
    return summarized.length == 0 || summarized[row] == NONE
        ? own
        : periods.dayOfDate(summarized[row]).toMicros()
            - (Assignment.isLastMinute(own) ? Micros.MINUTE : 0);
  }

  /** Not ascending where a daily table and other reports overlap. */
  long[] times() {
    return times;
  }

  /** Whether a row states that it is one of a daily table. */
  boolean isStated(int row) {
    return position >= 0 && states[row] >= 0;
  }

  /** Whether one of some rows {@link #isStated} and passes a test. */
  boolean statesAny(IntPredicate test, int from, int to) {
    return position >= 0
        && IntStream.range(from, to).anyMatch(row -> isStated(row) && test.test(row));
  }
}
