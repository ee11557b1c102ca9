package org.mesohub.storage.scan.latest;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.decode.VisibilityFilter;
import org.mesohub.storage.scan.plan.BlockRows;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.scan.plan.Planner;

/**
 * A key-only scan for the newest time of each network, up to a given instant. Slices are read
 * latest first, and skipped when none of their networks can have a newer row there.
 */
public final class NetworkTimeScan {
  private final long nowMicros;
  private final Map<String, Long> newest = new HashMap<>();

  /** By network, the latest time that an unreadable chunk may hold. */
  private final Map<String, Long> unread = new HashMap<>();

  private long firstFutureMicros = Long.MAX_VALUE;

  private NetworkTimeScan(long nowMicros) {
    this.nowMicros = nowMicros;
  }

  /** Scans the range of a selection for the networks that it names. */
  public static NetworkTimeScan run(
      ChunkSource chunks,
      CatalogueState at,
      Selection selection,
      long nowMicros,
      Consumer<RuntimeException> unreadable) {
    var scan = new NetworkTimeScan(nowMicros);
    KeyScope scope = KeyScope.of(selection);
    List<ChunkSlice> slices;
    try {
      slices = latestFirst(new Planner(chunks), at, scope);
    } catch (RuntimeException e) {
      unreadable.accept(e);
      selection.networks().forEach(network -> scan.unread.put(network, Long.MAX_VALUE));
      return scan;
    }
    VisibilityFilter visible = VisibilityFilter.of(Long.MAX_VALUE, at.tombstones(), scope);
    for (ChunkSlice slice : slices) {
      List<String> open =
          slice.part().summary().networks().stream()
              .filter(selection.networks()::contains)
              .filter(network -> scan.isBefore(network, slice.lastMicros()))
              .toList();
      try {
        if (!open.isEmpty()) {
          scan.read(new OpenSlice(slice, chunks, scope, false), visible);
        }
      } catch (RuntimeException e) {
        unreadable.accept(e);
        open.forEach(network -> scan.unread.merge(network, slice.lastMicros(), Math::max));
      }
    }
    return scan;
  }

  private static List<ChunkSlice> latestFirst(Planner planner, CatalogueState at, KeyScope scope) {
    return planner.plan(at, scope).slices().stream()
        .sorted(Comparator.comparingLong(ChunkSlice::lastMicros).reversed())
        .toList();
  }

  private boolean isBefore(String network, long micros) {
    return newest.getOrDefault(network, Long.MIN_VALUE) < micros;
  }

  private void read(OpenSlice slice, VisibilityFilter visible) {
    if (slice.isEmpty()) {
      return;
    }
    List<StationKey> stations = slice.chunk().stations();
    for (int block = 0; block < slice.chunk().blocks(); block++) {
      BlockRows rows = slice.rows(block);
      if (rows == null) {
        continue;
      }
      visible.narrow(rows, slice.origins(), stations);
      int[] picks = rows.picks();
      int[] station = rows.station(picks);
      long[] time = rows.timeMicros(picks);
      for (int i = 0; i < time.length; i++) {
        if (time[i] > nowMicros) {
          firstFutureMicros = Math.min(firstFutureMicros, time[i]);
        } else if (i + 1 == time.length
            || station[i + 1] != station[i]
            || time[i + 1] > nowMicros) {
          newest.merge(stations.get(station[i]).network(), time[i], Math::max);
        }
      }
    }
  }

  /** Whether a scan of the same rows at another instant is certain to find the same. */
  public boolean isValidAt(long micros) {
    return unread.isEmpty() && nowMicros <= micros && micros < firstFutureMicros;
  }

  /** The networks with rows; the time is empty where an unreadable chunk may hold a newer row. */
  public SortedMap<String, OptionalLong> times() {
    var times = new TreeMap<String, OptionalLong>();
    newest.forEach((network, micros) -> times.put(network, OptionalLong.of(micros)));
    unread.forEach((network, micros) -> {
      if (isBefore(network, micros)) {
        times.put(network, OptionalLong.empty());
      }
    });
    return times;
  }
}
