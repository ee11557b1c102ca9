package org.mesohub.node.model.oracle;

import java.util.ArrayList;
import java.util.List;

/** The spans of the rows of two stations when a rename made them one. */
public record Join(Span source, Span target) {
  /** Whether a row under the target's id is a correction of the source's. */
  boolean correctsSource(int slot) {
    return source.contains(slot)
        && !target.contains(slot)
        && !target.isEmpty()
        && (!targetSucceeds() || slot < target.from());
  }

  /** The records of the joined station, by slot. */
  List<Description> records(List<Description> ofSource, List<Description> ofTarget) {
    List<Description> predecessor = targetSucceeds() ? ofSource : ofTarget;
    List<Description> successor = targetSucceeds() ? ofTarget : ofSource;
    boolean eitherMayReport =
        !targetSucceeds() || (endTogether() && source.slots().anyMatch(target::contains));
    var joined = new ArrayList<Description>();
    for (int slot = 0; slot <= Span.NOW; slot++) {
      Description earlier = predecessor.get(slot);
      Description later = successor.get(slot);
      boolean resumes =
          eitherMayReport
              && successor.get(Span.NOW).retired()
              && !predecessor.get(Span.NOW).retired()
              && slot >= (targetSucceeds() ? target : source).to();
      joined.add(
          resumes || predecessorApplies(slot) ? earlier.orElse(later) : later.orElse(earlier));
    }
    return joined;
  }

  private boolean targetSucceeds() {
    return source.isEmpty()
        || target.isEmpty()
        || (endTogether() ? target.from() >= source.from() : target.to() > source.to());
  }

  private boolean endTogether() {
    return Math.abs(source.to() - target.to()) < Span.SLOTS_PER_DAY;
  }

  private boolean predecessorApplies(int slot) {
    if (source.isEmpty() || target.isEmpty()) {
      return slot < source.to();
    }
    Span predecessor = targetSucceeds() ? source : target;
    Span successor = targetSucceeds() ? target : source;
    return successor.from() < predecessor.from()
        ? predecessor.contains(slot)
        : slot < successor.from();
  }
}
