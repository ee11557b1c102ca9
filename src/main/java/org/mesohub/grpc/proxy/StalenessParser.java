package org.mesohub.grpc.proxy;

import static org.mesohub.grpc.wire.GrpcDeframer.PREFIX_BYTES;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;

/** Extracts a read's staleness bound from the first bytes of its request. */
final class StalenessParser {

  private StalenessParser() {}

  /**
   * Returns the top-level field {@code max_staleness_ms}; 0 if the message is incomplete, malformed
   * or compressed.
   *
   * @param bytes the beginning of the request body
   * @param field the field's number
   */
  static long millis(Buffer bytes, int field) {
    if (bytes.length() < PREFIX_BYTES || bytes.getByte(0) != 0) {
      return 0;
    }
    long length = bytes.getUnsignedInt(1);
    if (bytes.length() < PREFIX_BYTES + length) {
      return 0;
    }
    try {
      var in = CodedInputStream.newInstance(bytes.getBytes(), PREFIX_BYTES, (int) length);
      long millis = 0;
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (tag == (field << 3 | WireFormat.WIRETYPE_VARINT)) {
          millis = in.readInt64();
        } else {
          in.skipField(tag);
        }
      }
      return Math.max(0, millis);
    } catch (IOException e) {
      return 0;
    }
  }
}
