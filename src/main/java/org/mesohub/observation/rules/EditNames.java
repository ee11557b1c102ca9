package org.mesohub.observation.rules;

import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;

/** Names edits in notices: for commands by their ids, and for people by variable and period. */
public final class EditNames {
  private EditNames() {}

  /** {@code shift 7fn765237wg} */
  public static Argument byId(Edit edit) {
    return as(noun(edit) + " " + edit.id(), edit);
  }

  /** {@code flag t5spqtzrcp2 of farm/ROOF (bad)} */
  public static Argument withEffect(Edit edit, Object station) {
    String effect = ((Change.Rule) edit.change()).effect(edit.period());
    return as("%s %s of %s (%s)".formatted(noun(edit), edit.id(), station, effect), edit);
  }

  /**
   * @param text what commands call it
   */
  public static Argument as(String text, Edit edit) {
    Notice period = period(edit);
    Notice name =
        edit.change() instanceof Change.Rule rule
            ? ChangeCode.RULE_NAMED.of(
                noun(edit), variable(Target.of(rule)), edit.station(), period)
            : ChangeCode.EDIT_NAMED.of(noun(edit), edit.station(), period);
    String cluster = edit.stamp().cluster();
    return new Argument.Reworded(
        text, cluster.isEmpty() ? name : ChangeCode.EDIT_OF_PARTNER.of(name, cluster));
  }

  /** What a rule covers. People need not read that it has no level, interval or second sensor. */
  public static Argument variable(Target target) {
    if (target.variable().equals(Target.ALL)) {
      return new Argument.Reworded(target.toString(), Notice.note("all variables"));
    }
    String level = target.level();
    var plain =
        new Target(
            target.variable(),
            level == null || level.isEmpty() ? null : level,
            target.sensor(),
            target.intervalSeconds() == 0 ? Target.ANY : target.intervalSeconds());
    var shown = new Argument.Variable(plain.toString());
    return plain.toString().equals(target.toString())
        ? shown
        : new Argument.Reworded(target.toString(), ReadCode.TEXT.of(shown));
  }

  private static String noun(Edit edit) {
    return switch (edit.change()) {
      case Change.Rule rule -> rule.noun();
      case Change.Describe _ -> "record";
      case Change.Withdraw _ -> "withdrawal";
      default -> Shift.of(edit).isPresent() ? "shift" : edit.change().kind();
    };
  }

  private static Notice period(Edit edit) {
    TimeRange period = edit.period();
    boolean hasStart = period.fromMicros() > TimeRange.TIME_MIN_MICROS;
    var from = new Argument.Time(period.fromMicros());
    if (edit.change() instanceof Change.Estimate) {
      return ChangeCode.AT_TIME.of(from);
    }
    if (period.toMicros() >= TimeRange.TIME_END_MICROS) {
      return hasStart ? ChangeCode.FROM_TIME.of(from) : ChangeCode.AT_ALL_TIMES.of();
    }
    var to = new Argument.Time(period.toMicros());
    return hasStart ? ChangeCode.BETWEEN_TIMES.of(from, to) : ChangeCode.UNTIL_TIME.of(to);
  }
}
