package org.mesohub.statistics.series;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.statistics.time.Micros;

/**
 * The times of a batch, with each row of a daily table at 00 UTC of its date, whatever the zone of
 * its put. Such rows have their date in {@link Day#TABLE_DATE}.
 */
final class TableDates {
  private final int position;
  private long[] times = {};
  private byte[] states = {};

  TableDates(List<Column> header) {
    this.position = header.indexOf(Day.TABLE_DATE);
  }

  void read(ObservationBatch batch) {
    times = batch.timeMicros();
    if (position < 0) {
      return;
    }
    var dates = (ColumnVector.Texts) batch.columns().get(position);
    long[] midnights = Arrays.stream(dates.dictionary()).mapToLong(TableDates::midnight).toArray();
    times = times.clone();
    states = dates.states();
    for (int row = 0; row < batch.rows(); row++) {
      if (dates.isPresent(row)
          && Math.abs(midnights[dates.codes()[row]] - times[row]) < Micros.DAY) {
        times[row] = midnights[dates.codes()[row]];
      }
    }
  }

  /** A user may have put any text; it is far from all times. */
  private static long midnight(String date) {
    try {
      return LocalDate.parse(date).toEpochDay() * Micros.DAY;
    } catch (DateTimeParseException e) {
      return Long.MIN_VALUE / 2;
    }
  }

  /** Not ascending where a daily table and other reports overlap. */
  long[] times() {
    return times;
  }

  /** Whether a row states that it is one of a daily table. */
  boolean isStated(int row) {
    return position >= 0 && states[row] >= 0;
  }
}
