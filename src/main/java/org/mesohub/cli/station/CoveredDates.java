package org.mesohub.cli.station;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.SortedSet;
import java.util.TreeSet;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

/** Names the dates of the daily values that a rule of rows covers. */
final class CoveredDates {
  private final Edit edit;
  private final ZoneId zone;

  private final SortedSet<LocalDate> covered = new TreeSet<>();

  CoveredDates(Edit edit, ZoneId zone) {
    this.edit = edit;
    this.zone = zone;
  }

  /** Takes the values of a covered column, including those of the days around the period. */
  void add(ObservationBatch batch, ColumnVector cells) {
    ColumnVector dates = Assignment.tableDates(batch);
    Column column = cells.column();
    for (int row = 0; row < batch.rows(); row++) {
      long time = batch.timeMicros()[row];
      if (!cells.isPresent(row) || !RulePeriod.covers(edit, column, time, null)) {
        continue;
      }
      LocalDate stated = Assignment.tableDate(dates, row);
      if (stated != null) {
        covered.add(stated);
      } else if (RulePeriod.isReading(
          edit.period(), edit.change() instanceof Change.Adjust, column, time)) {
        covered.add(
            Instant.ofEpochMilli(time / 1_000)
                .atZone(zone)
                .minusHours(IntervalExtremes.COLDEST_HOUR)
                .toLocalDate());
      } else if (IntervalExtremes.coversDay(column)) {
        covered.add(RulePeriod.dateOfSummary(time));
      }
    }
  }

  void report(EditRun run) {
    if (!covered.isEmpty()) {
      run.report(
          "  covers the daily values of "
              + covered.first()
              + (covered.size() == 1 ? "" : " through " + covered.last()));
    }
  }
}
