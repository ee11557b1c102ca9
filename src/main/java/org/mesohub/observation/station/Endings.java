package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.observation.TimeRange;

/**
 * Replaces edits that last beyond a time with ones that end then.
 *
 * @param reason of the withdrawals
 * @param isPublic whether that reason is public. The new edits keep the marks of the old.
 */
public record Endings(Predicate<Edit> chosen, long timeMicros, String reason, boolean isPublic) {
  public boolean ends(Edit edit) {
    return chosen.test(edit) && edit.period().toMicros() > timeMicros;
  }

  /**
   * The edits to commit. Throws {@link IllegalArgumentException} if one predates a join.
   *
   * @param listed a station's edits and renames in their order. The others that follow an ended one
   *     are repeated, so that they still apply after it.
   */
  public List<Edit> plan(List<Edit> listed) {
    List<Edit> joins =
        listed.stream()
            .filter(edit -> edit.change() instanceof Change.Rename to && to.join() != null)
            .toList();
    var edits = new ArrayList<Edit>();
    for (Edit old : listed) {
      TimeRange period = old.period();
      if (old.change() instanceof Change.Rename) {
        continue;
      }
      if (ends(old)) {
        edits.add(Edit.withdrawal("", old.id(), reason).marked(isPublic));
        period = period.intersect(new TimeRange(TimeRange.TIME_MIN_MICROS, timeMicros));
      } else if (!edits.isEmpty() && old.change() instanceof Change.Adjust) {
        edits.add(Edit.withdrawal("", old.id(), "entered again to keep the order of adjustments"));
      }
      if (!edits.isEmpty() && !period.isEmpty()) {
        if (joins.stream().anyMatch(join -> Edit.ORDER.compare(old, join) < 0)) {
          throw new IllegalArgumentException(
              "%s %s is older than a join of its station, and could then cover both ids; withdraw it and %s the faulty period"
                  .formatted(
                      old.change() instanceof Change.Rule rule ? rule.noun() : "flag",
                      old.id(),
                      old.change().kind()));
        }
        edits.add(old.repeated(period));
      }
    }
    return edits;
  }
}
