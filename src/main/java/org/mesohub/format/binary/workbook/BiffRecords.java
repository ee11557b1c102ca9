package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.nio.charset.Charset;
import org.mesohub.format.read.LongValues;

/**
 * A cursor over the records of an .xls workbook ([MS-XLS] 2.1.4). Reading goes on into a record's
 * continuations, and fails beyond them.
 */
final class BiffRecords {
  static final int BOF = 0x809;
  static final int EOF = 0x0A;

  private static final int CONTINUE = 0x3C;
  private static final int HEADER_BYTES = 4;
  private static final int WIDE = 1;
  private static final int PHONETIC = 4;
  private static final int RICH = 8;

  private final byte[] stream;
  private final int limit;
  private int start;
  private int at;
  private int end;

  /** A cursor before the record at an offset, which reads nothing from a limit on. */
  BiffRecords(byte[] stream, int offset, int limit) {
    this.stream = stream;
    this.limit = limit;
    seek(offset);
  }

  /** Moves before the record at an offset. */
  void seek(int offset) {
    at = offset;
    end = offset;
  }

  /** Advances to the next record and returns its type. */
  int next() {
    start = end;
    if (start < 0
        || start > limit - HEADER_BYTES
        || wordAt(start + 2) > limit - start - HEADER_BYTES) {
      throw DECODING.damaged("its records end unexpectedly");
    }
    at = start + HEADER_BYTES;
    end = at + wordAt(start + 2);
    return wordAt(start);
  }

  /** The offset of the current record. */
  int offset() {
    return start;
  }

  /** The unread bytes of the record, without its continuations. */
  int remaining() {
    return end - at;
  }

  /** Whether the record has unread bytes; enters a continuation if they are there. */
  boolean hasMore() {
    while (at == end && end <= limit - HEADER_BYTES && wordAt(end) == CONTINUE) {
      next();
    }
    return at < end;
  }

  private int wordAt(int offset) {
    return (stream[offset] & 0xFF) | (stream[offset + 1] & 0xFF) << 8;
  }

  int u8() {
    if (at == end && !hasMore()) {
      throw DECODING.damaged("a record is too short");
    }
    return stream[at++] & 0xFF;
  }

  int u16() {
    return u8() | u8() << 8;
  }

  int i32() {
    return u16() | u16() << 16;
  }

  long i64() {
    return Integer.toUnsignedLong(i32()) | (long) i32() << 32;
  }

  void skip(long bytes) {
    for (long i = 0; i < bytes; i++) {
      u8();
    }
  }

  /** A text of BIFF8 after its length, without formatting runs and phonetic hints. */
  String unicode(int length) {
    // Some programs write no flags for an empty text.
    int flags = length == 0 && !hasMore() ? 0 : u8();
    long trailing = (flags & RICH) == 0 ? 0 : 4L * u16();
    trailing += (flags & PHONETIC) == 0 ? 0 : Integer.toUnsignedLong(i32());
    var text = new StringBuilder();
    while (text.length() < length) {
      if (at == end) {
        // Each continuation states the width of its characters again.
        flags = u8();
      } else {
        text.append((char) ((flags & WIDE) == 0 ? u8() : u16()));
      }
    }
    skip(trailing);
    return LongValues.truncate(text.toString());
  }

  /** A text of BIFF5 after its length. */
  String bytes(int length, Charset charset) {
    var text = new byte[length];
    for (int i = 0; i < length; i++) {
      text[i] = (byte) u8();
    }
    return LongValues.truncate(new String(text, charset));
  }
}
