package org.mesohub.query.local;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InsideStations;

/** The recorded positions of stations, parsed when a box first needs them. Thread-safe. */
final class PositionIndex {
  /** A position, and a period throughout which a station had it. */
  private record Stay(StationKey key, double longitude, double latitude, TimeRange range) {}

  /** A described network, and the spelling under which its rows are stored. */
  private record Spelling(String described, String stored) {}

  private final DescribedStations described;
  private final Map<String, List<StationKey>> byNetwork = new HashMap<>();
  private final Map<Spelling, List<Stay>> stays = new ConcurrentHashMap<>();

  final MoveIndex moves;

  PositionIndex(DescribedStations described) {
    this.moves = new MoveIndex(described);
    this.described = described;
    for (StationKey key : described.keys()) {
      byNetwork.computeIfAbsent(key.network(), absent -> new ArrayList<>()).add(key);
    }
  }

  /** The stations inside a box, under all their ids and the spellings of some rows. */
  InsideStations inside(BoundingBox box, NetworkSpellings rows) {
    var always = new HashSet<StationKey>();
    var moved = new HashMap<StationKey, List<TimeRange>>();
    for (String network : byNetwork.keySet()) {
      var spellings = new HashSet<>(described.matches(network, rows));
      spellings.add(network);
      for (String spelling : spellings) {
        for (Stay stay : stays.computeIfAbsent(new Spelling(network, spelling), this::load)) {
          if (box.contains(stay.longitude, stay.latitude)) {
            if (stay.range.equals(TimeRange.ALL)) {
              always.add(stay.key);
            } else {
              moved.computeIfAbsent(stay.key, absent -> new ArrayList<>()).add(stay.range);
            }
          }
        }
      }
    }
    moved.replaceAll((key, periods) -> joined(periods));
    moved.forEach((key, periods) -> {
      if (periods.contains(TimeRange.ALL)) {
        always.add(key);
      }
    });
    moved.keySet().removeIf(always::contains);
    return new InsideStations(always, moved);
  }

  /** Joins neighbours. A station that is described under two keys repeats its periods. */
  private static List<TimeRange> joined(List<TimeRange> periods) {
    var joined = new ArrayList<TimeRange>();
    for (TimeRange period : periods.stream().distinct().toList()) {
      int last = joined.size() - 1;
      if (last >= 0 && joined.get(last).toMicros() == period.fromMicros()) {
        joined.set(last, new TimeRange(joined.get(last).fromMicros(), period.toMicros()));
      } else {
        joined.add(period);
      }
    }
    return List.copyOf(joined);
  }

  private List<Stay> load(Spelling spelling) {
    var all = new ArrayList<Stay>();
    for (StationKey listed : byNetwork.getOrDefault(spelling.described, List.of())) {
      var key =
          spelling.stored.equals(listed.network())
              ? listed
              : new StationKey(spelling.stored, listed.station());
      for (Period period : described.history(key).periods()) {
        if (period.hasPosition()) {
          double longitude = Double.parseDouble(period.longitude());
          double latitude = Double.parseDouble(period.latitude());
          for (StationKey id : described.idsOf(key)) {
            all.add(new Stay(id, longitude, latitude, period.range()));
          }
        }
      }
    }
    return all;
  }
}
