package org.mesohub.format.table.mapping;

import java.util.Map;
import org.mesohub.observation.Verdict;

/**
 * The lines {@code failed} and {@code passed} of a mapping.
 *
 * @param all the verdicts of codes in every column of flags
 * @param byColumn those of one column, in place of {@code all}
 */
public record FlagCodes(Map<String, Verdict> all, Map<String, Map<String, Verdict>> byColumn) {
  public boolean isEmpty() {
    return all.isEmpty() && byColumn.isEmpty();
  }
}
