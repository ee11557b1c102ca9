package org.mesohub.query.series;

import java.io.IOException;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.query.tile.Tile;
import org.mesohub.query.tile.TileIndex;
import org.mesohub.query.tile.TileReader;

/** One tile in all the files that a scan reads. Immutable. */
final class OpenTile {
  final List<Column> columns;
  final TileIndex keyIndex;
  final Tile keys;

  /** By position in {@link #columns}. */
  final TileIndex[] indexes;

  final Tile[] cells;

  /**
   * @param files of the columns
   */
  OpenTile(TileReader reader, String keyFile, List<Column> columns, List<String> files, int number)
      throws IOException {
    this.columns = columns;
    keyIndex = reader.index(keyFile);
    keys = reader.tile(keyIndex, number);
    indexes = new TileIndex[files.size()];
    cells = new Tile[files.size()];
    for (int i = 0; i < cells.length; i++) {
      indexes[i] = reader.index(files.get(i));
      cells[i] = reader.tile(indexes[i], number);
    }
  }
}
