package org.mesohub.storage.scan.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerSources.Source;

/** Arranges encoded blocks in the tiles of a period, and writes its files. Immutable. */
public final class TileLayout {
  /**
   * A block of one of the parts from which files are assembled.
   *
   * @param keys that part of the key file
   */
  public record Block(int part, Tile keys, int number) {
    private StationKey station() {
      return keys.station(number);
    }

    private String id() {
      return station().station();
    }

    private long firstMicros() {
      return keys.firstMicros(number);
    }
  }

  private static final Comparator<Block> ORDER =
      Comparator.comparing(Block::id)
          .thenComparing(block -> block.station().network())
          .thenComparingLong(Block::firstMicros);

  private final List<List<Block>> tiles = new ArrayList<>();
  private final long hash;

  /**
   * @param tileRows rows after which a tile ends with the current station id
   */
  public TileLayout(List<Block> blocks, int tileRows) {
    List<Block> sorted = blocks.stream().sorted(ORDER).toList();
    long all = 0;
    for (int from = 0, to = 1, rows = 0; to <= sorted.size(); to++) {
      Block last = sorted.get(to - 1);
      rows += last.keys.rows(last.number);
      all = 31 * (31 * (31 * all + last.id().hashCode()) + last.firstMicros()) + rows;
      if (to == sorted.size() || (rows >= tileRows && !sorted.get(to).id().equals(last.id()))) {
        tiles.add(sorted.subList(from, to));
        from = to;
        rows = 0;
      }
    }
    hash = all;
  }

  /** Writes a whole file, with the dictionaries that its cells refer to. */
  public void write(
      String file,
      boolean isKeys,
      List<Tile> parts,
      List<Source> sources,
      List<String> texts,
      OutputStream out)
      throws IOException {
    var entries = new ArrayList<TileIndex.Entry>();
    long position = 0;
    for (List<Block> blocks : tiles) {
      byte[] bytes = assemble(blocks, parts);
      out.write(bytes);
      float min = Float.NaN;
      float max = Float.NaN;
      for (Block block : isKeys ? List.<Block>of() : blocks) {
        Tile part = parts.get(block.part);
        min = Float.isNaN(min) || part.min(block.number) < min ? part.min(block.number) : min;
        max = Float.isNaN(max) || part.max(block.number) > max ? part.max(block.number) : max;
      }
      entries.add(
          new TileIndex.Entry(
              isKeys ? blocks.get(0).id() : "",
              isKeys ? blocks.getLast().id() : "",
              position,
              bytes.length,
              Footer.checksum(bytes, 0, bytes.length),
              min,
              max));
      position += bytes.length;
    }
    Footer.write(file, new TileIndex(file, hash, entries, sources, texts)::write, out);
  }

  private static byte[] assemble(List<Block> blocks, List<Tile> parts) {
    var tile = new Tile.Encoder();
    for (Block block : blocks) {
      tile.copy(parts.get(block.part), block.number);
    }
    return tile.toBytes();
  }
}
