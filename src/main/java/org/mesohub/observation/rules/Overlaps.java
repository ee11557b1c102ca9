package org.mesohub.observation.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

/** Describes how two adjustments of one station combine, for warnings. */
public final class Overlaps {
  private static final int WARNINGS_MAX = 10;

  private Overlaps() {}

  /** Whether both edits are adjustments that may cover one value. */
  public static boolean exist(Edit one, Edit other) {
    return one.change() instanceof Change.Adjust a
        && other.change() instanceof Change.Adjust b
        && one.overlaps(other.period())
        && Target.of(a).overlaps(Target.of(b));
  }

  /** Whether they overlap, and are {@link Repeats}. */
  public static boolean countOnce(Edit one, Edit other) {
    if (!exist(one, other) || !Repeats.Entry.of(one).repeats(Repeats.Entry.of(other))) {
      return false;
    }
    var a = (Change.Adjust) one.change();
    var b = (Change.Adjust) other.change();
    Column column = Column.decimal("", 0, a.unit());
    try {
      return new TimedAdjustment(a, column)
          .effect()
          .equals(new TimedAdjustment(b, column).effect());
    } catch (IllegalArgumentException | ArithmeticException otherQuantity) {
      return false;
    }
  }

  /** For the author of a new adjustment that overlaps a known one. */
  public static Notice warning(Edit added, Edit known) {
    return (countOnce(added, known)
            ? ChangeCode.ADJUSTMENT_IS_EQUAL
            : ChangeCode.ADJUSTMENT_OVERLAPS)
        .of(name(known));
  }

  /**
   * Names the first adjustments that add to an earlier one, which nobody may have been warned of if
   * they were made in different stores.
   *
   * @param edits in force, under the current ids of their stations
   * @param wanted the edits of which a pair must have one
   */
  public static List<String> warnings(List<Edit> edits, Predicate<Edit> wanted) {
    var warnings = new ArrayList<String>();
    var open = new HashMap<StationKey, List<Edit>>();
    var byStart = new ArrayList<>(edits);
    byStart.removeIf(edit -> !(edit.change() instanceof Change.Adjust));
    byStart.sort(Comparator.comparingLong(edit -> edit.period().fromMicros()));
    for (int i = 0; i < byStart.size() && warnings.size() < WARNINGS_MAX; i++) {
      Edit edit = byStart.get(i);
      List<Edit> earlier = open.computeIfAbsent(edit.station(), absent -> new ArrayList<>());
      earlier.removeIf(other -> !other.overlaps(edit.period()));
      earlier.stream()
          .filter(other ->
              (wanted.test(edit) || wanted.test(other))
                  && exist(edit, other)
                  && !countOnce(edit, other))
          .findFirst()
          .ifPresent(other ->
              warnings.add(
                  "%s overlaps %s, and both apply where they cover the same values; withdraw one if they are the same correction"
                      .formatted(name(edit).text(), other.id())));
      earlier.add(edit);
    }
    return warnings;
  }

  /** For the sender of values under an adjustment or a join, which may be a download. */
  public static Notice putWarning(Edit edit) {
    return edit.change() instanceof Change.Rename join
        ? Notice.warning(
            "%s was joined with %s, and a download has the counters of both under one id; if this put is one, totals may now count the step between them as precipitation: revert it, and put each gauge's rows under its own id"
                .formatted(edit.station(), join.id()))
        : PutCode.ADJUSTMENT_APPLIES.of(name(edit));
  }

  /** A remark for an adjustment that repeats an earlier one of a list; otherwise empty. */
  public static String repetition(Edit edit, List<Edit> listed) {
    return edit.change() instanceof Change.Adjust
            && listed.stream()
                .takeWhile(other -> !other.equals(edit))
                .anyMatch(other -> other.station().equals(edit.station()) && countOnce(edit, other))
        ? " (repeats an adjustment above; where they overlap, it applies once)"
        : "";
  }

  public static Argument name(Edit adjustment) {
    String cluster = adjustment.stamp().cluster();
    return EditNames.as(
        "adjustment %s of %s%s"
            .formatted(
                adjustment.id(),
                adjustment.station(),
                cluster.isEmpty() ? "" : " from cluster " + cluster),
        adjustment);
  }
}
