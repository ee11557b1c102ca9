package org.mesohub.storage.store.engine;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.OverlayFilePath;
import org.mesohub.storage.store.SyncedFilePath;

/**
 * The MVStore file of the embedded engine. MVStore's housekeeping compacts it, first moving up to
 * 128 MiB to its end; this class allows that only while the disk has the space.
 */
public final class EngineFile extends SingleFileStore {
  /** What tidying up moves at once, and what the store needs to go on after it. */
  private static final long TIDYING_FREE_SPACE_MIN = (128L << 20) + EngineHandler.FREE_SPACE_MIN;

  /** Less dead space is left for later writes to reuse: closing the holes writes more than this. */
  static final long SLACK_BYTES = 8 << 20;

  /** The file counts as idle after at most this many reads and writes between two passes. */
  private static final int IDLE_OPERATIONS_MAX = 10;

  /** Fewer than the five versions for which MVStore keeps a dead extent. */
  private static final int HEADER_LAG_VERSIONS = 4;

  private final LongSupplier diskSpace;
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private volatile boolean movesTail;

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

  /** Completes when the store has closed itself, with what made it do so. */
  public CompletableFuture<Throwable> failure() {
    return failure;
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
    // Without its own thread, MVStore takes the file for idle until the counts' sum is positive.
    readCount.set(-writeCount.get() - IDLE_OPERATIONS_MAX);
  }

  /**
   * Keeps the file's header within a few versions of the last extent.
   *
   * <p>Recovery starts at the extent that the header names, and follows each extent's prediction of
   * the next one's place. MVStore lets that chain grow to 20 extents, and may overwrite a dead one
   * of them before it updates the header. A crash at that moment would lose all later commits.
   */
  @Override
  protected void writeFully(@Nullable SFChunk extent, long position, ByteBuffer bytes) {
    super.writeFully(extent, position, bytes);
    @Nullable SFChunk previous = lastChunk;
    if (extent != null
        && previous != null
        && extent.version - DataUtils.readHexLong(storeHeader, "version", 0)
            >= HEADER_LAG_VERSIONS) {
      previous.next = 0; // after a wrong prediction, MVStore writes the header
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

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      @Nullable MVStore store = getMvStore();
      @Nullable MVStoreException cause = store == null ? null : store.getPanicException();
      if (cause != null) {
        failure.complete(cause);
      }
    }
  }
}
