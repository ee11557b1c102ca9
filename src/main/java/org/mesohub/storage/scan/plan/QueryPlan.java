package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.QuantityIndex;
import org.mesohub.storage.scan.result.ColumnList;

/**
 * The plan of a query: the merge groups and columns to read, known before any chunk is read.
 *
 * @param units ascending by key
 * @param columns columns of all slices: MesoWest's in their order, then the others ascending
 */
public record QueryPlan(List<MergeGroup> units, List<Column> columns) {

  /** What some columns are compared with: those of them that exist, and what supersedes them. */
  public List<Column> counterparts(Collection<Column> some) {
    return counterparts(columns, some);
  }

  /** The same among any columns. */
  public static List<Column> counterparts(List<Column> columns, Collection<Column> some) {
    var index = new QuantityIndex(columns);
    var found = new BitSet(columns.size());
    for (Column column : some) {
      for (int position : index.counterparts(column)) {
        found.set(position);
      }
    }
    return ColumnList.of(found.stream().mapToObj(columns::get).toList());
  }

  /** The slices of all merge groups, in a new list. */
  public List<ChunkSlice> slices() {
    var slices = new ArrayList<ChunkSlice>(units.size());
    units.forEach(unit -> slices.addAll(unit.slices()));
    return slices;
  }
}
