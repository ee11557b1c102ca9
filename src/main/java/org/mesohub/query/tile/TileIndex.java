package org.mesohub.query.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.mesohub.query.AnswerSources.Source;

/**
 * The footer of a tile file. It is followed by its length and its CRC-32C, four bytes each.
 *
 * @param file the file's own name, so that a renamed file is rejected
 * @param tiles ascending by station id
 * @param sources dictionary of the blocks' sources
 * @param texts dictionary of a text column
 */
public record TileIndex(String file, List<Entry> tiles, List<Source> sources, List<String> texts) {
  static final int TRAILER_BYTES = 2 * Integer.BYTES;

  /** Locates a tile, which has the station ids from its first to its last, in all networks. */
  public record Entry(String firstId, String lastId, long position, int length, int checksum) {}

  static int checksum(byte[] bytes) {
    var crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  void write(OutputStream to) throws IOException {
    var out = new SequenceWriter();
    out.text(file);
    out.number(tiles.size());
    for (Entry tile : tiles) {
      out.text(tile.firstId);
      out.text(tile.lastId);
      out.number(tile.position);
      out.number(tile.length);
      out.number(tile.checksum);
    }
    out.number(sources.size());
    for (Source source : sources) {
      out.text(source.cluster());
      out.text(source.source());
      out.text(source.licence());
    }
    out.number(texts.size());
    texts.forEach(out::text);
    byte[] bytes = out.toBytes();
    to.write(bytes);
    to.write(
        ByteBuffer.allocate(TRAILER_BYTES).putInt(bytes.length).putInt(checksum(bytes)).array());
  }

  static TileIndex read(byte[] bytes) {
    var in = new SequenceReader(bytes, 0);
    return new TileIndex(
        in.text(),
        list(in, () -> new Entry(in.text(), in.text(), in.number(), in.integer(), in.integer())),
        list(in, () -> new Source(in.text().intern(), in.text(), in.text().intern())),
        list(in, in::text));
  }

  private static <T> List<T> list(SequenceReader in, Supplier<T> element) {
    var list = new ArrayList<T>();
    for (int left = in.integer(); left > 0; left--) {
      list.add(element.get());
    }
    return list;
  }

  /** The tile whose range has a station id; -1 if there is none. */
  public int tileOf(String id) {
    int low = 0;
    int high = tiles.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (id.compareTo(tiles.get(middle).firstId) < 0) {
        high = middle - 1;
      } else if (id.compareTo(tiles.get(middle).lastId) > 0) {
        low = middle + 1;
      } else {
        return middle;
      }
    }
    return -1;
  }
}
