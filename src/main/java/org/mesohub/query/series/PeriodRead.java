package org.mesohub.query.series;

import java.io.IOException;
import java.util.List;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.tile.Tile;
import org.mesohub.query.tile.TileIndex;
import org.mesohub.query.tile.TileReader;

/**
 * What a query reads of one period.
 *
 * @param scan with the range narrowed to the period
 * @param index of the key file
 * @param files of the scan's columns
 * @param tiles those that may have selected stations, ascending
 */
record PeriodRead(
    TileReader reader,
    ScanContext scan,
    String keyFile,
    TileIndex index,
    List<String> files,
    List<Integer> tiles) {
  TimeRange range() {
    return scan.scope().range();
  }

  OpenTile open(int tile) throws IOException {
    return new OpenTile(reader, keyFile, scan.columns(), files, tile);
  }

  /** Whether a block of a key tile may have selected rows within a range. */
  boolean selects(Tile keys, int block, TimeRange within) {
    return within.overlapsClosed(keys.firstMicros(block), keys.lastMicros(block))
        && scan.scope().has(keys.station(block));
  }

  /** One read for the station ids of each tile. */
  List<PeriodRead> byTile() {
    return tiles.stream().map(this::only).toList();
  }

  private PeriodRead only(int tile) {
    TileIndex.Entry entry = index.tiles().get(tile);
    ScanContext narrowed = scan.withScope(scan.scope().withIds(entry.firstId(), entry.lastId()));
    return new PeriodRead(reader, narrowed, keyFile, index, files, List.of(tile));
  }
}
