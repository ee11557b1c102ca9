package org.mesohub.format.source.synoptic;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.json.JsonParts;

/**
 * Holds the stations that precede the UNITS of their response: a few in memory, more in a temporary
 * file, which is never larger than the input.
 */
final class DeferredStations {
  private static final int MEMORY_BYTES_MAX = 256 << 10;
  private static final int SLICE_BYTES = 64 << 10;

  private final @Nullable Path folder;
  private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
  private @Nullable InputSpool file;
  private boolean empty = true;

  /**
   * @param folder for the temporary file; null for the system's
   */
  DeferredStations(@Nullable Path folder) {
    this.folder = folder;
  }

  boolean isEmpty() {
    return empty;
  }

  void add(JsonCursor station) {
    write(empty ? "{\"STATION\":[" : ",");
    write(station.bytes, station.length());
    empty = false;
  }

  /** Passes the stations on in their order, and releases the file. Call once, if not empty. */
  void replay(JsonParts.Parts receiver) {
    write("]}");
    var parts = new JsonParts(receiver);
    try (InputSpool spilled = file) {
      if (spilled != null) {
        InputStream in = spilled.stream(0);
        var slice = new byte[SLICE_BYTES];
        for (int count = in.read(slice); count >= 0; count = in.read(slice)) {
          parts.feed(slice, 0, count);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a temporary file", e);
    }
    parts.feed(memory.toByteArray(), 0, memory.size());
  }

  private void write(String text) {
    write(text.getBytes(StandardCharsets.US_ASCII), text.length());
  }

  private void write(byte[] bytes, int length) {
    if (memory.size() + length <= MEMORY_BYTES_MAX) {
      memory.write(bytes, 0, length);
      return;
    }
    spill(memory.toByteArray(), memory.size());
    memory.reset();
    spill(bytes, length);
  }

  /** Writes in slices, because a channel copies each one to a direct buffer of the same size. */
  private void spill(byte[] bytes, int length) {
    if (file == null) {
      file = new InputSpool(folder);
    }
    for (int at = 0; at < length; at += SLICE_BYTES) {
      file.append(bytes, at, Math.min(SLICE_BYTES, length - at));
    }
  }
}
