package org.mesohub.http.wire;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.StationTimeline;

/**
 * Finds stations by any of their ids, in any letter case, or by latitude, without a scan of a long
 * station list. Immutable.
 */
public final class SiteIndex {
  /** Latitudes in degrees, with both bounds. */
  public record Band(double south, double north) {
    /** With all points within a distance, and a metre more for rounding errors. */
    public Band widened(double metres) {
      double degrees = Math.toDegrees((metres + 1) / Site.EARTH_RADIUS_METRES);
      return new Band(south - degrees, north + degrees);
    }
  }

  /** Shorter lists are scanned. */
  private static final int SITES_MIN = 512;

  /** By the identity of a list, which is cached and never modified. */
  private static final Cache<List<Site>, SiteIndex> INDEXES =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  /** Ascending; the hash of an id in the high half, and its position in the low half. */
  private final long[] entries;

  /** By position; NaN where it is unknown or may vary. */
  private final double[] latitudes;

  private SiteIndex(List<Site> sites) {
    latitudes = sites.stream().mapToDouble(SiteIndex::latitude).toArray();
    LongStream.Builder all = LongStream.builder();
    for (int position = 0; position < sites.size(); position++) {
      Site site = sites.get(position);
      all.add(hash(site.key().station()) | position);
      for (String id : otherIds(site)) {
        all.add(hash(id) | position);
      }
    }
    entries = all.build().sorted().toArray();
  }

  private static List<String> otherIds(Site site) {
    return site.timeline().equals(StationTimeline.NONE)
        ? List.of()
        : site.timeline().history().otherIds().toList();
  }

  private static double latitude(Site site) {
    return site.hasPosition() && site.timeline().equals(StationTimeline.NONE)
        ? Double.parseDouble(site.latitude())
        : Double.NaN;
  }

  /** At least the sites with one of some ids, in the order of the list. */
  public static Stream<Site> candidates(List<Site> all, List<String> ids) {
    return candidates(all, ids, null);
  }

  /** The same, and at least those that ever were in a band. */
  public static Stream<Site> candidates(List<Site> all, List<String> ids, @Nullable Band band) {
    if (all.size() < SITES_MIN) {
      return all.stream();
    }
    SiteIndex index = INDEXES.get(all, SiteIndex::new);
    var positions = new BitSet();
    ids.forEach(id -> index.mark(hash(id), positions));
    for (int i = 0; band != null && i < index.latitudes.length; i++) {
      if (!(index.latitudes[i] < band.south || index.latitudes[i] > band.north)) {
        positions.set(i);
      }
    }
    return positions.stream().mapToObj(all::get);
  }

  private void mark(long hash, BitSet positions) {
    int found = Arrays.binarySearch(entries, hash);
    for (int i = found < 0 ? -found - 1 : found;
        i < entries.length && (entries[i] ^ hash) >>> Integer.SIZE == 0;
        i++) {
      positions.set((int) entries[i]);
    }
  }

  /** Of the letters and digits that fold to ASCII, on which all ways of ignoring case agree. */
  private static long hash(String id) {
    int hash = 0;
    for (int i = 0; i < id.length(); i++) {
      char folded = Character.toLowerCase(Character.toUpperCase(id.charAt(i)));
      hash = folded >= '0' && folded <= 'z' ? 31 * hash + folded : hash;
    }
    return (long) hash << Integer.SIZE;
  }
}
