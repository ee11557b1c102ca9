package org.mesohub.http.wire.pattern;

import java.util.function.ToLongFunction;
import org.mesohub.http.wire.pattern.Term.Alternative;
import org.mesohub.http.wire.pattern.Term.Group;
import org.mesohub.http.wire.pattern.Term.Repeat;

/**
 * A parsed regular expression.
 *
 * @param source the expression, with escapes in place of {@code \Q...\E}
 */
record Syntax(String source, Group root) {
  /** Sizes stop growing here, so that a product with any count fits a long. */
  private static final long SIZE_CAP = Integer.MAX_VALUE;

  /** The number of terms once counted repeats are expanded, computed without expanding them. */
  long expandedSize() {
    return size(
        root, repeat -> repeat.max() == Repeat.UNBOUNDED ? repeat.min() + 1L : repeat.max());
  }

  /** The same if only the minimum of each repeat is expanded. */
  long requiredSize() {
    return size(root, Repeat::min);
  }

  private static long size(Term term, ToLongFunction<Repeat> copies) {
    long size = 1;
    if (term instanceof Repeat repeat) {
      size = (1 + size(repeat.operand(), copies)) * Math.max(1, copies.applyAsLong(repeat));
    } else if (term instanceof Group group) {
      size = group.alternatives().size();
      for (Alternative alternative : group.alternatives()) {
        for (Term part : alternative.terms()) {
          size += size(part, copies);
        }
      }
    }
    return Math.min(size, SIZE_CAP);
  }
}
