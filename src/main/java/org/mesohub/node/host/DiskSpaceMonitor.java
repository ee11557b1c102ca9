package org.mesohub.node.host;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.Space;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DatabaseSpace;
import org.mesohub.storage.store.DiskSpace;

/**
 * Reports free space in the data folder and on its disk, measured on demand and cached for half a
 * second, and in an external database, as it last reported. Thread-safe.
 */
public final class DiskSpaceMonitor {
  private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Path folder;
  private final Supplier<Future<DatabaseSpace>> database;
  private Future<DatabaseSpace> asked = Future.succeededFuture(DatabaseSpace.NOTHING_ELSEWHERE);
  private volatile DatabaseSpace elsewhere = DatabaseSpace.NOTHING_ELSEWHERE;
  private Room room;
  private long usedBytes;
  private long diskFreeBytes = -1;
  private long spareBytes;
  private long measuredNanos;
  private boolean measured;
  private boolean lends = true;

  /**
   * @param capacityBytes what the node may take of its disk
   * @param database asked for what a database outside of the folder takes
   */
  public DiskSpaceMonitor(
      Path folder, long capacityBytes, Supplier<Future<DatabaseSpace>> database) {
    this.folder = folder;
    this.room = Room.of(capacityBytes);
    this.database = database;
  }

  /** May block for as long as the folder's files take to be listed. */
  public synchronized Room now() {
    long now = System.nanoTime();
    if (!measured || now - measuredNanos > KEPT_NANOS) {
      measured = true;
      measuredNanos = now;
      if (asked.isComplete()) {
        asked = database.get().onSuccess(told -> elsewhere = told);
      }
      DatabaseSpace stored = elsewhere;
      usedBytes = FolderSize.bytes(folder) + stored.usedBytes();
      DiskSpace disk = DiskSpace.of(folder);
      long free = Math.min(disk.usableBytes(), stored.disk().usableBytes());
      diskFreeBytes = free == Long.MAX_VALUE ? -1 : free;
      lends = room.lends(usedBytes, disk.usableBytes(), disk.totalBytes());
      spareBytes = room.spareBytes(usedBytes, disk.usableBytes(), disk.totalBytes());
      Room here = after(disk);
      room = here.full() ? here : after(stored.disk());
      if (room.full()) {
        room = SpaceDeficit.explain(room, usedBytes, disk, stored.disk());
      }
    }
    return room;
  }

  private Room after(DiskSpace disk) {
    return room.after(usedBytes, disk.usableBytes(), disk.totalBytes());
  }

  private synchronized boolean lends() {
    now();
    return lends;
  }

  /**
   * Space for rows, with what this node has for files that are gone again soon.
   *
   * @param cluster the cluster's shortage; null: this node is alone
   */
  public Space space(@Nullable Supplier<Optional<String>> cluster) {
    return new Space() {
      @Override
      public Optional<String> shortage() {
        return cluster == null ? now().shortage() : cluster.get();
      }

      @Override
      public boolean lends() {
        return DiskSpaceMonitor.this.lends();
      }
    };
  }

  /** What the disk has left, bytes; -1 when nobody can tell. */
  public synchronized long diskFreeBytes() {
    now();
    return diskFreeBytes;
  }

  /** What may still be stored here, bytes: nothing on a full node; -1 when nobody can tell. */
  public synchronized long freeBytes() {
    Room room = now();
    if (room.full()) {
      return 0;
    }
    if (room.capacityBytes() == Long.MAX_VALUE) {
      return diskFreeBytes;
    }
    long left = Math.max(0, room.capacityBytes() - usedBytes);
    return diskFreeBytes < 0 ? left : Math.min(left, diskFreeBytes);
  }

  /** What the folder can take before the node is full, bytes: without the reserve. */
  public synchronized long spareBytes() {
    return now().full() ? 0 : spareBytes;
  }

  /** What the folder takes, and a database elsewhere, bytes. */
  public synchronized long usedBytes() {
    now();
    return usedBytes;
  }
}
