package org.mesohub.storage.scan.result;

import java.util.AbstractList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;

/**
 * An immutable list of distinct columns that finds a column in constant time, however long it is.
 */
public final class ColumnList extends AbstractList<Column> implements RandomAccess {
  private final List<Column> columns;

  /** Built at first use; threads that race build equal maps. */
  private volatile @Nullable Map<Column, Integer> positions;

  private ColumnList(List<Column> columns) {
    this.columns = columns;
  }

  /** The columns in the order given; a narrow list needs no index. */
  public static List<Column> of(Collection<Column> columns) {
    if (columns instanceof ColumnList indexed) {
      return indexed;
    }
    List<Column> copy = List.copyOf(columns);
    return copy.size() <= CellLimits.NARROW_COLUMNS_MAX ? copy : new ColumnList(copy);
  }

  @Override
  public Column get(int index) {
    return columns.get(index);
  }

  @Override
  public int size() {
    return columns.size();
  }

  @Override
  public boolean contains(Object column) {
    return indexOf(column) >= 0;
  }

  @Override
  public int indexOf(Object column) {
    Map<Column, Integer> known = positions;
    if (known == null) {
      known = new HashMap<>();
      for (int i = 0; i < columns.size(); i++) {
        known.putIfAbsent(columns.get(i), i);
      }
      positions = known;
    }
    return known.getOrDefault(column, -1);
  }
}
