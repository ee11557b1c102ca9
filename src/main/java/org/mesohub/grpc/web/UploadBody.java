package org.mesohub.grpc.web;

import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;

/** Frames the body of an upload as the messages of a gRPC put. Confined to one event loop. */
final class UploadBody {
  /** Chunks are joined up to this size: a message costs the same however few bytes it has. */
  private static final int MESSAGE_BYTES = 32 << 10;

  private static final String FORM = "application/x-www-form-urlencoded";

  private final PutHeader header;
  private boolean headerSent;
  private Buffer pending = Buffer.buffer(0);
  private long length;

  /** Whether the body is declared as a form and has had no line break so far. */
  private boolean singleLineForm;

  UploadBody(PutHeader header, String mediaType) {
    this.header = header;
    this.singleLineForm = mediaType.equals(FORM);
  }

  /** Appends bytes of the file, and emits a message once enough are buffered. */
  void add(Buffer bytes, Handler<Buffer> messages) {
    length += bytes.length();
    for (int i = 0; singleLineForm && i < bytes.length(); i++) {
      singleLineForm = bytes.getByte(i) != '\n' && bytes.getByte(i) != '\r';
    }
    pending.appendBuffer(bytes);
    if (pending.length() >= MESSAGE_BYTES) {
      flush(messages);
    }
  }

  /** Emits the header, if unsent, and the buffered bytes as one buffer. */
  void flush(Handler<Buffer> messages) {
    Buffer framed = Buffer.buffer(pending.length() + 16);
    if (!headerSent) {
      headerSent = true;
      frame(PutRequest.newBuilder().setHeader(header), framed);
    }
    if (pending.length() > 0) {
      frame(
          PutRequest.newBuilder().setData(UnsafeByteOperations.unsafeWrap(pending.getBytes())),
          framed);
      pending = Buffer.buffer(0);
    }
    if (framed.length() > 0) {
      messages.handle(framed);
    }
  }

  private static void frame(PutRequest.Builder message, Buffer framed) {
    byte[] bytes = message.build().toByteArray();
    framed.appendByte((byte) 0).appendInt(bytes.length).appendBytes(bytes);
  }

  boolean isEmpty() {
    return length == 0;
  }

  /** Whether the body may be a file from which {@code curl -d} has removed the line breaks. */
  boolean isSingleLineForm() {
    return singleLineForm;
  }
}
