package org.mesohub.storage.scan.tile;

import java.util.List;
import org.mesohub.observation.Bisection;
import org.mesohub.storage.scan.AnswerSources.Source;

/**
 * The {@link Footer} of a tile file.
 *
 * @param layout a hash of the tiles and blocks, equal in all files of a period
 * @param tiles ascending by station id
 * @param sources dictionary of the blocks' sources
 * @param texts dictionary of a text column
 */
public record TileIndex(
    String file, long layout, List<Entry> tiles, List<Source> sources, List<String> texts) {
  /** Stands for the file of a column that its period lacks. */
  public static final TileIndex ABSENT = new TileIndex("", 0, List.of(), List.of(), List.of());

  /**
   * Locates a tile. In a key file it has the station ids from the first to the last, in all
   * networks; other files leave the ids empty.
   *
   * @param min the least {@link Tile#min} of a column; NaN if it has no number
   * @param max the greatest {@link Tile#max}
   */
  public record Entry(
      String firstId,
      String lastId,
      long position,
      int length,
      int checksum,
      float min,
      float max) {}

  void write(SequenceWriter out) {
    out.number(layout);
    LazyList.write(tiles, TileIndex::writeEntry, out);
    LazyList.write(sources, TileIndex::writeSource, out);
    LazyList.write(texts, SequenceWriter::text, out);
  }

  private static void writeEntry(SequenceWriter out, Entry tile) {
    out.text(tile.firstId);
    out.text(tile.lastId);
    out.number(tile.position);
    out.number(tile.length);
    out.number(tile.checksum);
    out.number(Float.floatToIntBits(tile.min));
    out.number(Float.floatToIntBits(tile.max));
  }

  private static Entry readEntry(SequenceReader in) {
    return new Entry(
        in.text(),
        in.text(),
        in.number(),
        in.integer(),
        in.integer(),
        Float.intBitsToFloat(in.integer()),
        Float.intBitsToFloat(in.integer()));
  }

  private static void writeSource(SequenceWriter out, Source source) {
    out.text(source.cluster());
    out.text(source.source());
    out.text(source.licence());
  }

  static TileIndex read(String file, SequenceReader in) {
    return new TileIndex(
        file,
        in.number(),
        new LazyList<>(in, TileIndex::readEntry),
        new LazyList<>(in, at -> new Source(at.text(), at.text(), at.text())),
        new LazyList<>(in, SequenceReader::text));
  }

  /** The tile whose range has a station id; -1 if there is none. */
  public int tileOf(String id) {
    int tile = Bisection.first(0, tiles.size(), i -> id.compareTo(tiles.get(i).lastId) <= 0);
    return tile < tiles.size() && id.compareTo(tiles.get(tile).firstId) >= 0 ? tile : -1;
  }
}
