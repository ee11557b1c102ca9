package org.mesohub.observation.rules;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Drift;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;

/** Makes the rules of a station follow the rows that a shift moves. */
public final class ShiftedRules {
  private ShiftedRules() {}

  /**
   * The withdrawals of the rules whose rows would leave them, and then their replacements. Later
   * rules that overlap one are entered again, so that they still apply after it. A rule that covers
   * none of the rows is taken to speak of the right times.
   *
   * @param rules those of the station that are in force, in their order
   * @param rows from the first moved row to just after the last
   */
  public static List<Edit> plan(Shift shift, List<Edit> rules, TimeRange rows) {
    var edits = new ArrayList<Edit>();
    var entered = new ArrayList<Edit>();
    for (Edit old : rules) {
      List<TimeRange> periods =
          old.overlaps(rows) ? periods(shift, old.period(), rows) : List.of(old.period());
      if (!periods.equals(List.of(old.period()))
          || entered.stream().anyMatch(earlier -> earlier.overlaps(old.period()))) {
        edits.add(Edit.withdrawal(old.station().network(), old.id(), "entered again by a shift"));
        TimeRange moved = shift.moved(old.period().intersect(rows));
        for (TimeRange period : periods) {
          entered.add((period.equals(moved) ? withMovedDrift(shift, old) : old).repeated(period));
        }
      }
    }
    edits.addAll(entered);
    return edits;
  }

  /** The periods that cover the same rows as one, ascending. Those that touch are one. */
  private static List<TimeRange> periods(Shift shift, TimeRange period, TimeRange rows) {
    TimeRange target = shift.moved(rows);
    var periods = new ArrayList<TimeRange>();
    TimeRange moved = shift.moved(period.intersect(rows));
    for (TimeRange part :
        List.of(
            period.intersect(new TimeRange(Long.MIN_VALUE, target.fromMicros())),
            moved,
            period.intersect(new TimeRange(target.toMicros(), Long.MAX_VALUE)))) {
      boolean isVacated = !part.equals(moved) && part.intersect(rows).equals(part);
      if (!part.isEmpty() && !isVacated) {
        boolean continues = !periods.isEmpty() && periods.getLast().toMicros() == part.fromMicros();
        periods.add(continues ? periods.removeLast().span(part) : part);
      }
    }
    return periods;
  }

  private static Edit withMovedDrift(Shift shift, Edit rule) {
    return rule.change() instanceof Change.Adjust adjust && adjust.drift() instanceof Drift drift
        ? rule.with(adjust.drifting(new Drift(drift.end(), shift.moved(drift.span()))))
        : rule;
  }
}
