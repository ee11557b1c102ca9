package org.mesohub.observation.station;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

/**
 * Makes a period of a station final. It is stored as the note {@code [approved] ZONE}, so that it
 * travels with the station's history, also to releases that do not know it.
 *
 * @param zone that of the period's days
 */
public record Approval(Edit edit, ZoneId zone) {
  /** The status of values with an approval, and without one. */
  public static final String FINAL = "final";

  public static final String PROVISIONAL = "provisional";

  private static final String MARK = "[approved] ";

  /** Asks for an approval in the station's own zone, which the node fills in. */
  public static final Change.Note IN_OWN_ZONE = note("station");

  public static Change.Note note(String zone) {
    return new Change.Note(MARK + zone);
  }

  /**
   * Empty for any other edit. Notes of station lists do not count: they need no right to curate.
   */
  public static Optional<Approval> of(Edit edit) {
    return edit.change() instanceof Change.Note(String text)
            && text.startsWith(MARK)
            && edit.period().toMicros() < TimeRange.TIME_END_MICROS
            && !edit.stamp().isOfList()
        ? zone(text.substring(MARK.length())).map(zone -> new Approval(edit, zone))
        : Optional.empty();
  }

  /** Empty unless the text is the id of a zone. */
  public static Optional<ZoneId> zone(String id) {
    try {
      return Optional.of(ZoneId.of(id));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Those of a history, by their starts. */
  public static List<Approval> in(RecordHistory history) {
    return history.notes().stream().flatMap(note -> of(note).stream()).toList();
  }

  /** The periods of the approvals {@link #in} a history, ascending. Those that touch are one. */
  public static List<TimeRange> finalPeriods(List<Approval> approvals) {
    var periods = new ArrayList<TimeRange>();
    for (Approval approval : approvals) {
      TimeRange next = approval.period();
      boolean continues = !periods.isEmpty() && next.fromMicros() <= periods.getLast().toMicros();
      periods.add(continues ? periods.removeLast().span(next) : next);
    }
    return periods;
  }

  /**
   * The approvals that still hold for a reader of a partner's station, whose own rules may have
   * changed the approved values.
   *
   * @param rules that apply to the station
   */
  public static List<Approval> unaltered(List<Approval> approvals, List<Edit> rules) {
    List<Edit> readers = rules.stream().filter(Approval::isOfReader).toList();
    return approvals.stream()
        .filter(one -> readers.stream().noneMatch(rule -> rule.overlaps(one.period())))
        .toList();
  }

  /** The owner gets such a rule with the reader's question, and so without a commit. */
  private static boolean isOfReader(Edit rule) {
    return Ledger.partnerNetwork(rule).isEmpty()
        ? rule.stamp().commit() == 0
        : rule.stamp().cluster().isEmpty();
  }

  /** Whether some {@link #finalPeriods} include all of a range. */
  public static boolean isFinal(List<TimeRange> periods, TimeRange range) {
    return periods.stream().anyMatch(one -> one.intersect(range).equals(range));
  }

  public TimeRange period() {
    return edit.period();
  }

  /** The times of all rows that may have values of the period. */
  public TimeRange reach() {
    return new TimeRange(
            period().fromMicros() - Assignment.REACH, period().toMicros() + Assignment.REACH)
        .intersect(TimeRange.ALL);
  }

  /**
   * Whether a value belongs to the period, as it does in statistics.
   *
   * @param tableDate that of its row; null for none
   */
  public boolean covers(Column column, long time, @Nullable LocalDate tableDate) {
    return !column.equals(Day.TABLE_DATE)
        && reach().contains(time)
        && period().contains(Assignment.of(column, time, tableDate, zone));
  }

  /** {@code from 2025-06-01 00:00 until 2025-07-01 00:00 America/Chicago} */
  public String periodText() {
    return (period().fromMicros() > TimeRange.TIME_MIN_MICROS
            ? "from " + clock(period().fromMicros()) + " "
            : "")
        + "until "
        + clock(period().toMicros())
        + " "
        + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
  }

  private String clock(long micros) {
    return LocalDateTime.ofInstant(Instant.EPOCH.plus(micros, ChronoUnit.MICROS), zone)
        .toString()
        .replace('T', ' ');
  }
}
