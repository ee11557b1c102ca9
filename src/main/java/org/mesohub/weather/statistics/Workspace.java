package org.mesohub.weather.statistics;

/** The memory and the temporary file of one aggregation. Calls block, and throw without room. */
public interface Workspace {
  /** Heap that finished periods may take before they are spilled. */
  long bufferBytes();

  /** Declares the heap that is now in use. */
  void hold(long bytes);

  void append(byte[] bytes);

  byte[] read(long offset, int count);

  /** Frees both. Idempotent, and callable from any thread. */
  void close();
}
