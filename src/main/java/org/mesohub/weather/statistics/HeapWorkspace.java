package org.mesohub.weather.statistics;

/** A workspace that never spills, for callers that limit the number of periods themselves. */
public final class HeapWorkspace implements Workspace {
  @Override
  public long bufferBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public void hold(long bytes) {}

  @Override
  public void append(byte[] bytes) {
    throw new IllegalStateException("an unlimited buffer cannot be full");
  }

  @Override
  public byte[] read(long offset, int count) {
    throw new IllegalStateException("nothing was spilled");
  }

  @Override
  public void close() {}
}
