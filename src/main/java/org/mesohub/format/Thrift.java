package org.mesohub.format;

import java.nio.charset.StandardCharsets;

/** Structs in Thrift's compact protocol, as far as Parquet needs it. */
final class Thrift {
  private static final int I32 = 5;
  private static final int I64 = 6;
  private static final int BINARY = 8;
  private static final int LIST = 9;
  private static final int STRUCT = 12;

  private final ByteBuilder out;
  private int[] last = new int[16];
  private int depth;

  Thrift(ByteBuilder out) {
    this.out = out;
  }

  static void varint(ByteBuilder out, long value) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.append((char) ((rest & 0x7F) | 0x80));
      rest >>>= 7;
    }
    out.append((char) rest);
  }

  private void field(int id, int type) {
    out.append((char) ((id - last[depth]) << 4 | type));
    last[depth] = id;
  }

  private static long zigzag(long value) {
    return value << 1 ^ value >> 63;
  }

  Thrift i32(int id, int value) {
    field(id, I32);
    varint(out, zigzag(value));
    return this;
  }

  Thrift i64(int id, long value) {
    field(id, I64);
    varint(out, zigzag(value));
    return this;
  }

  Thrift text(int id, String value) {
    field(id, BINARY);
    return text(value);
  }

  /** An element of a list. */
  Thrift text(String value) {
    return element(value.getBytes(StandardCharsets.UTF_8));
  }

  Thrift bytes(int id, byte[] value) {
    field(id, BINARY);
    return element(value);
  }

  private Thrift element(byte[] bytes) {
    varint(out, bytes.length);
    out.append(bytes);
    return this;
  }

  /** Begins a list of structs, whose elements follow. */
  Thrift structs(int id, int size) {
    return list(id, size, STRUCT);
  }

  Thrift texts(int id, int size) {
    return list(id, size, BINARY);
  }

  Thrift numbers(int id, int... values) {
    list(id, values.length, I32);
    for (int value : values) {
      varint(out, zigzag(value));
    }
    return this;
  }

  private Thrift list(int id, int size, int type) {
    field(id, LIST);
    if (size < 15) {
      out.append((char) (size << 4 | type));
    } else {
      out.append((char) (0xF0 | type));
      varint(out, size);
    }
    return this;
  }

  /** Begins a struct that is a field. */
  Thrift struct(int id) {
    field(id, STRUCT);
    return open();
  }

  /** Begins a struct that is an element of a list. */
  Thrift open() {
    depth++;
    last[depth] = 0;
    return this;
  }

  /** Ends a struct. */
  Thrift close() {
    out.append('\0');
    depth = Math.max(0, depth - 1);
    return this;
  }
}
