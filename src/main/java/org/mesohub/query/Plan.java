package org.mesohub.query;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.QuantityIndex;

/**
 * What is to be read for a query, known before any chunk is read.
 *
 * @param units ascending by key
 * @param columns columns of all slices: MesoWest's in their order, then the others ascending
 */
record Plan(List<Unit> units, List<Column> columns) {

  /** What some columns are compared with: those of them that exist, and what supersedes them. */
  List<Column> counterparts(Collection<Column> some) {
    return counterparts(columns, some);
  }

  /** The same among any columns. */
  static List<Column> counterparts(List<Column> columns, Collection<Column> some) {
    var index = new QuantityIndex(columns);
    var found = new BitSet(columns.size());
    for (Column column : some) {
      for (int position : index.counterparts(column)) {
        found.set(position);
      }
    }
    return ColumnList.of(found.stream().mapToObj(columns::get).toList());
  }
}
