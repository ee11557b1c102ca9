package org.mesohub.http.wire.table;

import java.nio.charset.StandardCharsets;
import org.mesohub.format.ByteBuilder;

/** Appends numbers as bytes, for binary formats. */
final class Binary {
  private Binary() {}

  /** Eight bytes, the least first. */
  static void little(ByteBuilder out, long value) {
    little(out, value, Long.BYTES);
  }

  /** Some bytes, the least first. */
  static void little(ByteBuilder out, long value, int bytes) {
    byte[] to = out.reserve(bytes);
    int at = out.size();
    for (int i = 0; i < bytes; i++) {
      to[at + i] = (byte) (value >>> (8 * i));
    }
    out.advance(at + bytes);
  }

  /** Some bytes, the greatest first. */
  static void big(ByteBuilder out, long value, int bytes) {
    byte[] to = out.reserve(bytes);
    int at = out.size();
    for (int i = 0; i < bytes; i++) {
      to[at + i] = (byte) (value >>> (8 * (bytes - 1 - i)));
    }
    out.advance(at + bytes);
  }

  /** Zeros up to a multiple of a length. */
  static void pad(ByteBuilder out, int multiple) {
    while (out.size() % multiple != 0) {
      out.append('\0');
    }
  }

  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** One bit a row, the first lowest, set where there is a value. */
  static byte[] present(Cells cells, int rows) {
    var bits = new byte[(rows + 7) / 8];
    for (int row = 0; row < rows; row++) {
      if (cells.has(row)) {
        bits[row >> 3] |= (byte) (1 << (row & 7));
      }
    }
    return bits;
  }
}
