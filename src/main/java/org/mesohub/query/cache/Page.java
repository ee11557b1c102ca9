package org.mesohub.query.cache;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * Some messages of an answer, one after the other. They are shared: nobody changes them.
 *
 * @param rows rows that they hold
 */
public record Page(List<Buffer> messages, int rows) {
  public Page {
    messages = List.copyOf(messages);
  }

  /** Bytes of all messages. */
  long bytes() {
    long bytes = 0;
    for (Buffer message : messages) {
      bytes += message.length();
    }
    return bytes;
  }
}
