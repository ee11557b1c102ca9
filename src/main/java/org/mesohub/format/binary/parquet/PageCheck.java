package org.mesohub.format.binary.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;
import org.mesohub.format.read.LongValues;

/**
 * Verifies the lengths inside a page (Encodings.md). The library allocates what they declare, so
 * one damaged byte could exhaust the heap.
 */
final class PageCheck {
  /** Most values in a block of a delta encoding; writers use 128 to 2,048. */
  private static final int BLOCK_VALUES_MAX = 1 << 16;

  /** Values that a writer may add to fill its last bit-packed run. */
  private static final int PADDING_VALUES_MAX = 1 << 10;

  private final int values;
  private long bufferBytes;
  private long copiedBytes;

  /**
   * @param values the number that the page declares, including nulls
   */
  PageCheck(int values) {
    this.values = values;
  }

  /** Heap that the decoders need for the runs and blocks checked so far, bytes. */
  long bufferBytes() {
    return bufferBytes;
  }

  /** Bytes that the decoders will write but that never become text. */
  long copiedBytes() {
    return copiedBytes;
  }

  /** An upper bound on the heap that decoders hold for a page besides its bytes. */
  static long decodedBytes(Encoding encoding, int values, long pageBytes) {
    return switch (encoding) {
      case DELTA_BINARY_PACKED, DELTA_LENGTH_BYTE_ARRAY, DELTA_BYTE_ARRAY ->
          2L * Long.BYTES * values;
      case BYTE_STREAM_SPLIT -> pageBytes;
      default -> 0;
    };
  }

  /** Checks the values of a page, which are the rest of a little-endian buffer. */
  void values(ByteBuffer bytes, Encoding encoding) throws IOException {
    if (!bytes.hasRemaining()) {
      return;
    }
    if (encoding.usesDictionary()) {
      int width = bytes.get() & 0xFF;
      runs(bytes, width);
    } else if (encoding == Encoding.RLE) {
      prefixedRuns(bytes);
    } else if (encoding == Encoding.DELTA_BINARY_PACKED
        || encoding == Encoding.DELTA_LENGTH_BYTE_ARRAY) {
      deltaHeader(bytes.duplicate());
    } else if (encoding == Encoding.DELTA_BYTE_ARRAY) {
      int count = deltaHeader(bytes.duplicate());
      var in = ByteBufferInputStream.wrap(bytes.slice());
      var prefixes = new DeltaBinaryPackingValuesReader();
      prefixes.initFromPage(count, in);
      for (int i = 0; i < count; i++) {
        int prefix = prefixes.readInteger();
        copiedBytes += Math.max(0, (long) prefix - LongValues.CHARS_MAX);
        if (prefix > bytes.remaining()) {
          throw new IOException("a text is longer than its page");
        }
      }
      deltaHeader(bytes.position(bytes.limit() - in.available()));
    }
  }

  /** Checks runs of single bits that follow their length, and moves past them. */
  void prefixedRuns(ByteBuffer bytes) throws IOException {
    int length = bytes.getInt();
    runs(bytes.slice(bytes.position(), length), 1);
    bytes.position(bytes.position() + length);
  }

  /** Checks the rest of a buffer as a hybrid of repeated and bit-packed runs. */
  void runs(ByteBuffer bytes, int width) throws IOException {
    long groupsMax = 0;
    while (bytes.hasRemaining()) {
      long header = varint(bytes);
      boolean packed = (header & 1) == 1;
      long groups = header >>> 1;
      long present = Math.min(values / 8, width == 0 ? values : bytes.remaining() / width);
      if (packed && groups > present + PADDING_VALUES_MAX / 8) {
        throw new IOException("a run is longer than its page");
      }
      groupsMax = packed ? Math.max(groupsMax, groups) : groupsMax;
      long length = packed ? groups * width : (width + 7) / 8;
      bytes.position(bytes.position() + (int) Math.min(length, bytes.remaining()));
    }
    bufferBytes += groupsMax * (8 * Integer.BYTES + width);
  }

  /** Returns the number of values. */
  private int deltaHeader(ByteBuffer bytes) throws IOException {
    long blockValues = varint(bytes);
    long miniBlocks = varint(bytes);
    long count = varint(bytes);
    if (blockValues > BLOCK_VALUES_MAX || miniBlocks > blockValues || count > values) {
      throw new IOException("a delta encoding declares too many values");
    }
    long blockBytes =
        blockValues / Math.max(1, miniBlocks) * Long.BYTES + miniBlocks * Integer.BYTES;
    bufferBytes += blockBytes;
    copiedBytes += blockBytes;
    return (int) count;
  }

  private static long varint(ByteBuffer bytes) throws IOException {
    long value = 0;
    for (int shift = 0; shift < Integer.SIZE && bytes.hasRemaining(); shift += 7) {
      int b = bytes.get();
      value |= (long) (b & 0x7F) << shift;
      if (b >= 0) {
        return value;
      }
    }
    throw new IOException("a length in a page is invalid");
  }
}
