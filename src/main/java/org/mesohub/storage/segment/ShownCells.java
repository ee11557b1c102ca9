package org.mesohub.storage.segment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.segment.vector.KeyGroups;

/** Stored versions, and for each key and column the version whose cell a reader sees. */
public final class ShownCells {
  /** In place of a version or a column. */
  public static final int NONE = -1;

  private final VersionBatch versions;
  private final KeyGroups groups;
  private final int[][] winners;
  private final Map<Column, Integer> positions = new HashMap<>();

  /**
   * @param versions existing versions with resolved origins, every key complete
   */
  public ShownCells(VersionBatch versions, VersionRank rank) {
    this.versions = versions;
    this.groups = KeyGroups.of(versions.rows());
    this.winners = new Fold(Long.MAX_VALUE, List.of(), rank).winners(versions);
    for (int column = 0; column < columns().size(); column++) {
      positions.put(columns().get(column).column(), column);
    }
  }

  public int keys() {
    return groups.count();
  }

  public RowKey key(int key) {
    return RowKey.of(versions.rows(), groups.start(key));
  }

  public List<ColumnVector> columns() {
    return versions.rows().columns();
  }

  /** The position of a column, or {@link #NONE}. */
  public int position(Column column) {
    return positions.getOrDefault(column, NONE);
  }

  /** The version whose value or missing mark is shown, or {@link #NONE}. */
  public int version(int column, int key) {
    return column == NONE ? NONE : winners[column][key];
  }

  /** The version whose value is shown; {@link #NONE} if the cell is missing or absent. */
  public int versionWithValue(int column, int key) {
    int version = version(column, key);
    return version != NONE && columns().get(column).isPresent(version) ? version : NONE;
  }

  public Origin origin(int version) {
    return versions.originAt(version);
  }

  /** Whether a version was put at this cluster under a source name. */
  public boolean isFrom(int version, String source) {
    return origin(version).cluster().isEmpty() && origin(version).source().equals(source);
  }
}
