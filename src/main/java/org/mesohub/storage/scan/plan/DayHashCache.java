package org.mesohub.storage.scan.plan;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.hash.Sha256;

/**
 * Caches the hash of each day's runs for as long as the day is unchanged in the catalogue: days are
 * read far more often than they change.
 */
public final class DayHashCache {
  private static final int RUN_BYTES = 2 * Long.BYTES + ChunkId.BYTES;

  private static final int RANGES_MAX = 256;

  private final DaysMemo<List<Day>, byte[]> ranges = new DaysMemo<>(RANGES_MAX);
  private final Cache<List<RunRef>, byte[]> names = Caffeine.newBuilder().weakKeys().build();

  final RecentVersions recent;

  public DayHashCache(ChunkSource chunks) {
    this.recent = new RecentVersions(chunks);
  }

  /** SHA-256 of the runs of a day: their commits with the hashes of their content. */
  byte[] of(DayEntry day) {
    return names.get(day.runs(), DayHashCache::hash);
  }

  /** SHA-256 of the days of a closed range with their runs. */
  byte[] of(CatalogueState at, Day first, Day last) {
    return ranges
        .of(at)
        .computeIfAbsent(
            List.of(first, last),
            absent -> {
              MessageDigest digest = Sha256.newDigest();
              addDays(at, first, last, digest);
              return digest.digest();
            });
  }

  /** Adds the number and the hash of each day of a closed range to a digest. */
  void addDays(CatalogueState at, Day first, Day last, MessageDigest digest) {
    ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
    for (Map.Entry<Day, DayEntry> day : at.daysBetween(first, last)) {
      digest.update(number.putLong(0, day.getKey().epochDay()).array());
      digest.update(of(day.getValue()));
    }
  }

  private static byte[] hash(List<RunRef> runs) {
    ByteBuffer all = ByteBuffer.allocate(runs.size() * RUN_BYTES);
    for (RunRef run : runs) {
      ChunkId content =
          run.body() instanceof RunRef.Body.Stored stored
              ? stored.manifest()
              : ((RunRef.Body.Inline) run.body()).id();
      all.putLong(run.commit()).putLong(run.commitTimeMicros()).put(content.hash());
    }
    return ChunkId.of(all.array()).hash();
  }
}
