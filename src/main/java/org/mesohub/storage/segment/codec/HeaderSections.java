package org.mesohub.storage.segment.codec;

import org.mesohub.storage.segment.ChunkLimits;

/**
 * The column metadata of a chunk header, split into sections (lanes) of similar content, which
 * compress better apart.
 */
public final class HeaderSections {
  /** Unpacked bytes of a lane, bounded for the reader's memory. */
  static final int LANE_MAX = 4 * ChunkLimits.BYTES_MAX;

  public final ByteWriter meta = new ByteWriter(256);
  final ByteWriter dictionary = new ByteWriter(4096);
  final ByteWriter lengths = new ByteWriter(2048);

  /** Whether a reader takes them. */
  public boolean fit() {
    return Math.max(meta.size(), Math.max(dictionary.size(), lengths.size())) <= LANE_MAX;
  }

  public void writeTo(ByteWriter to) {
    to.section(meta);
    to.section(dictionary);
    to.section(lengths);
  }

  /** The lanes while they are read. */
  public record Reader(ByteReader meta, ByteReader dictionary, ByteReader lengths) {
    public static Reader of(ByteReader from) {
      return new Reader(from.section(LANE_MAX), from.section(LANE_MAX), from.section(LANE_MAX));
    }

    public void expectEnd() {
      meta.expectEnd();
      dictionary.expectEnd();
      lengths.expectEnd();
    }
  }
}
