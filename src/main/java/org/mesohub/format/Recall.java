package org.mesohub.format;

import java.util.List;
import org.mesohub.Internal;

/**
 * What earlier puts contribute to a table, once {@link Answers#lines} was called for it. Their
 * answers were given for other files, so evidence in this one can reopen them.
 */
@Internal(shared = true)
public interface Recall {
  Recall NONE = new Recall() {};

  /** Whether a decisive contradiction concerns a remembered line, and was never answered. */
  default boolean reopens(Question contradiction) {
    return false;
  }

  default boolean hasTimeFormat() {
    return false;
  }

  /** The distinct answers for this heading in the network's other tables, as mapping lines. */
  default List<String> related(String heading, String reference) {
    return List.of();
  }
}
