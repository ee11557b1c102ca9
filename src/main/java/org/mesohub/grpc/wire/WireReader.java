package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.io.IOException;

/**
 * Reads protobuf messages in place, field by field. Accepts and rejects the same input as the
 * generated parser.
 */
final class WireReader {

  interface Fields {
    /** Reads a field; false without reading when its tag is not known. */
    boolean read(int tag, WireReader in) throws IOException;
  }

  private static final int TYPE_BITS = 3;
  private static final int TYPE_VARINT = 0;
  private static final int TYPE_BYTES = 2;
  private static final int TYPE_FIXED32 = 5;

  private final byte[] array;
  private final int from;
  private final CodedInputStream in;

  private WireReader(MessageBytes message) {
    this.array = message.array();
    this.from = message.from();
    this.in = CodedInputStream.newInstance(array, from, message.length());
  }

  /** Returns the tag of a varint field, or of an unpacked element of a repeated one. */
  static int varint(int field) {
    return field << TYPE_BITS | TYPE_VARINT;
  }

  /** Returns the tag of a length-delimited field: a string, bytes, a message or packed numbers. */
  static int bytes(int field) {
    return field << TYPE_BITS | TYPE_BYTES;
  }

  /** Tag of a float. */
  static int fixed32(int field) {
    return field << TYPE_BITS | TYPE_FIXED32;
  }

  /** Reads a whole message; fails as INVALID where it cannot be read. */
  static void read(MessageBytes message, Fields fields) {
    try {
      new WireReader(message).fields(fields);
    } catch (IOException e) {
      throw invalid(Messages.UNREADABLE);
    }
  }

  private void fields(Fields fields) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (!fields.read(tag, this) && !in.skipField(tag)) {
        break;
      }
    }
    in.checkLastTagWas(0);
  }

  void message(Fields fields) throws IOException {
    int before = in.pushLimit(in.readRawVarint32());
    fields(fields);
    in.popLimit(before);
  }

  /** Drops unknown fields, each of which would take a hundred times its size. */
  <T extends Message> T message(Parser<T> parser) throws IOException {
    return in.readMessage(
        DiscardUnknownFieldsParser.wrap(parser), ExtensionRegistryLite.getEmptyRegistry());
  }

  int int32() throws IOException {
    return in.readInt32();
  }

  long int64() throws IOException {
    return in.readInt64();
  }

  int fixed32() throws IOException {
    return in.readRawLittleEndian32();
  }

  String text() throws IOException {
    return in.readStringRequireUtf8();
  }

  /** Reads a length-delimited field without copying. */
  MessageBytes bytes() throws IOException {
    int length = in.readRawVarint32();
    int at = from + in.getTotalBytesRead();
    in.skipRawBytes(length);
    return new MessageBytes(array, at, length);
  }
}
