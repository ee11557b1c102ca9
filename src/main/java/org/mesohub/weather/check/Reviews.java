package org.mesohub.weather.check;

import java.util.List;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Dismissal;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;

/**
 * Decides whether somebody has dealt with a finding, by a flag or by a dismissal. A dismissal is a
 * {@link Dismissal} whose period overlaps the finding.
 */
public final class Reviews {

  private Reviews() {}

  /** What dismisses an event, if its note has the event's period. */
  public static Dismissal dismissalOf(Event event) {
    var checks = event.findings().stream().map(one -> one.check().toString()).distinct().toList();
    return new Dismissal(checks, event.variables(), "");
  }

  /** The note of that dismissal. */
  public static Change.Note dismissal(Event event) {
    return dismissalOf(event).note();
  }

  /**
   * @param rules those of the finding's station
   */
  public static boolean isReviewed(Finding finding, List<Edit> rules, RecordHistory history) {
    return isDismissed(finding, history)
        || rules.stream()
            .anyMatch(rule -> rule.change() instanceof Change.Flag && covers(rule, finding));
  }

  public static boolean isDismissed(Finding finding, RecordHistory history) {
    return Dismissal.periods(history, finding.check().toString(), finding.column().variable())
        .anyMatch(period -> period.overlapsClosed(finding.fromMicros(), finding.toMicros()));
  }

  private static boolean covers(Edit flag, Finding finding) {
    if (finding.check() == Check.STOPPED || finding.check() == Check.BATTERY) {
      return false; // no value is wrong
    }
    if (finding.check() == Check.DRY_GAUGE && flag.period().toMicros() <= finding.fromMicros()) {
      return false; // it outlasts the flag, although on the same day
    }
    Target target = Target.parse(((Change.Flag) flag.change()).variable());
    TimeRange period = RulePeriod.rows(flag, finding.column());
    // A gauge's finding ends with its last day, and a step lies between two rows.
    boolean end = period.contains(finding.toMicros()) || flag.period().equals(finding.wrong());
    return target != null
        && target.covers(finding.column())
        && (finding.check() == Check.STEP ? end || period.contains(finding.fromMicros()) : end);
  }
}
