package org.mesohub.storage.segment.chunk;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.mesohub.observation.Meanings;
import org.mesohub.storage.segment.Origin;

/**
 * A long origin table as pairs of indexes into its distinct commits and its distinct sources. Rows
 * of single-row puts have an origin each, which takes 4 bytes here and 160 as objects. Immutable.
 */
public final class PackedOrigins extends AbstractList<Origin> implements RandomAccess {
  /** Heap of an origin, or of the meaning of a heading, unless their texts are long. */
  private static final int OBJECT_BYTES = 200;

  /** Shorter tables stay objects, which are read without allocation. */
  private static final int PACKED_MIN = 256;

  /** Per distinct commit: the commit, the commit at the origin, and its time. */
  private final long[] stamps;

  private final List<Origin> sources;
  private final char[] stampOf;
  private final char[] sourceOf;

  /** Own and foreign origins share none, because they are resolved differently. */
  private record Stamp(long commit, long originCommit, long timeMicros, boolean isOwn) {
    static Stamp of(Origin origin) {
      return new Stamp(
          origin.commit(),
          origin.originCommit(),
          origin.originTimeMicros(),
          origin.cluster().isEmpty());
    }
  }

  private record Source(String cluster, String source, String licence, Meanings meanings) {}

  private PackedOrigins(long[] stamps, List<Origin> sources, char[] stampOf, char[] sourceOf) {
    this.stamps = stamps;
    this.sources = sources;
    this.stampOf = stampOf;
    this.sourceOf = sourceOf;
  }

  /** A table of the next {@code count} origins, at most 65,536; packed if it is long. */
  static List<Origin> read(int count, Supplier<Origin> next) {
    List<Origin> kept = new ArrayList<>();
    if (count < PACKED_MIN) {
      for (int i = 0; i < count; i++) {
        kept.add(next.get());
      }
      return List.copyOf(kept);
    }
    Map<Stamp, Integer> stamps = new HashMap<>();
    Map<Source, Integer> sources = new HashMap<>();
    var stampOf = new char[count];
    var sourceOf = new char[count];
    for (int i = 0; i < count; i++) {
      Origin origin = next.get();
      Stamp stamp = Stamp.of(origin);
      var source =
          new Source(origin.cluster(), origin.source(), origin.licence(), origin.meanings());
      stampOf[i] = position(stamps, stamp);
      sourceOf[i] = position(sources, source);
      if (sourceOf[i] == kept.size()) {
        kept.add(origin);
      }
    }
    var flat = new long[3 * stamps.size()];
    stamps.forEach((stamp, at) -> set(flat, at, stamp));
    return new PackedOrigins(flat, List.copyOf(kept), stampOf, sourceOf);
  }

  private static <K> char position(Map<K, Integer> positions, K key) {
    return (char) positions.computeIfAbsent(key, k -> positions.size()).intValue();
  }

  private static void set(long[] stamps, int at, Stamp stamp) {
    stamps[3 * at] = stamp.commit;
    stamps[3 * at + 1] = stamp.originCommit;
    stamps[3 * at + 2] = stamp.timeMicros;
  }

  /** The table with {@link Origin#resolve} applied to each origin. */
  public PackedOrigins resolve(long commit, long commitTimeMicros) {
    var resolved = new long[stamps.length];
    int next = 0; // stamps are numbered in the order of their first origins
    for (int i = 0; i < size(); i++) {
      if (stampOf[i] == next) {
        set(resolved, next++, Stamp.of(get(i).resolve(commit, commitTimeMicros)));
      }
    }
    return new PackedOrigins(resolved, sources, stampOf, sourceOf);
  }

  /** Estimated heap of a table that {@link #read} returned, and of its resolved form. */
  public static int heapBytes(List<Origin> table) {
    return table instanceof PackedOrigins packed
        ? 2 * Character.BYTES * packed.size()
            + 2 * Long.BYTES * packed.stamps.length
            + heapBytes(packed.sources)
        : OBJECT_BYTES
            * (table.size()
                + table.stream()
                    .map(Origin::meanings)
                    .distinct()
                    .mapToInt(one -> one.fields().size())
                    .sum());
  }

  @Override
  public Origin get(int index) {
    return origin(stampOf[index], sources.get(sourceOf[index]));
  }

  private Origin origin(int stamp, Origin texts) {
    return texts.stamped(
        stamps[3 * stamp], texts.cluster(), stamps[3 * stamp + 1], stamps[3 * stamp + 2]);
  }

  @Override
  public int size() {
    return stampOf.length;
  }
}
