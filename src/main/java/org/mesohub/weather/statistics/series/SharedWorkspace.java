package org.mesohub.weather.statistics.series;

import org.mesohub.weather.statistics.Workspace;

/** Divides one workspace among the partitions of an aggregation. Thread-safe. */
public final class SharedWorkspace {
  private final Workspace workspace;
  private final long bufferBytes;
  private long heldBytes;
  private long fileBytes;

  public SharedWorkspace(Workspace workspace, int partitions) {
    this.workspace = workspace;
    this.bufferBytes = workspace.bufferBytes() / partitions;
  }

  /** Heap that the finished periods of one partition may take before they are spilled. */
  long bufferBytes() {
    return bufferBytes;
  }

  /** Declares that more heap is in use, or less if negative. */
  public synchronized void hold(long moreBytes) {
    heldBytes += moreBytes;
    workspace.hold(heldBytes);
  }

  /** Returns the offset of the bytes. */
  synchronized long append(byte[] bytes) {
    workspace.append(bytes);
    fileBytes += bytes.length;
    return fileBytes - bytes.length;
  }

  synchronized byte[] read(long offset, int count) {
    return workspace.read(offset, count);
  }
}
