package org.mesohub.format;

import java.util.Set;
import org.mesohub.format.records.MessageReader;

/** A JSON payload that a broker delivers. Unlike a file, it may lack a time. */
public final class JsonMessage {
  private JsonMessage() {}

  /**
   * Reads a payload; a single object without a time gets that of the hints' arrival. Options apply
   * where the payload needs them, and the hints' station does not replace one that it names.
   *
   * @param matched collects the mapping's references that a feed's messages have matched
   * @return whether the time of arrival was used
   * @throws FormatException if the payload cannot be read
   */
  public static boolean read(
      byte[] payload, ReaderOptions options, Set<String> matched, RowSink sink) {
    return MessageReader.read(payload, options, matched, sink);
  }

  /** Throws {@link FormatException} for an invalid mapping of messages, which needs no time. */
  public static void checkMapping(String mapping) {
    MessageReader.checkMapping(mapping);
  }
}
