package org.mesohub.quality.check;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.RulePeriod;
import org.mesohub.quality.Target;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.RecordHistory;

/**
 * Decides whether somebody has dealt with a finding, by a flag or by a dismissal. A dismissal is a
 * {@link Dismissal} whose period overlaps the finding.
 */
@Internal(shared = true)
public final class Reviews {

  private Reviews() {}

  /** The note that dismisses an event, if it has the event's period. */
  public static Change.Note dismissal(Event event) {
    return Dismissal.of(event).note();
  }

  /**
   * @param flags those of the finding's station
   */
  public static boolean isReviewed(Finding finding, List<Edit> flags, RecordHistory history) {
    return isDismissed(finding, history) || flags.stream().anyMatch(flag -> covers(flag, finding));
  }

  /** Notes of station lists do not count, since putting a list needs no right to curate. */
  public static boolean isDismissed(Finding finding, RecordHistory history) {
    return history.notes().stream()
        .filter(note -> !note.stamp().isOfList())
        .filter(note -> note.period().overlapsClosed(finding.fromMicros(), finding.toMicros()))
        .flatMap(note -> Dismissal.of((Change.Note) note.change()).stream())
        .anyMatch(dismissal -> dismissal.covers(finding));
  }

  private static boolean covers(Edit flag, Finding finding) {
    if (finding.check() == Check.STOPPED || finding.check() == Check.BATTERY) {
      return false; // no value is wrong
    }
    if (finding.check() == Check.DRY_GAUGE && flag.period().toMicros() <= finding.fromMicros()) {
      return false; // it outlasts the flag, although on the same day
    }
    Target target = Target.parse(((Change.Flag) flag.change()).variable());
    TimeRange period = RulePeriod.rows(flag.period(), false, finding.column());
    // A gauge's finding ends with its last day, and a step lies between two rows.
    boolean end = period.contains(finding.toMicros()) || flag.period().equals(finding.wrong());
    return target != null
        && target.covers(finding.column())
        && (finding.check() == Check.STEP ? end || period.contains(finding.fromMicros()) : end);
  }
}
