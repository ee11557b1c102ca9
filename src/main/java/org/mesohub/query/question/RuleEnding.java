package org.mesohub.query.question;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Endings;

/** Ends one flag or adjustment, and leaves its effect on earlier values as it is. */
public record RuleEnding(String id, long timeMicros) {
  /**
   * The edits to commit. They are resolved already: an {@link EditPlan} would adjust the copies of
   * a column a second time.
   *
   * @param listed the station's rules and renames in force, in their order
   */
  public List<Edit> plan(List<Edit> listed) {
    var endings =
        new Endings(
            edit -> edit.change() instanceof Change.Rule && edit.id().equals(id),
            timeMicros,
            "",
            false);
    Edit rule =
        listed.stream()
            .filter(endings::ends)
            .findFirst()
            .orElseThrow(() ->
                invalid("the flag or adjustment is not in force after that time; list them again"));
    if (timeMicros <= rule.period().fromMicros()) {
      throw ApiException.invalidField("time_us", ChangeCode.END_BEFORE_START.of());
    }
    List<Edit> own =
        listed.stream()
            .filter(edit -> edit.station().network().equals(rule.station().network()))
            .toList();
    var affected = new ArrayList<Edit>();
    for (Edit edit : own) {
      if (edit.equals(rule)
          || edit.change() instanceof Change.Rename
          || (edit.change() instanceof Change.Flag && rule.change() instanceof Change.Flag)
          || affected.stream().anyMatch(earlier -> Overlaps.exist(earlier, edit))) {
        requireNoRepeat(edit, own);
        affected.add(edit);
      }
    }
    try {
      return endings.plan(affected);
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /** Equal adjustments that count once could add up after one is replaced. */
  private static void requireNoRepeat(Edit edit, List<Edit> all) {
    if (edit.change() instanceof Change.Adjust
        && all.stream().anyMatch(other -> !other.equals(edit) && Overlaps.countOnce(edit, other))) {
      throw invalid(ChangeCode.RULE_ENTERED_TWICE.of(Overlaps.name(edit)));
    }
  }
}
