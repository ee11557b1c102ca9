package org.mesohub.storage.scan;

/**
 * A set of non-zero hashes that resizes incrementally, because all puts wait for the thread that
 * adds to it. A small set is one open-addressing table. A large one is sharded by the highest bits,
 * and each shard doubles at a different load factor, which staggers the rehashing. For one thread.
 */
final class KeyHashSet {
  private static final int SLOTS_MIN = 32;

  /** One table grows no further, but falls into parts. */
  private static final int SINGLE_SLOTS_MAX = 1 << 16;

  private static final int PART_BITS = 7;
  private static final int PARTS = 1 << PART_BITS;

  /**
   * Part p doubles when (FILL_FIRST + p) / FILL_WHOLE of it are taken: between 56 and 81 %. That is
   * beyond a half by more than chance makes parts differ, so a power of two has room for as many.
   */
  private static final long FILL_FIRST = 288;

  private static final long FILL_WHOLE = 512;

  private int[][] tables = {new int[SLOTS_MIN]};
  private int[] counts = new int[1];
  private int slots = SLOTS_MIN;

  /** Hashes there is room for, 8 bytes each: what counts, as many sets have a hash or two. */
  int room() {
    return slots / 2;
  }

  /** Whether it takes more than an empty one. */
  boolean hasGrown() {
    return slots > SLOTS_MIN;
  }

  boolean has(int hash) {
    int[] table = tables[partOf(hash)];
    return table[place(table, hash)] == hash;
  }

  void add(int hash) {
    if (isFull(partOf(hash))) {
      grow(partOf(hash));
    }
    put(hash);
  }

  private int partOf(int hash) {
    return (hash >>> (Integer.SIZE - PART_BITS)) & (tables.length - 1);
  }

  /** Where a hash is, or the free slot where it belongs. */
  private static int place(int[] table, int hash) {
    int at = hash & (table.length - 1);
    while (table[at] != 0 && table[at] != hash) {
      at = (at + 1) & (table.length - 1);
    }
    return at;
  }

  private void put(int hash) {
    int part = partOf(hash);
    int at = place(tables[part], hash);
    if (tables[part][at] == 0) {
      tables[part][at] = hash;
      counts[part]++;
    }
  }

  private boolean isFull(int part) {
    long fill = tables.length == 1 ? FILL_WHOLE / 2 : FILL_FIRST + part;
    return counts[part] * FILL_WHOLE >= tables[part].length * fill;
  }

  private void grow(int part) {
    int[] old = tables[part];
    if (tables.length == 1 && old.length == SINGLE_SLOTS_MAX) {
      tables = new int[PARTS][2 * old.length / PARTS];
      counts = new int[PARTS];
    } else {
      tables[part] = new int[2 * old.length];
      counts[part] = 0;
    }
    slots += old.length;
    for (int hash : old) {
      if (hash != 0) {
        add(hash);
      }
    }
  }
}
