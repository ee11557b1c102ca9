package org.mesohub.node.host;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.store.DiskSpace;

/**
 * States how much a full node must free. It has to get below the low watermark of every limit, not
 * only of the one that it reached.
 */
final class SpaceDeficit {
  private static final long MIB_MAX = 1L << 40;

  private SpaceDeficit() {}

  /** Adds the amounts to the reason of a full room. */
  static Room explain(Room full, long usedBytes, DiskSpace dataDisk, DiskSpace databaseDisk) {
    List<String> amounts = new ArrayList<>();
    add(amounts, "of its capacity", n -> !full.after(usedBytes - n, Long.MAX_VALUE, 0).full());
    add(amounts, "on its data disk", n -> suffices(dataDisk, n));
    add(amounts, "on MongoDB's disk", n -> suffices(databaseDisk, n));
    return new Room(
        full.capacityBytes(),
        true,
        "%s, and %s must be freed before puts resume ('mesohub delete --purge' frees space; a plain delete does not)"
            .formatted(full.why(), String.join(" and ", amounts)));
  }

  private static boolean suffices(DiskSpace disk, long freedBytes) {
    var full = new Room(Long.MAX_VALUE, true, "");
    return !full.after(0, disk.usableBytes() + freedBytes, disk.totalBytes()).full();
  }

  /** Bisects for the least sufficient amount, so that only {@link Room} defines the watermarks. */
  private static void add(List<String> amounts, String where, LongPredicate sufficesBytes) {
    if (sufficesBytes.test(0)) {
      return;
    }
    long tooLittle = 0;
    long enough = MIB_MAX;
    while (enough - tooLittle > 1) {
      long middle = (tooLittle + enough) / 2;
      if (sufficesBytes.test(middle << 20)) {
        enough = middle;
      } else {
        tooLittle = middle;
      }
    }
    amounts.add(enough + " MiB " + where);
  }
}
