package org.mesohub.storage.scan.directory;

import com.github.benmanes.caffeine.cache.Interner;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.segment.ChunkId;

/** The summed stations of consecutive {@link ListedChunks}, in 32 bytes each. Immutable. */
public final class StationSegment {
  private static final Interner<StationSummary> TEMPLATES = Interner.newWeakInterner();

  private final List<ChunkId> names;

  /** Summaries without rows and moved to time 0, which segments share unless a station changes. */
  private final StationSummary[] templates;

  /** Of the ids without their networks, so that a search touches few templates. */
  private final int[] idHashes;

  private final long[] firstMicros;
  private final long[] lastMicros;
  private final long[] rows;

  public StationSegment(List<ChunkId> names, Collection<StationSummary> stations) {
    this.names = names;
    this.templates =
        stations.stream()
            .map(one -> TEMPLATES.intern(moved(one, 0, 0, 0)))
            .toArray(StationSummary[]::new);
    this.idHashes = stations.stream().mapToInt(one -> one.key().station().hashCode()).toArray();
    this.firstMicros = stations.stream().mapToLong(StationSummary::firstMicros).toArray();
    this.lastMicros = stations.stream().mapToLong(StationSummary::lastMicros).toArray();
    this.rows = stations.stream().mapToLong(StationSummary::rows).toArray();
  }

  /** The names of its chunks; it is valid while these follow each other in the catalogue. */
  public List<ChunkId> names() {
    return names;
  }

  public void forEach(Predicate<StationKey> wanted, Consumer<StationSummary> action) {
    forEach(Set.of(), wanted, action);
  }

  /**
   * @param ids those of all wanted stations; empty if they are unknown
   */
  @Internal
  public void forEach(
      Set<String> ids, Predicate<StationKey> wanted, Consumer<StationSummary> action) {
    int[] hashes = ids.stream().mapToInt(String::hashCode).sorted().toArray();
    for (int i = 0; i < templates.length; i++) {
      if ((hashes.length == 0 || Arrays.binarySearch(hashes, idHashes[i]) >= 0)
          && wanted.test(templates[i].key())) {
        action.accept(moved(templates[i], firstMicros[i], lastMicros[i], rows[i]));
      }
    }
  }

  private static StationSummary moved(StationSummary one, long first, long last, long rows) {
    var places = new StationPlace[one.places().size()];
    for (int i = 0; i < places.length; i++) {
      StationPlace place = one.places().get(i);
      places[i] =
          new StationPlace(
              place.sinceMicros() - one.firstMicros() + first,
              place.latitude(),
              place.longitude(),
              place.elevation());
    }
    return new StationSummary(
        one.key(),
        first,
        last,
        rows,
        one.latitude(),
        one.longitude(),
        one.elevation(),
        one.variables(),
        List.of(places),
        one.positionAgeMicros(),
        one.elevationAgeMicros());
  }
}
