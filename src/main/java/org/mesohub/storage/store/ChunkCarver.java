package org.mesohub.storage.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.engine.DataFolder;
import org.mesohub.storage.store.mongo.MongoChunkStore;

/**
 * Finds chunks in the file of the embedded engine without the engine, whose index or header may be
 * lost. Documents lie in the file as plain BSON, and a chunk proves itself by its hash, so a scan
 * for their beginning finds every intact one. Blocks; for one thread.
 */
public final class ChunkCarver {
  /** A chunk's document up to its bytes: the 64 digits of its id, and their length. */
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "\\x02_id\\x00\\x41\\x00\\x00\\x00([0-9a-f]{64})\\x00\\x05b\\x00(.{4})\\x00",
          Pattern.DOTALL);

  private static final int DOCUMENT_BYTES = 82;
  private static final int WINDOW_BYTES = 1 << 20;

  private record Extent(long position, int length) {}

  private final Path file;
  private final Map<ChunkId, List<Extent>> found = new HashMap<>();

  /** Scans the file in the folder of an embedded engine. */
  public ChunkCarver(Path folder) throws IOException {
    this.file = DataFolder.dataFile(folder);
    if (!Files.exists(file)) {
      return;
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      String overlap = "";
      long position = 0;
      for (byte[] bytes = in.readNBytes(WINDOW_BYTES);
          bytes.length > 0;
          bytes = in.readNBytes(WINDOW_BYTES)) {
        String window = overlap + new String(bytes, StandardCharsets.ISO_8859_1);
        scan(window, position - overlap.length());
        position += bytes.length;
        overlap = window.substring(Math.max(0, window.length() - DOCUMENT_BYTES + 1));
      }
    }
  }

  private void scan(String window, long position) {
    Matcher document = DOCUMENT.matcher(window);
    while (document.find()) {
      int length =
          ByteBuffer.wrap(document.group(2).getBytes(StandardCharsets.ISO_8859_1))
              .order(ByteOrder.LITTLE_ENDIAN)
              .getInt();
      if (length >= 0 && length <= MongoChunkStore.CHUNK_BYTES_MAX) {
        found
            .computeIfAbsent(ChunkId.ofHex(document.group(1)), id -> new ArrayList<>(1))
            .add(new Extent(position + document.end(), length));
      }
    }
  }

  /** Whether the file has no trace of any chunk. */
  public boolean isEmpty() {
    return found.isEmpty();
  }

  /** The verified bytes of a chunk; null when the file has no intact copy. */
  public byte @Nullable [] get(ChunkId id) throws IOException {
    for (Extent extent : found.getOrDefault(id, List.of())) {
      try (var in = new RandomAccessFile(file.toFile(), "r")) {
        if (extent.position + extent.length <= in.length()) {
          byte[] bytes = new byte[extent.length];
          in.seek(extent.position);
          in.readFully(bytes);
          if (ChunkId.of(bytes).equals(id)) {
            return bytes;
          }
        }
      }
    }
    return null;
  }
}
