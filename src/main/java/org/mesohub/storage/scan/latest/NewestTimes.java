package org.mesohub.storage.scan.latest;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.mesohub.observation.StationKey;

/** Stations in ascending order with the newest time seen of each. */
final class NewestTimes {
  /** What a station has of which no time was seen. */
  private static final long NEVER = Long.MIN_VALUE;

  private StationKey[] stations = {};
  private long[] newest = {};

  /**
   * Takes in stations of an ascending dictionary.
   *
   * @param asked indexes in the dictionary, ascending
   * @return position of each here
   */
  int[] positions(List<StationKey> dictionary, int[] asked) {
    var positions = new int[asked.length];
    int known = 0;
    int added = 0;
    for (int i = 0; i < positions.length; i++) {
      StationKey station = dictionary.get(asked[i]);
      int order = 1;
      while (known < stations.length && (order = stations[known].compareTo(station)) < 0) {
        known++;
      }
      boolean isKnown = known < stations.length && order == 0;
      positions[i] = known + added;
      added += isKnown ? 0 : 1;
    }
    if (added > 0) {
      grow(dictionary, asked, positions, stations.length + added);
    }
    return positions;
  }

  private void grow(List<StationKey> dictionary, int[] asked, int[] positions, int size) {
    var keys = new StationKey[size];
    var times = new long[size];
    Arrays.fill(times, NEVER);
    for (int i = 0; i < positions.length; i++) {
      keys[positions[i]] = dictionary.get(asked[i]);
    }
    int next = 0;
    int given = 0;
    for (int i = 0; i < size; i++) {
      boolean isGiven = given < positions.length && positions[given] == i;
      given += isGiven ? 1 : 0;
      boolean isKnown = next < stations.length && (!isGiven || stations[next].equals(keys[i]));
      if (isKnown) {
        keys[i] = stations[next];
        times[i] = newest[next++];
      }
    }
    stations = keys;
    newest = times;
  }

  /** The newest time seen of a station; Long.MIN_VALUE for none. */
  long timeOf(StationKey station) {
    int position = Arrays.binarySearch(stations, station);
    return position < 0 ? NEVER : newest[position];
  }

  boolean isBelow(int position, long timeMicros) {
    return newest[position] < timeMicros;
  }

  void see(int position, long timeMicros) {
    newest[position] = Math.max(newest[position], timeMicros);
  }

  /** The stations of which a time was seen. */
  NavigableMap<StationKey, Long> found() {
    var found = new TreeMap<StationKey, Long>();
    for (int i = 0; i < stations.length; i++) {
      if (newest[i] != NEVER) {
        found.put(stations[i], newest[i]);
      }
    }
    return found;
  }
}
