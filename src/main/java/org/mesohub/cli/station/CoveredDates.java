package org.mesohub.cli.station;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.mesohub.format.ControlCodes;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.GaugeRules;

/** Names the dates of a daily table that a rule covers, and warns if they are not those given. */
final class CoveredDates {
  /** Dates as ISO text, and whether the rule misses one of its period or covers another. */
  private static final class Dates {
    final SortedSet<String> covered = new TreeSet<>();
    boolean differ;
  }

  private final Edit edit;
  private final ZonedDateTime from;
  private final ZonedDateTime to;
  private final Dates stated = new Dates();

  /** Of values at 00 UTC, which are a daily table if there are no others. */
  private final Dates bare = new Dates();

  private boolean hasOtherTimes;
  private boolean dropsOtherRain;

  CoveredDates(Edit edit, ZoneId zone) {
    this.edit = edit;
    this.from = Instant.ofEpochMilli(edit.period().fromMicros() / 1_000).atZone(zone);
    this.to = Instant.ofEpochMilli(edit.period().toMicros() / 1_000).atZone(zone);
  }

  /**
   * Takes the values of a covered column, including those of the days around the period.
   *
   * @param covered the times of the rows that the rule covers
   */
  void add(ObservationBatch batch, ColumnVector cells, LongPredicate covered) {
    int position = batch.indexOf(Day.TABLE_DATE).orElse(-1);
    var dates = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    for (int row = 0; row < batch.rows(); row++) {
      long time = batch.timeMicros()[row];
      if (!cells.isPresent(row)) {
        continue;
      }
      if (dates != null && dates.isPresent(row)) {
        add(stated, dates.dictionary()[dates.codes()[row]], covered.test(time));
      } else if (RulePeriod.isReading(
          edit.period(), edit.change() instanceof Change.Adjust, cells.column(), time)) {
        ZonedDateTime read = Instant.ofEpochMilli(time / 1_000).atZone(from.getZone());
        add(
            stated,
            read.minusHours(IntervalExtremes.COLDEST_HOUR).toLocalDate().toString(),
            covered.test(time));
      } else if (IntervalExtremes.coversDay(cells.column())) {
        add(stated, RulePeriod.dateOfSummary(time).toString(), covered.test(time));
        dropsOtherRain |= !covered.test(time) && includesBadRain(cells.column(), time);
      } else if (time % Day.MICROS == 0) {
        add(bare, Day.of(time).toString(), covered.test(time));
      } else {
        hasOtherTimes = true;
      }
    }
  }

  private void add(Dates dates, String date, boolean isCovered) {
    if (isCovered) {
      dates.covered.add(date);
    }
    int afterFrom = date.compareTo(from.toLocalDate().toString());
    int afterTo = date.compareTo(to.toLocalDate().toString());
    boolean isPartial = (afterFrom == 0 && !isMidnight(from)) || (afterTo == 0 && !isMidnight(to));
    boolean escapes =
        !isCovered && edit.change() instanceof Change.Flag && !from.plusHours(23).isAfter(to);
    dates.differ |= isPartial ? escapes : isCovered != (afterFrom >= 0 && afterTo < 0);
  }

  private static boolean isMidnight(ZonedDateTime time) {
    return time.isEqual(time.toLocalDate().atStartOfDay(time.getZone()));
  }

  private boolean includesBadRain(Column column, long end) {
    return column.variable().equals(PlainNames.PRECIPITATION)
        && RulePeriod.isDates(edit.period())
        && new GaugeRules(GaugeRules.text(List.of(edit)), column).spoilsDay(end);
  }

  void report(EditRun run) {
    Dates dates =
        stated.covered.isEmpty() && !stated.differ && bare.differ && !hasOtherTimes ? bare : stated;
    SortedSet<String> all = dates.covered;
    String text =
        "covers the daily values of "
            + (all.isEmpty()
                ? "no date"
                : all.size() == 1 ? all.first() : all.first() + " through " + all.last());
    if (dates.differ || dropsOtherRain) {
      run.console()
          .message(
              "warning: it "
                  + ControlCodes.inLine(text)
                  + (dropsOtherRain
                      ? ", and totals also lose an adjacent day that reaches into its period"
                      : "")
                  + "; if you mean other dates, withdraw it and give them with the --zone in which the table was put");
    } else if (!all.isEmpty()) {
      run.report("  " + text);
    }
  }
}
