package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.tile.Tile;
import org.mesohub.storage.scan.tile.TileIndex;
import org.mesohub.storage.scan.tile.TileReader;

/**
 * What a query reads of consecutive days of one period.
 *
 * @param scan with the range narrowed to those days
 * @param keys those of the scan that it covers, by which chunks can replace it
 * @param index of the key file
 * @param indexes of the scan's columns
 * @param tiles those that may have selected stations, ascending
 */
record PeriodRead(
    TileReader reader,
    ScanContext scan,
    KeyScope keys,
    TileIndex index,
    List<TileIndex> indexes,
    List<Integer> tiles) {
  TimeRange range() {
    return scan.scope().range();
  }

  OpenTile open(int tile) throws IOException {
    return new OpenTile(reader, index, scan.columns(), indexes, tile);
  }

  /** A tile with only some of the scan's columns. */
  OpenTile open(int tile, List<Column> some) throws IOException {
    List<TileIndex> own = some.stream().map(this::index).toList();
    return new OpenTile(reader, index, some, own, tile);
  }

  /** The size of some tiles in all the files of the scan. */
  long bytes(List<Integer> some) {
    return Stream.concat(Stream.of(index), indexes.stream())
        .filter(file -> !file.tiles().isEmpty())
        .mapToLong(file -> some.stream().mapToLong(tile -> file.tiles().get(tile).length()).sum())
        .sum();
  }

  /** Of one of the scan's columns. */
  TileIndex index(Column column) {
    return indexes.get(scan.columns().indexOf(column));
  }

  /** Whether a block of a key tile may have selected rows within a range. */
  boolean selects(Tile tile, int block, TimeRange within) {
    return within.overlapsClosed(tile.firstMicros(block), tile.lastMicros(block))
        && scan.scope().has(tile.station(block));
  }

  /** One read for the station ids of each tile. */
  List<PeriodRead> byTile() {
    return tiles.stream().map(this::only).toList();
  }

  private PeriodRead only(int tile) {
    TileIndex.Entry entry = index.tiles().get(tile);
    KeyScope own = keys.withIds(entry.firstId(), entry.lastId());
    return new PeriodRead(reader, scan, own, index, indexes, List.of(tile));
  }

  /** The same with a predicate, and without the tiles whose bounds fail it. */
  PeriodRead matching(RowPredicate predicate) {
    List<Integer> left =
        tiles.stream()
            .filter(tile -> predicate.valuesMayMatch(new TileBounds(this, tile)))
            .toList();
    return new PeriodRead(reader, scan.withPredicate(predicate), keys, index, indexes, left);
  }

  /** The scan of chunks that replaces this read within a range. */
  ScanContext fallback(TimeRange within) {
    return scan.withScope(keys.within(within));
  }
}
