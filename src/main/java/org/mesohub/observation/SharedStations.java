package org.mesohub.observation;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Station keys made lately, so that the dictionaries of a hundred open chunks share theirs: the
 * same twenty thousand stations report every hour. A few places per hash, without locks: keys are
 * immutable, and whoever loses a race has made an equal one. Goes with the last that uses it.
 */
public final class SharedStations {
  /** Places; a power of two. Full, it takes about 5 MB. */
  private static final int PLACES = 1 << 16;

  /**
   * Places that a key may have, a power of two. With one, a quarter of twenty thousand stations
   * would push each other out, and be made anew for every chunk.
   */
  private static final int WAYS = 8;

  /** Fractional part of the golden ratio: ids that differ in their last letter go far apart. */
  private static final int GOLDEN = 0x9E3779B9;

  private static WeakReference<SharedStations> current = new WeakReference<>(new SharedStations());

  private final @Nullable StationKey[] keys = new StationKey[PLACES];

  private SharedStations() {}

  /** The keys that are shared now. */
  public static synchronized SharedStations current() {
    SharedStations known = current.get();
    if (known == null) {
      known = new SharedStations();
      current = new WeakReference<>(known);
    }
    return known;
  }

  /** The key of a network and the id in {@code [from, to)}. */
  public StationKey key(String network, byte[] ids, int from, int to) {
    int hash = network.hashCode();
    for (int i = from; i < to; i++) {
      hash = 31 * hash + ids[i];
    }
    int first = (hash * GOLDEN) >>> Integer.numberOfLeadingZeros(PLACES - 1);
    int place = first;
    for (int way = 0; way < WAYS; way++) {
      StationKey known = keys[first ^ way];
      if (known == null) {
        place = first ^ way;
        break;
      }
      if (isId(known.station(), ids, from, to) && known.network().equals(network)) {
        return known;
      }
    }
    var made = new StationKey(network, new String(ids, from, to - from, StandardCharsets.UTF_8));
    keys[place] = made;
    return made;
  }

  /** Whether an id has these bytes; false also for one that is not ASCII. */
  private static boolean isId(String id, byte[] ids, int from, int to) {
    if (id.length() != to - from) {
      return false;
    }
    for (int i = from; i < to; i++) {
      if (id.charAt(i - from) != ids[i]) {
        return false;
      }
    }
    return true;
  }
}
