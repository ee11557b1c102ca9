package org.mesohub.storage.placement;

import java.util.Optional;

/**
 * The high and low watermarks of a node's disk use. The gap between them (hysteresis) keeps a node
 * at its limit from changing state with every chunk. Immutable; {@link #after} gives the next
 * state.
 *
 * <pre>
 *   used:    0 ────────── freed mark ──── full mark = capacity − reserve ──── capacity
 *                 room again below          full from here
 * </pre>
 *
 * @param capacityBytes what the node may take of its disk; {@link Long#MAX_VALUE}: all of it
 * @param full whether nothing more is stored
 * @param why the limit that was met; empty while there is room
 */
public record Room(long capacityBytes, boolean full, String why) {
  /** Free space of a disk below which its store takes nothing, whoever has filled it, bytes. */
  public static final long FREE_BYTES_MIN = 64L << 20;

  /** Smallest reserve of a disk, bytes: a full node must still be able to write, to free space. */
  private static final long DISK_RESERVE_BYTES_MIN = 2 * FREE_BYTES_MIN;

  /** Kept back for the log, compaction and what is under way: this share of the whole. */
  private static final int RESERVE_SHARE = 20;

  private static final long RESERVE_BYTES_MAX = 512L << 20;

  /** Smallest reserve of a capacity, bytes: a few of the largest log entries. */
  private static final long RESERVE_BYTES_MIN = 16L << 20;

  /** A full node has room again when a quarter of the reserve more is free. */
  private static final int HYSTERESIS_SHARE = 4;

  /** A node with room, as it starts. */
  public static Room of(long capacityBytes) {
    return new Room(capacityBytes, false, "");
  }

  /**
   * What a measurement makes of it.
   *
   * @param usedBytes what the node takes of its disk
   * @param diskFreeBytes what the disk has left for it
   * @param diskBytes size of the disk
   */
  public Room after(long usedBytes, long diskFreeBytes, long diskBytes) {
    long reserve = reserve(capacityBytes);
    long diskReserve = diskReserve(diskBytes);
    long more = full ? reserve / HYSTERESIS_SHARE : 0;
    long diskMore = full ? diskReserve / HYSTERESIS_SHARE : 0;
    if (usedBytes > capacityBytes - reserve - more) {
      return new Room(
          capacityBytes,
          true,
          "the node uses %s of its capacity of %s, of which %s is reserved"
              .formatted(mib(usedBytes), mib(capacityBytes), mib(reserve)));
    }
    if (diskFreeBytes < diskReserve + diskMore) {
      return new Room(
          capacityBytes,
          true,
          "the node's disk has %s left, of which %s is reserved"
              .formatted(mib(diskFreeBytes), mib(diskReserve)));
    }
    return of(capacityBytes);
  }

  /**
   * Whether files may be written that are gone again soon: on a full node they may take half of
   * what it keeps back.
   */
  public boolean lends(long usedBytes, long diskFreeBytes, long diskBytes) {
    return usedBytes <= capacityBytes - reserve(capacityBytes) / 2
        && diskFreeBytes >= diskReserve(diskBytes) / 2;
  }

  /** What a node that has room can store before {@link #after} finds it full, bytes. */
  public long spareBytes(long usedBytes, long diskFreeBytes, long diskBytes) {
    long ofCapacity = capacityBytes - reserve(capacityBytes) - usedBytes;
    return Math.max(0, Math.min(ofCapacity, diskFreeBytes - diskReserve(diskBytes)));
  }

  /** The limit met; empty while there is room. */
  public Optional<String> shortage() {
    return full ? Optional.of(why) : Optional.empty();
  }

  private static long reserve(long bytes) {
    return Math.clamp(bytes / RESERVE_SHARE, RESERVE_BYTES_MIN, RESERVE_BYTES_MAX);
  }

  private static long diskReserve(long diskBytes) {
    return Math.max(DISK_RESERVE_BYTES_MIN, reserve(diskBytes));
  }

  private static String mib(long bytes) {
    return (bytes >> 20) + " MiB";
  }
}
