package org.mesohub.storage.segment.chunk;

import java.util.zip.CRC32C;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.codec.ByteReader;
import org.mesohub.storage.segment.codec.ByteWriter;

/** The frame around a chunk: magic, version, content, padding, checksum. */
public final class ChunkFormat {
  private static final byte[] MAGIC = {'M', 'H', 'C', 'K'};

  /** The version of a chunk that does not say how its values were read. */
  static final int VERSION = 3;

  /** As version 3, but the header lists the origins last, after their meanings. */
  static final int VERSION_WITH_MEANINGS = 4;

  /** As version 3 or 4, which the next byte names, with {@link DecimalCoding#COMPACT} columns. */
  static final int VERSION_COMPACT = 5;

  /**
   * Largest number of rows in a block that a reader accepts, as a power of two, and the smallest.
   */
  static final int BLOCK_LOG2_MAX = 14;

  static final int BLOCK_LOG2_MIN = 10;

  /**
   * Bytes after the content: zeros, so that 8 bytes can be loaded at its last byte, then the
   * CRC-32C of all before it.
   */
  static final int PADDING = 4;

  public static final int TRAILER = PADDING + 4;

  private static final int PREFIX = MAGIC.length + 1;

  private ChunkFormat() {}

  static void begin(ByteWriter to, boolean hasMeanings, boolean isCompact) {
    to.raw(MAGIC);
    if (isCompact) {
      to.u8(VERSION_COMPACT);
    }
    to.u8(hasMeanings ? VERSION_WITH_MEANINGS : VERSION);
  }

  /** Whether a chunk that {@link #open} has accepted says how its values were read. */
  public static boolean hasMeanings(byte[] bytes) {
    return bytes[prefix(bytes) - 1] == VERSION_WITH_MEANINGS;
  }

  private static int prefix(byte[] bytes) {
    return bytes[MAGIC.length] == VERSION_COMPACT ? PREFIX + 1 : PREFIX;
  }

  /** Pads and appends the checksum. */
  public static byte[] seal(ByteWriter content) {
    content.int32(0);
    content.int32(checksum(content.array(), content.size()));
    return content.toByteArray();
  }

  /** Checks frame and checksum and gives the content. */
  public static ByteReader open(byte[] bytes) {
    if (bytes.length > ChunkLimits.BYTES_MAX) {
      throw ByteReader.corrupt("the chunk is larger than " + ChunkLimits.BYTES_MAX + " bytes");
    }
    if (bytes.length <= PREFIX + TRAILER) {
      throw ByteReader.corrupt("the chunk is shorter than its frame");
    }
    for (int i = 0; i < MAGIC.length; i++) {
      if (bytes[i] != MAGIC[i]) {
        throw ByteReader.corrupt("this is not a chunk");
      }
    }
    int version = bytes[prefix(bytes) - 1] & 0xff;
    if (version != VERSION && version != VERSION_WITH_MEANINGS) {
      throw new CorruptChunkException(
          "the chunk has format version "
              + version
              + ", this release reads the versions "
              + VERSION
              + " to "
              + VERSION_COMPACT
              + "; run a release that supports it");
    }
    int end = bytes.length - TRAILER;
    var trailer = new ByteReader(bytes, end, bytes.length);
    if (trailer.int32() != 0 || trailer.int32() != checksum(bytes, bytes.length - 4)) {
      throw ByteReader.corrupt("the checksum is wrong");
    }
    return new ByteReader(bytes, prefix(bytes), end);
  }

  /** CRC-32C of the first bytes. */
  public static int checksum(byte[] bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
