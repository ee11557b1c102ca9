package org.mesohub.web.mesonet;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.mesohub.web.Site;

/**
 * Finds stations by current or former id, in any letter case, without a scan of a long station
 * list. Immutable.
 */
final class SiteIndex {
  /** Shorter lists are scanned. */
  private static final int SITES_MIN = 512;

  /** By the identity of a list, which is cached and never modified. */
  private static final Cache<List<Site>, SiteIndex> INDEXES =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  /** Ascending; the hash of an id in the high half, and its position in the low half. */
  private final long[] entries;

  private SiteIndex(List<Site> sites) {
    LongStream.Builder all = LongStream.builder();
    for (int position = 0; position < sites.size(); position++) {
      Site site = sites.get(position);
      all.add(hash(site.key().station()) | position);
      for (String id : site.formerIds()) {
        all.add(hash(id) | position);
      }
    }
    entries = all.build().sorted().toArray();
  }

  /** At least the sites with one of some ids, in the order of the list. */
  static Stream<Site> candidates(List<Site> all, List<String> ids) {
    if (all.size() < SITES_MIN) {
      return all.stream();
    }
    SiteIndex index = INDEXES.get(all, SiteIndex::new);
    var positions = new BitSet();
    ids.forEach(id -> index.mark(hash(id), positions));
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
