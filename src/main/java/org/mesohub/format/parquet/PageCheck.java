package org.mesohub.format.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;

/**
 * Verifies the lengths inside a page (Encodings.md). The library allocates what they declare, so
 * one damaged byte could exhaust the heap.
 */
final class PageCheck {
  /** Most values in a block of a delta encoding; writers use 128 to 2,048. */
  private static final int BLOCK_VALUES_MAX = 1 << 16;

  /** Values that a writer may add to fill its last bit-packed run. */
  private static final int PADDING_VALUES_MAX = 1 << 10;

  private PageCheck() {}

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
  static void values(ByteBuffer bytes, Encoding encoding, int values) throws IOException {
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
      deltaHeader(bytes.duplicate(), values);
    } else if (encoding == Encoding.DELTA_BYTE_ARRAY) {
      int count = deltaHeader(bytes.duplicate(), values);
      var in = ByteBufferInputStream.wrap(bytes.slice());
      var prefixes = new DeltaBinaryPackingValuesReader();
      prefixes.initFromPage(count, in);
      for (int i = 0; i < count; i++) {
        if (prefixes.readInteger() > bytes.remaining()) {
          throw new IOException("a text is longer than its page");
        }
      }
      deltaHeader(bytes.position(bytes.limit() - in.available()), values);
    }
  }

  /** Checks runs of single bits that follow their length, and moves past them. */
  static void prefixedRuns(ByteBuffer bytes) throws IOException {
    int length = bytes.getInt();
    runs(bytes.slice(bytes.position(), length), 1);
    bytes.position(bytes.position() + length);
  }

  /** Checks the rest of a buffer as a hybrid of repeated and bit-packed runs. */
  static void runs(ByteBuffer bytes, int width) throws IOException {
    while (bytes.hasRemaining()) {
      long header = varint(bytes);
      boolean packed = (header & 1) == 1;
      long groups = header >>> 1;
      long present = width == 0 ? BLOCK_VALUES_MAX : bytes.remaining() / width;
      if (packed && groups > present + PADDING_VALUES_MAX / 8) {
        throw new IOException("a run is longer than its page");
      }
      long length = packed ? groups * width : (width + 7) / 8;
      bytes.position(bytes.position() + (int) Math.min(length, bytes.remaining()));
    }
  }

  /** Returns the number of values. */
  private static int deltaHeader(ByteBuffer bytes, int valuesMax) throws IOException {
    long blockValues = varint(bytes);
    long miniBlocks = varint(bytes);
    long count = varint(bytes);
    if (blockValues > BLOCK_VALUES_MAX || miniBlocks > blockValues || count > valuesMax) {
      throw new IOException("a delta encoding declares too many values");
    }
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
