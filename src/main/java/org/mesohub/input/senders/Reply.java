package org.mesohub.input.senders;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.buffer.Buffer;
import org.mesohub.grpc.GrpcMetrics;

/**
 * The response to a console. It is short and sent at once, for consoles have small buffers.
 *
 * @param protocol for the metrics
 * @param outcome for the metrics
 */
record Reply(String protocol, String outcome, int status, String text) {
  /** The protocol of a request that was not read. */
  static final String UNKNOWN = "unknown";

  static Reply of(String protocol, int status, String text) {
    return new Reply(protocol, GrpcMetrics.senderOutcome(status), status, text);
  }

  Buffer bytes() {
    Buffer body = Buffer.buffer(status == 200 ? text : text + "\n");
    return Buffer.buffer(
            "HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %s\r\nConnection: close\r\n\r\n"
                .formatted(HttpResponseStatus.valueOf(status), body.length()))
        .appendBuffer(body);
  }
}
