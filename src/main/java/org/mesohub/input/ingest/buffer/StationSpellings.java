package org.mesohub.input.ingest.buffer;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.Selection;

/**
 * Compares the station ids of puts with the known ones. Ids that differ only in Unicode
 * normalization get one spelling, and those that differ only by case a warning. Thread-safe.
 */
@Internal
public final class StationSpellings {
  private static final int KEYS_MAX = 20_000;

  /** Ids that differ only by case are neighbours. */
  private static final Comparator<StationKey> BY_LETTERS =
      Comparator.comparing(StationKey::network)
          .thenComparing(StationKey::station, String.CASE_INSENSITIVE_ORDER)
          .thenComparing(StationKey::station);

  private final Function<Selection, List<StationInfo>> directory;
  private final Supplier<List<StationInfo>> lastListed;
  private final Cache<StationKey, StationKey> resolved =
      Caffeine.newBuilder().maximumSize(KEYS_MAX).expireAfterWrite(Duration.ofHours(1)).build();
  private final NavigableSet<StationKey> known = new TreeSet<>(BY_LETTERS);
  private int listedCount;

  /**
   * @param directory lists the stations that have rows or records; blocks
   * @param lastListed an earlier list of all stations; does not block
   */
  public StationSpellings(
      Function<Selection, List<StationInfo>> directory, Supplier<List<StationInfo>> lastListed) {
    this.directory = directory;
    this.lastListed = lastListed;
  }

  static boolean hasOtherForms(StationKey key) {
    return StationKey.unicodeForms(key.station()).size() > 1;
  }

  /**
   * The key to store for each one that has other forms: the form that is stored already, so that no
   * series splits, or else the one that was put first. Blocks if there is such a key.
   */
  Map<StationKey, StationKey> resolve(Stream<StationKey> keys) {
    return resolved.getAll(keys.filter(StationSpellings::hasOtherForms).toList(), this::lookUp);
  }

  private Map<StationKey, StationKey> lookUp(Set<? extends StationKey> keys) {
    List<StationSelector> named =
        keys.stream()
            .flatMap(key -> key.forms().stream())
            .map(key -> new StationSelector(key.network(), key.station()))
            .toList();
    Set<StationKey> stored =
        directory.apply(Selection.ALL.withStations(named)).stream()
            .flatMap(StationInfo::keys)
            .collect(Collectors.toSet());
    Map<StationKey, StationKey> found = new HashMap<>();
    for (StationKey key : keys) {
      List<StationKey> forms = key.forms();
      StationKey spelling =
          stored.contains(key)
              ? key
              : forms.stream().filter(stored::contains).findFirst().orElse(null);
      // The entry of the composed form decides between the forms of a new id.
      found.put(
          key,
          spelling != null
              ? spelling
              : resolved.get(forms.get(0), composed -> keys.contains(composed) ? composed : key));
    }
    return found;
  }

  /** Warns of each new id that differs only by case from a known one, or one of the same put. */
  synchronized void checkCase(
      Collection<StationKey> keys, boolean isDryRun, Consumer<Notice> warn) {
    if (known.size() > 2 * KEYS_MAX) {
      known.clear();
      listedCount = 0;
    }
    List<StationInfo> listed = lastListed.get();
    if (listed.size() != listedCount && listed.size() <= KEYS_MAX && !known.containsAll(keys)) {
      listed.forEach(info -> known.add(info.key()));
      listedCount = listed.size();
    }
    List<StationKey> added = keys.stream().filter(key -> !known.contains(key)).distinct().toList();
    for (StationKey key : added) {
      known.add(key);
      Stream.of(known.lower(key), known.higher(key))
          .filter(other ->
              other != null
                  && other.network().equals(key.network())
                  && other.station().equalsIgnoreCase(key.station()))
          .findFirst()
          .ifPresent(other -> warn.accept(ChangeCode.STATION_DIFFERS_BY_CASE.of(key, other)));
    }
    if (isDryRun) {
      added.forEach(known::remove);
    }
  }
}
