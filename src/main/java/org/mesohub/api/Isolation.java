package org.mesohub.api;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.observation.StationKey;

/** Keeps the stations that fail from stopping work on the others. */
public final class Isolation {
  /**
   * Bounds the attempts for a network in which many stations fail, as after the loss of a chunk.
   */
  private static final int SPLITS_MAX = 128;

  private Isolation() {}

  /** Whether the rows or records of a station may cause a failure, unlike an outage or a limit. */
  public static boolean concernsStations(ApiException failure) {
    return switch (failure.reason()) {
      case INVALID, CORRUPT, INTERNAL -> true;
      default -> false;
    };
  }

  /**
   * Runs work on all stations at once. After a failure it repeats it for each network, and then for
   * halves, until single stations fail. Beyond {@link #SPLITS_MAX} splits in a network, a part
   * fails as a whole.
   *
   * @param work must discard what a failed attempt has left behind
   * @param concernsStations any other failure is thrown
   * @return the stations that failed
   */
  public static SortedMap<StationKey, RuntimeException> run(
      Collection<StationKey> stations,
      Consumer<List<StationKey>> work,
      Predicate<RuntimeException> concernsStations) {
    var failures = new TreeMap<StationKey, RuntimeException>();
    var splits = new HashMap<String, Integer>();
    var parts = new ArrayDeque<List<StationKey>>();
    if (!stations.isEmpty()) {
      parts.add(stations.stream().sorted().toList());
    }
    while (!parts.isEmpty()) {
      List<StationKey> part = parts.remove();
      try {
        work.accept(part);
      } catch (RuntimeException e) {
        if (Thread.currentThread().isInterrupted() || !concernsStations.test(e)) {
          throw e;
        }
        var byNetwork = part.stream().collect(Collectors.groupingBy(StationKey::network));
        if (byNetwork.size() > 1) {
          parts.addAll(byNetwork.values());
        } else if (part.size() > 1
            && splits.merge(part.get(0).network(), 1, Integer::sum) <= SPLITS_MAX) {
          parts.add(part.subList(0, part.size() / 2));
          parts.add(part.subList(part.size() / 2, part.size()));
        } else {
          part.forEach(station -> failures.put(station, e));
        }
      }
    }
    return failures;
  }
}
