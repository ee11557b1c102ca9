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
 * note {@code [dismissed] CHECK,... VARIABLE,...} whose period overlaps the finding.
 */
@Internal(shared = true)
public final class Reviews {
  private static final String DISMISSED = "[dismissed]";

  private Reviews() {}

  /** The note that dismisses an event, if it has the event's period. */
  public static Change.Note dismissal(Event event) {
    var checks = event.findings().stream().map(one -> one.check().toString()).distinct().toList();
    return new Change.Note(
        String.join(" ", DISMISSED, String.join(",", checks), String.join(",", event.variables())));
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
        .map(note -> ((Change.Note) note.change()).text().split(" ", 3))
        .filter(words -> words.length == 3 && words[0].equals(DISMISSED))
        .anyMatch(
            words ->
                lists(words[1], finding.check().toString())
                    && lists(words[2], finding.column().variable()));
  }

  private static boolean lists(String names, String name) {
    return ("," + names + ",").contains("," + name + ",");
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
