package org.mesohub.storage.segment.codec;

import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Scratch buffers of one encoder, reused from column to column: new arrays would have to be zeroed
 * and would miss the CPU cache. Not thread-safe.
 */
public final class EncodeScratch {
  private final ArrayDeque<long[]> longs = new ArrayDeque<>();
  private final ArrayDeque<int[]> ints = new ArrayDeque<>();
  private final ArrayDeque<int[]> zeros = new ArrayDeque<>();
  private final Stations stations = new Stations();

  /** A number per station that is forgotten without touching any. One user at a time. */
  public static final class Stations {
    /** Of the user who noted {@link #last}. */
    public int[] stamp = {};

    public long[] last = {};
    private int users;

    /** Forgets all numbers; gives the stamp of those noted from now on. */
    public int begin() {
      if (++users < 0) {
        Arrays.fill(stamp, 0);
        users = 1;
      }
      return users;
    }
  }

  /** Room for so many stations; what others noted there is of no use any more. */
  public Stations stations(int count) {
    if (stations.stamp.length < count) {
      stations.stamp = new int[count];
      stations.last = new long[count];
      stations.users = 0;
    }
    return stations;
  }

  /** At least so many numbers, of any value. */
  public long[] longs(int size) {
    long[] free = longs.pollFirst();
    return free == null || free.length < size ? new long[size] : free;
  }

  public void give(long[] free) {
    longs.addFirst(free);
  }

  /** At least so many numbers, of any value. */
  public int[] ints(int size) {
    int[] free = ints.pollFirst();
    return free == null || free.length < size ? new int[size] : free;
  }

  public void give(int[] free) {
    ints.addFirst(free);
  }

  /** At least so many zeros, so that who uses few places pays for few. */
  int[] zeros(int size) {
    int[] free = zeros.pollFirst();
    return free == null || free.length < size
        ? new int[Integer.highestOneBit(size - 1 | 1) << 1]
        : free;
  }

  /** Takes an array back whose places are all 0 again. */
  void giveZeros(int[] free) {
    zeros.addFirst(free);
  }
}
