package org.mesohub.quality;

import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;

/** Describes how two adjustments of one station combine, for warnings. */
@Internal(shared = true)
public final class Overlaps {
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
      return new Adjustment(a, column).effect().equals(new Adjustment(b, column).effect());
    } catch (IllegalArgumentException | ArithmeticException otherQuantity) {
      return false;
    }
  }

  /** For the author of a new adjustment that overlaps a known one. */
  public static String warning(Edit added, Edit known) {
    return name(known)
        + (countOnce(added, known)
            ? " has the same effect as this one; where they overlap, it applies once"
            : " overlaps this one, and both apply; withdraw it if this one replaces it");
  }

  public static String name(Edit adjustment) {
    String cluster = adjustment.stamp().cluster();
    return "adjustment %s of %s%s"
        .formatted(
            adjustment.id(),
            adjustment.station(),
            cluster.isEmpty() ? "" : " from cluster " + cluster);
  }
}
