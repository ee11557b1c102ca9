package org.mesohub.storage.store.engine;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SingleFileStore;
import org.h2.mvstore.WriteBuffer;
import org.mesohub.storage.store.OverlayFilePath;
import org.mesohub.storage.store.SyncedFilePath;

/**
 * The MVStore file of the embedded engine. MVStore compacts it in the background, first moving up
 * to 128 MiB to its end; this class allows that only while the disk has the space.
 */
public final class EngineFile extends SingleFileStore {
  /** What tidying up moves at once, and what the store needs to go on after it. */
  private static final long TIDYING_FREE_SPACE_MIN = (128L << 20) + EngineHandler.FREE_SPACE_MIN;

  /** Less dead space is left for later writes to reuse: closing the holes writes more than this. */
  static final long SLACK_BYTES = 8 << 20;

  /** The initial size of an extent's buffer, which holds a small commit. */
  private static final int BUFFER_BYTES = 64 << 10;

  private static final long WRITE_POLL_NANOS = 500_000;

  private final LongSupplier diskSpace;
  private volatile boolean movesTail;

  /** Whether an extent is being serialized or written. MVStore serializes one at a time. */
  private volatile boolean isWriting;

  /**
   * @param settings of the file, as MVStore names them
   * @param diskSpace bytes free on its disk
   */
  public EngineFile(Map<String, Object> settings, LongSupplier diskSpace) {
    super(settings);
    this.diskSpace = diskSpace;
  }

  /** Opens it, or makes it. */
  public EngineFile open(Path file) {
    open(SyncedFilePath.of(file.toString()), false, null);
    return this;
  }

  /** Opens an existing one so that changes stay in memory. */
  public EngineFile openOverlay(Path file) {
    open(OverlayFilePath.of(file.toString()), false, null);
    return this;
  }

  /** Whether the store has had a fatal error, after which it commits nothing. */
  public boolean hasFailed() {
    return getMvStore().getPanicException() != null;
  }

  /** What its disk has left, bytes. */
  public long freeSpace() {
    return diskSpace.getAsLong();
  }

  /** Whether its disk has room for what making it shorter writes first. */
  public boolean canShrink() {
    return freeSpace() >= EngineHandler.FREE_SPACE_MIN_TO_REMOVE;
  }

  /** Whether its disk has room for compaction that nobody has asked for. */
  public boolean canTidy() {
    return freeSpace() >= TIDYING_FREE_SPACE_MIN;
  }

  /** The bytes of the file that are live, an estimate. */
  long liveBytes() {
    return size() * getFillRate() * getChunksFillRate() / (100 * 100);
  }

  /**
   * Moves the last extents of the file into its first holes and truncates it. MVStore's own choice,
   * small extents between large holes, merges holes and may never reach the end of a large file.
   */
  public void moveTail(int targetFillRate, long bytesMax, MVStore store) {
    movesTail = true;
    try {
      compactMoveChunks(targetFillRate, bytesMax, store);
    } finally {
      movesTail = false;
    }
  }

  /** MVStore moves the extents with the lowest values. */
  @Override
  public int getMovePriority(int block) {
    return movesTail ? -block : super.getMovePriority(block);
  }

  @Override
  protected void doHousekeeping(MVStore store) throws InterruptedException {
    if (canTidy() && size() - liveBytes() >= SLACK_BYTES) {
      super.doHousekeeping(store);
    }
  }

  /** A damaged page cannot be moved; the failure would close the store. */
  @Override
  protected boolean rewriteChunks(int writeLimit, int targetFillRate) {
    try {
      return super.rewriteChunks(writeLimit, targetFillRate);
    } catch (MVStoreException e) {
      if (!PrunableMap.isDamage(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Waits until the previous extent is written, and returns a new buffer for the next one. Each
   * avoids a fault of MVStore's background commits that loses data.
   *
   * <p>An extent that is serialized before the previous one has a position records that one without
   * a position. If the file ends with it, the next opening silently returns to an earlier commit.
   *
   * <p>MVStore reads a page that is not yet written from its extent's buffer, and would reuse that
   * buffer during the read.
   */
  @Override
  public WriteBuffer getWriteBuffer() {
    // A failed serialization never releases its buffer. After a failure nothing is written.
    while (isWriting && !hasFailed()) {
      LockSupport.parkNanos(WRITE_POLL_NANOS);
    }
    isWriting = true;
    return new WriteBuffer(BUFFER_BYTES);
  }

  @Override
  public void releaseWriteBuffer(WriteBuffer buffer) {
    isWriting = false;
  }
}
