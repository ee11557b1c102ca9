package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.tile.Tile;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.TileReader;

/** One tile in all the files that a scan reads. Immutable. */
final class OpenTile {
  final List<Column> columns;
  final TileIndex keyIndex;
  final Tile keys;

  /** By position in {@link #columns}. */
  final TileIndex[] indexes;

  final Tile[] cells;

  /**
   * @param indexes of the columns
   */
  OpenTile(
      TileReader reader,
      TileIndex keyIndex,
      List<Column> columns,
      List<TileIndex> indexes,
      int number)
      throws IOException {
    this.columns = columns;
    this.keyIndex = keyIndex;
    this.indexes = indexes.toArray(new TileIndex[0]);
    keys = reader.tile(keyIndex, number);
    cells = new Tile[indexes.size()];
    for (int i = 0; i < cells.length; i++) {
      cells[i] = reader.tile(this.indexes[i], number);
    }
  }
}
