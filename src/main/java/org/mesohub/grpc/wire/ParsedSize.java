package org.mesohub.grpc.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;

/**
 * Estimates from its bytes how much heap a message takes once it is parsed. Two bytes can make an
 * object, so the limit of a message's length does not bound that.
 */
final class ParsedSize {
  private static final long BYTES_MAX = 32L << 20;

  /** As in the generated parsers. */
  private static final int DEPTH_MAX = 100;

  private static final int OBJECT_BYTES = 48;
  private static final int FIELD_BYTES = 8;

  /** An entry of a map, with a list for each wire type. */
  private static final int UNKNOWN_FIELD_BYTES = 256;

  private final CodedInputStream in;
  private long bytes;

  private ParsedSize(MessageBytes message) {
    this.in = CodedInputStream.newInstance(message.array(), message.from(), message.length());
  }

  /** The bytes of the parsed message. Fails as TOO_LARGE beyond the limit of any message. */
  static long of(Parser<?> parser, MessageBytes message) throws IOException {
    var size = new ParsedSize(message);
    var empty = (Message) parser.parsePartialFrom(ByteString.EMPTY);
    size.fields(empty.getDescriptorForType(), 0);
    return size.bytes;
  }

  /**
   * @param type null for an unknown group
   */
  private void fields(@Nullable Descriptor type, int depth) throws IOException {
    if (depth > DEPTH_MAX) {
      throw new InvalidProtocolBufferException("nested too deeply");
    }
    for (int tag = in.readTag();
        tag != 0 && WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_END_GROUP;
        tag = in.readTag()) {
      field(
          tag,
          type == null ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag)),
          depth);
    }
  }

  private void field(int tag, @Nullable FieldDescriptor field, int depth) throws IOException {
    int wireType = WireFormat.getTagWireType(tag);
    boolean isDelimited = wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    if (wireType == WireFormat.WIRETYPE_START_GROUP) {
      add(2 * UNKNOWN_FIELD_BYTES);
      fields(null, depth + 1);
    } else if (field != null && isDelimited && field.isPackable()) {
      packed(field);
    } else if (field == null || wireType != field.getLiteType().getWireType()) {
      add(UNKNOWN_FIELD_BYTES);
      in.skipField(tag);
    } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
      Descriptor type = field.getMessageType();
      add(OBJECT_BYTES + (long) FIELD_BYTES * type.getFields().size());
      int before = in.pushLimit(in.readRawVarint32());
      fields(type, depth + 1);
      in.popLimit(before);
    } else if (isDelimited) {
      int length = skipDelimited();
      // Fields of bytes share the message's array.
      add(OBJECT_BYTES + (field.getType() == FieldDescriptor.Type.STRING ? length : 0L));
    } else {
      add(FIELD_BYTES);
      in.skipField(tag);
    }
  }

  /** A varint may be one byte long, and its list grows by copying. */
  private void packed(FieldDescriptor field) throws IOException {
    boolean isVarint = field.getLiteType().getWireType() == WireFormat.WIRETYPE_VARINT;
    add(skipDelimited() * (isVarint ? FIELD_BYTES * 3L / 2 : 1L));
  }

  private int skipDelimited() throws IOException {
    int length = in.readRawVarint32();
    in.skipRawBytes(length);
    return length;
  }

  private void add(long more) {
    bytes += more;
    if (bytes > BYTES_MAX) {
      throw new ApiException(
          ApiException.Reason.TOO_LARGE,
          "a message has so many entries that it would take more than %d MiB of memory: send fewer in each message"
              .formatted(BYTES_MAX >> 20));
    }
  }
}
