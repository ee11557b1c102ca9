package org.mesohub.query;

import org.mesohub.Internal;

/** What flags and adjustments do to a result. */
@Internal(shared = true)
public enum RuleMode {
  /** Values are adjusted, and flags count as the query's {@link Quality} says. */
  APPLY,
  /** As {@link #APPLY}, and values flagged as bad are missing whatever the quality: for totals. */
  WITHOUT_BAD,
  /** Nothing. */
  RAW
}
