package org.mesohub.node.model.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The records of a station. Those of a joined one build on the records of its two sides. */
final class Records {
  private final List<Consumer<List<Description>>> changes = new ArrayList<>();
  private @Nullable Records joined;
  private boolean isSource;

  static void join(Records source, Records target, Join join) {
    var both = new Records();
    both.add(slots -> Collections.copy(slots, join.records(source.bySlot(), target.bySlot())));
    source.isSource = true;
    source.joined = both;
    target.joined = both;
  }

  void add(Consumer<List<Description>> change) {
    changes.add(change);
  }

  List<Description> bySlot() {
    var slots = new ArrayList<>(Collections.nCopies(Span.ALWAYS.to(), Description.NONE));
    changes.forEach(change -> change.accept(slots));
    return slots;
  }

  /** Those of the whole station. */
  Records whole() {
    return joined == null ? this : joined.whole();
  }

  /** What a list describes: of a join's source only that side, unless it has the current id. */
  Records listed(Records ofCurrentId) {
    return joined == null || (isSource && !ofCurrentId.isWithin(this))
        ? this
        : joined.listed(ofCurrentId);
  }

  private boolean isWithin(Records other) {
    return this == other || (joined != null && joined.isWithin(other));
  }
}
