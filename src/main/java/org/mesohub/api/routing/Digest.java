package org.mesohub.api.routing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The summary of its holdings that a cluster publishes to peers.
 *
 * @param cluster id of the cluster described, which need not be the one that forwarded the digest
 * @param generation increases whenever the filter is rebuilt, which may clear bits
 * @param version the catalogue version; increases with every commit that changes a day
 * @param completeToMicros rows that were acknowledged before this instant are in the filter,
 *     microseconds since 1970
 * @param firstDay first epoch day with rows
 * @param lastDay last epoch day with rows; before {@code firstDay} when there are none
 * @param networks networks with rows on any day
 * @param filter days and (day, network) pairs with rows, and days with objects
 * @param objects whether there are objects
 */
public record Digest(
    String cluster,
    long generation,
    long version,
    long completeToMicros,
    int firstDay,
    int lastDay,
    SortedSet<String> networks,
    DayFilter filter,
    boolean objects) {
  /** The pseudo-network by which sharing policies refer to all objects. */
  public static final String OBJECTS = "objects";

  /** A range of more days than this is assumed to match, without probing the filter. */
  private static final int DAYS_MAX = 4_096;

  /** Returns a copy for a later catalogue version with unchanged holdings. */
  public Digest at(long laterVersion) {
    return new Digest(
        cluster,
        generation,
        laterVersion,
        completeToMicros,
        firstDay,
        lastDay,
        networks,
        filter,
        objects);
  }

  /** Returns a copy that uses an equivalent filter instance. */
  public Digest with(DayFilter equivalent) {
    return holding(networks, equivalent, objects);
  }

  /** Returns a copy of the same version and range of days with other holdings. */
  public Digest holding(SortedSet<String> names, DayFilter days, boolean hasObjects) {
    return new Digest(
        cluster, generation, version, completeToMicros, firstDay, lastDay, names, days, hasObjects);
  }

  /** Returns a copy that does not list the hidden networks. Their bits stay in the filter. */
  public Digest without(SortedSet<String> hidden) {
    boolean objectsVisible = objects && !hidden.contains(OBJECTS);
    if (objectsVisible == objects && Collections.disjoint(hidden, networks)) {
      return this;
    }
    var visible = new TreeSet<>(networks);
    visible.removeAll(hidden);
    return holding(Collections.unmodifiableSortedSet(visible), filter, objectsVisible);
  }

  /**
   * The checksum by which clusters compare digests: CRC-32C of the filter, bits, hashes, first and
   * last day, the networks with a zero byte after each, and a byte 1 if there are objects.
   */
  public int sum() {
    var sum = new CRC32C();
    sum.update(filter.words());
    sum.update(
        ByteBuffer.allocate(4 * Integer.BYTES)
            .putInt(filter.bits())
            .putInt(filter.hashes())
            .putInt(firstDay)
            .putInt(lastDay)
            .flip());
    for (String network : networks) {
      sum.update(network.getBytes(StandardCharsets.UTF_8));
      sum.update(0);
    }
    if (objects) {
      sum.update(1);
    }
    return (int) sum.getValue();
  }

  /** Whether the network may have rows on the day, as of this digest's version. */
  public boolean mayHold(int epochDay, String network) {
    return filter.isSaturated()
        || (networks.contains(network) && filter.mayHold(epochDay, network));
  }

  /** Whether the day may have any rows, as of this digest's version. */
  public boolean mayHold(int epochDay) {
    return filter.isSaturated() || filter.mayHold(epochDay);
  }

  /** Whether an inclusive range of days may have objects, as of this digest's version. */
  public boolean mayHoldObjects(int first, int last) {
    if (!objects || last < first) {
      return false;
    }
    if (filter.isSaturated() || (long) last - first >= DAYS_MAX) {
      return true;
    }
    for (int day = first; day <= last; day++) {
      if (filter.mayHoldObjects(day)) {
        return true;
      }
    }
    return false;
  }
}
