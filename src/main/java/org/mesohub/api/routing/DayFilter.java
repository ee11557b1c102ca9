package org.mesohub.api.routing;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import orestes.bloomfilter.BloomFilter;
import orestes.bloomfilter.FilterBuilder;
import orestes.bloomfilter.HashProvider.HashMethod;
import orestes.bloomfilter.memory.BloomFilterMemory;
import org.jspecify.annotations.Nullable;

/**
 * A Bloom filter (Orestes) of UTC days, of (UTC day, network) pairs, and of days with objects:
 * there are no false negatives, and 1 % false positives at its design capacity. Two clusters read
 * each other's filters, so bits and hashes are the same in every release: key bytes are the epoch
 * day as 4 bytes, big-endian, and the network in UTF-8 after it, hashed by Murmur3 as Kirsch and
 * Mitzenmacher combine it (2006). Not thread-safe while keys are added.
 */
public final class DayFilter {
  /** False-positive rate of a filter at its design capacity. */
  public static final double FALSE_POSITIVES = 0.01;

  /** Fraction of set bits above which a filter is treated as matching everything. */
  public static final double SATURATED = 0.65;

  /** Largest filter of a peer that is accepted: 60 million keys. */
  public static final int BITS_MAX = 1 << 29;

  public static final int HASHES_MAX = 32;

  /** The pseudo-network under which days with objects are added; not a valid network name. */
  private static final String OBJECTS = "\0objects";

  private static final HashMethod HASH = HashMethod.Murmur3KirschMitzenmacher;

  private final BloomFilterMemory<String> bits;
  private int set;

  /** Caches the result of {@link #words} for subscribers that receive the filter together. */
  private WeakReference<byte[]> words = new WeakReference<>(null);

  private DayFilter(BloomFilterMemory<String> bits) {
    this.bits = bits;
    this.set = bits.getBitSet().cardinality();
  }

  /**
   * An empty filter.
   *
   * @param keys design capacity: the number of keys that sets half of the bits
   */
  public static DayFilter empty(int keys) {
    if (keys < 1) {
      throw new IllegalArgumentException("a filter is made for at least one key, got " + keys);
    }
    int size = FilterBuilder.optimalM(keys, FALSE_POSITIVES);
    return empty(size, FilterBuilder.optimalK(keys, size));
  }

  private static DayFilter empty(int bits, int hashes) {
    BloomFilter<String> filter =
        new FilterBuilder(bits, hashes).hashFunction(HASH).buildBloomFilter();
    return new DayFilter((BloomFilterMemory<String>) filter);
  }

  /**
   * Deserializes a filter received from another cluster.
   *
   * @param bits number of bits, 1 to {@link #BITS_MAX}
   * @param hashes hashes of each key, 1 to {@link #HASHES_MAX}
   * @param words the bits, eight to a byte, the lowest first; trailing zero bytes may be left out
   * @throws IllegalArgumentException if an argument is out of range
   */
  public static DayFilter of(int bits, int hashes, byte[] words) {
    if (bits < 1 || bits > BITS_MAX || hashes < 1 || hashes > HASHES_MAX) {
      throw new IllegalArgumentException(
          "a filter of %d bits and %d hashes: expected 1 to %d and 1 to %d"
              .formatted(bits, hashes, BITS_MAX, HASHES_MAX));
    }
    BitSet set = BitSet.valueOf(words);
    if (set.length() > bits) {
      throw new IllegalArgumentException(
          "bit %d is set in a filter of %d bits".formatted(set.length() - 1, bits));
    }
    DayFilter filter = empty(bits, hashes);
    filter.bits.setBitSet(set);
    return new DayFilter(filter.bits);
  }

  /** Adds a day that has rows of any network. */
  void add(int epochDay) {
    addRaw(key(epochDay, ""));
  }

  void add(int epochDay, String network) {
    addRaw(key(epochDay, network));
  }

  void addObjects(int epochDay) {
    add(epochDay, OBJECTS);
  }

  private void addRaw(byte[] key) {
    if (bits.addRaw(key)) {
      set = -1;
      words.clear();
    }
  }

  /** Whether the day may have rows; false is definite. */
  public boolean mayHold(int epochDay) {
    return bits.contains(key(epochDay, ""));
  }

  /** Whether the network may have rows on the day; false is definite. */
  public boolean mayHold(int epochDay, String network) {
    return bits.contains(key(epochDay, network));
  }

  /** Whether the day may have objects; false is definite. */
  public boolean mayHoldObjects(int epochDay) {
    return mayHold(epochDay, OBJECTS);
  }

  /** The fraction of bits that are set. */
  public double fill() {
    if (set < 0) {
      set = bits.getBitSet().cardinality();
    }
    return set / (double) bits.getSize();
  }

  /** Whether the filter is too full to rule anything out. */
  public boolean isSaturated() {
    return fill() > SATURATED;
  }

  public int bits() {
    return bits.getSize();
  }

  public int hashes() {
    return bits.getHashes();
  }

  /** The serialized bits, in the format of {@link #of}. The caller must not modify them. */
  public byte[] words() {
    byte[] cached = words.get();
    if (cached == null) {
      cached = bits.getBitSet().toByteArray();
      words = new WeakReference<>(cached);
    }
    return cached;
  }

  /**
   * The delta from an earlier filter: the newly set bits, ascending. Null if the parameters differ
   * or a bit was cleared.
   */
  public int @Nullable [] since(DayFilter before) {
    if (bits() != before.bits() || hashes() != before.hashes()) {
      return null;
    }
    BitSet old = before.bits.getBitSet();
    BitSet current = bits.getBitSet();
    BitSet cleared = (BitSet) old.clone();
    cleared.andNot(current);
    if (!cleared.isEmpty()) {
      return null;
    }
    current.andNot(old);
    return current.stream().toArray();
  }

  /**
   * Returns a copy with additional bits set.
   *
   * @throws IllegalArgumentException if an index is outside the filter
   */
  public DayFilter with(int[] addedBits) {
    BitSet current = bits.getBitSet();
    for (int bit : addedBits) {
      if (bit < 0 || bit >= bits()) {
        throw new IllegalArgumentException("bit %d in a filter of %d bits".formatted(bit, bits()));
      }
      current.set(bit);
    }
    DayFilter filter = empty(bits(), hashes());
    filter.bits.setBitSet(current);
    return new DayFilter(filter.bits);
  }

  DayFilter copy() {
    return of(bits(), hashes(), words());
  }

  /** Encodes a key. The empty network, which is not a valid name, denotes the day itself. */
  private static byte[] key(int epochDay, String network) {
    byte[] name = network.getBytes(StandardCharsets.UTF_8);
    var key = new byte[Integer.BYTES + name.length];
    for (int i = 0; i < Integer.BYTES; i++) {
      key[i] = (byte) (epochDay >>> (24 - 8 * i));
    }
    System.arraycopy(name, 0, key, Integer.BYTES, name.length);
    return key;
  }
}
