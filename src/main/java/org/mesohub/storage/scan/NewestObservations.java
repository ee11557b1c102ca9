package org.mesohub.storage.scan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.latest.NetworkTimeScan;

/**
 * Finds the time of each network's newest observation that is not in the future. The catalogue
 * lists the networks of each day, so only a network's last day is read, and only when that day has
 * changed. Not thread-safe; blocks on storage.
 */
public final class NewestObservations {
  /**
   * The outcome of a search.
   *
   * @param timeMicros by network; empty where a chunk that may hold the row cannot be read
   * @param omitted networks beyond the limit, which are those with the oldest last days
   */
  public record Result(SortedMap<String, OptionalLong> timeMicros, int omitted) {}

  private final ChunkSource chunks;
  private final QueryEngine engine;
  private final int networksMax;

  /** The scans that the last search used, by the fingerprint of their input. */
  private Map<String, NetworkTimeScan> cached = Map.of();

  public NewestObservations(ChunkSource chunks, int networksMax) {
    this.chunks = chunks;
    this.engine = new QueryEngine(chunks);
    this.networksMax = networksMax;
  }

  /** Searches a pinned state, and passes the failures of reads to {@code unreadable}. */
  public Result find(CatalogueState at, long nowMicros, Consumer<RuntimeException> unreadable) {
    var found = new HashMap<String, OptionalLong>();
    var omitted = new HashSet<String>();
    var used = new HashMap<String, NetworkTimeScan>();
    for (Map.Entry<Day, DayEntry> day :
        at.days().headMap(Day.of(nowMicros), true).descendingMap().entrySet()) {
      List<String> pending =
          day.getValue().present().stream().filter(name -> !found.containsKey(name)).toList();
      if (pending.isEmpty() || found.size() == networksMax) {
        omitted.addAll(pending);
        continue;
      }
      var rows = Selection.ALL.withRange(day.getKey().range()).withNetworks(Set.copyOf(pending));
      String fingerprint = engine.fingerprint(at, Query.of(rows), true);
      NetworkTimeScan scan = cached.get(fingerprint);
      if (scan == null || !scan.isValidAt(nowMicros)) {
        scan = NetworkTimeScan.run(chunks, at, rows, nowMicros, unreadable);
      }
      used.put(fingerprint, scan);
      for (Map.Entry<String, OptionalLong> network : scan.times().entrySet()) {
        if (found.size() < networksMax) {
          found.put(network.getKey(), network.getValue());
        } else {
          omitted.add(network.getKey());
        }
      }
    }
    cached = used;
    return new Result(new TreeMap<>(found), omitted.size());
  }
}
