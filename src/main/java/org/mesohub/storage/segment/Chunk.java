package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.chunk.ChunkBlock;
import org.mesohub.storage.segment.chunk.ChunkFormat;
import org.mesohub.storage.segment.chunk.ChunkHeader;
import org.mesohub.storage.segment.chunk.LazyStationDictionary;
import org.mesohub.storage.segment.chunk.PackedOrigins;
import org.mesohub.storage.segment.chunk.PatternStates;
import org.mesohub.storage.segment.chunk.StationDictionaryCodec;
import org.mesohub.storage.segment.codec.ByteReader;

/**
 * An opened chunk: the header is decoded, blocks and columns are decoded when asked for. Immutable
 * and thread-safe.
 */
public final class Chunk {
  /** Heap that the decoding tables of a column take, measured on hours of MesoWest. */
  private static final int TABLE_BYTES_MAX = 64 << 10;

  /** Heap that a station of the dictionary takes, its key aside, which chunks share. */
  private static final int STATION_BYTES = 24;

  /** Heap of the header's objects for a column, and for a column in one block. */
  private static final int COLUMN_BYTES = 512;

  private static final int BLOCK_COLUMN_BYTES = 17;

  private final byte[] bytes;
  private final ChunkHeader header;
  private final Block[] blocks;

  /**
   * Unpacked at first use: many queries never look at it. Several threads may unpack it at once, to
   * equal lists.
   */
  private volatile @Nullable LazyStationDictionary stations;

  private record Reached(long commit, long commitTimeMicros, ChunkOrigins origins) {}

  /** Made at first use, for the reference that it was read by last. */
  private volatile @Nullable Reached reached;

  private Chunk(byte[] bytes, ChunkHeader header) {
    this.bytes = bytes;
    this.header = header;
    this.blocks = new Block[header.blocks];
    for (int i = 0; i < blocks.length; i++) {
      blocks[i] = new ChunkBlock(this::stations, bytes, header, i);
    }
  }

  /**
   * Reads a chunk's header. Throws {@link CorruptChunkException} for anything that is not a
   * well-formed chunk of a known version.
   */
  public static Chunk open(byte[] bytes) {
    return new Chunk(
        bytes, new ChunkHeader(ChunkFormat.open(bytes), ChunkFormat.hasMeanings(bytes)));
  }

  public int rows() {
    return header.rows;
  }

  /**
   * Heap that the chunk takes once it has been read, an estimate: its bytes, ids, origins and code
   * tables.
   */
  public int heapBytes() {
    int columns = header.identities.size();
    int perColumn =
        columns > ChunkHeader.CACHED_COLUMNS_MAX
            ? COLUMN_BYTES
                + header.patternCount
                + BLOCK_COLUMN_BYTES * header.blocks
                + 2 * bytes.length / columns
            : Math.min(TABLE_BYTES_MAX, 2 * header.rows);
    return bytes.length
        + STATION_BYTES * header.stationCount
        + columns * perColumn
        + PackedOrigins.heapBytes(header.origins)
        + header.textBytes;
  }

  /** Station dictionary, ascending. */
  public List<StationKey> stations() {
    return dictionary();
  }

  /** Marks the positions in {@link #stations()} of an id, whatever the network. */
  public void markStations(String id, BitSet into) {
    dictionary().mark(id, into);
  }

  private LazyStationDictionary dictionary() {
    LazyStationDictionary known = stations;
    if (known == null) {
      var reader = new ByteReader(bytes, header.stationsFrom, header.stationsEnd);
      known = StationDictionaryCodec.read(reader, header.stationCount);
      reader.expectEnd();
      stations = known;
    }
    return known;
  }

  /** Columns that have a cell other than absent somewhere in the chunk, ascending. */
  public List<Column> columns() {
    return header.identities;
  }

  /** Whether every cell of a column is present; false also where the header does not tell. */
  public boolean isFull(int column) {
    PatternStates states = header.columns.get(column).byPattern();
    return states != null && states.allPresent;
  }

  /**
   * Origins as seen through the reference that the chunk is read by.
   *
   * @param commit the commit that introduced the run
   */
  public ChunkOrigins origins(long commit, long commitTimeMicros) {
    Reached known = reached;
    if (known == null || known.commit != commit || known.commitTimeMicros != commitTimeMicros) {
      known =
          new Reached(
              commit, commitTimeMicros, ChunkOrigins.of(header.origins, commit, commitTimeMicros));
      reached = known;
    }
    return known.origins;
  }

  /** Origins as encoded, placeholders not resolved. */
  public List<Origin> origins() {
    return header.origins;
  }

  /** Decodes all rows, with their origins as encoded. */
  public VersionBatch versions() {
    var parts = new ArrayList<ObservationBatch>();
    IntStream.Builder origin = IntStream.builder();
    for (Block block : blocks) {
      List<ColumnVector> cells =
          IntStream.range(0, columns().size()).mapToObj(block::column).toList();
      parts.add(
          new ObservationBatch(
              block.rows(), stations(), block.station(), block.timeMicros(), cells));
      Arrays.stream(block.origin(), 0, block.rows()).forEach(origin);
    }
    return new VersionBatch(Sorter.concat(parts), origins(), origin.build().toArray());
  }

  public int blocks() {
    return blocks.length;
  }

  public Block block(int index) {
    return blocks[index];
  }
}
