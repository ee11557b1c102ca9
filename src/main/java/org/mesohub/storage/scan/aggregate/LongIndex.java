package org.mesohub.storage.scan.aggregate;

import java.util.Arrays;

/** Numbers distinct longs from 0, in the order of their first occurrence. */
final class LongIndex {
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /** Open addressing, at most half full: a key's number plus one, or 0. */
  private int[] slots = new int[32];

  private long[] keys = new long[16];
  private int size;

  int number(long key) {
    int slot = slot(key);
    if (slots[slot] != 0) {
      return slots[slot] - 1;
    }
    if (size == keys.length) {
      grow();
      slot = slot(key);
    }
    keys[size] = key;
    slots[slot] = ++size;
    return size - 1;
  }

  private int slot(long key) {
    int mask = slots.length - 1;
    int slot = (int) ((key * GOLDEN_RATIO) >>> Long.numberOfLeadingZeros(mask));
    while (slots[slot] != 0 && keys[slots[slot] - 1] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    keys = Arrays.copyOf(keys, 2 * size);
    slots = new int[4 * size];
    for (int number = 0; number < size; number++) {
      slots[slot(keys[number])] = number + 1;
    }
  }

  void clear() {
    Arrays.fill(slots, 0);
    size = 0;
  }

  long key(int number) {
    return keys[number];
  }

  int size() {
    return size;
  }

  long bytes() {
    return (long) Integer.BYTES * slots.length + (long) Long.BYTES * keys.length;
  }
}
