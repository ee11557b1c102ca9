package org.mesohub.query;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.mesohub.catalog.CatalogueState;

/** Tile files in memory, built when a test says so. */
final class MemoryTiles implements TileStore {
  final Map<String, byte[]> files = new ConcurrentSkipListMap<>();
  final AtomicInteger reads = new AtomicInteger();
  final AtomicInteger discarded = new AtomicInteger();
  private final Queue<Build> requested = new ConcurrentLinkedQueue<>();

  List<Outcome> build(CatalogueState at) throws IOException {
    var outcomes = new ArrayList<Outcome>();
    for (Build build; (build = requested.poll()) != null; ) {
      var out = new ByteArrayOutputStream();
      Outcome outcome = build.write(at, out);
      outcomes.add(outcome);
      if (outcome == Outcome.WRITTEN) {
        files.put(build.file(), out.toByteArray());
      }
    }
    return outcomes;
  }

  @Override
  public long size(String file) {
    byte[] bytes = files.get(file);
    return bytes == null ? -1 : bytes.length;
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    reads.incrementAndGet();
    byte[] bytes = files.get(file);
    if (bytes == null || position + length > bytes.length) {
      throw new EOFException(file);
    }
    return Arrays.copyOfRange(bytes, (int) position, (int) position + length);
  }

  @Override
  public void discard(String file, IOException cause) {
    discarded.incrementAndGet();
    files.remove(file);
  }

  @Override
  public void request(List<Build> builds) {
    requested.addAll(builds);
  }
}
