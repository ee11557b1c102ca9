package org.mesohub.query;

import java.util.Collection;
import java.util.List;
import org.mesohub.observation.Column;

/**
 * What is to be read for a query, known before any chunk is read.
 *
 * @param units ascending by key
 * @param columns columns of all slices: MesoWest's in their order, then the others ascending
 */
record Plan(List<Unit> units, List<Column> columns) {
  /** Columns without which versions of some others cannot be folded. */
  List<Column> superseding(Collection<Column> some) {
    return columns.stream().filter(column -> some.stream().anyMatch(column::supersedes)).toList();
  }

  /** What some columns are compared with: those of them that exist, and what supersedes them. */
  List<Column> counterparts(Collection<Column> some) {
    return counterparts(columns, some);
  }

  /** The same among any columns. */
  static List<Column> counterparts(List<Column> columns, Collection<Column> some) {
    return columns.stream()
        .filter(column -> some.contains(column) || some.stream().anyMatch(column::supersedes))
        .toList();
  }
}
