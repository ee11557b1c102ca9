package org.mesohub.storage.scan;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.mesohub.storage.catalog.CatalogueState;

/** Tile files in memory, built for the engine that was made last when a test says so. */
final class MemoryTiles implements TileStore {
  final Map<String, byte[]> files = new ConcurrentSkipListMap<>();
  final AtomicInteger reads = new AtomicInteger();
  final AtomicInteger discarded = new AtomicInteger();
  Maintainer maintainer;

  /** Runs the jobs that are due, and returns them. */
  List<Job> build(CatalogueState at) throws IOException {
    return build(at, true);
  }

  List<Job> build(CatalogueState at, boolean all) throws IOException {
    maintainer.observe(at);
    List<Job> jobs = maintainer.jobs(at);
    for (Job job : jobs) {
      job.run(all, ForkJoinPool.commonPool(), () -> {});
    }
    return jobs;
  }

  @Override
  public void maintainWith(Maintainer next) {
    maintainer = next;
  }

  @Override
  public Set<String> files() {
    return files.keySet();
  }

  @Override
  public void write(String file, Content content) throws IOException {
    var out = new ByteArrayOutputStream();
    content.writeTo(out);
    files.put(file, out.toByteArray());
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
}
