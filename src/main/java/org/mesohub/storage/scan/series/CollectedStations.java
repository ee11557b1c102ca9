package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.mesohub.observation.StationKey;

/** The stations of rows that are collected station by station. Not thread-safe. */
final class CollectedStations {
  /** The rows of one station. */
  static final class Run {
    final StationKey station;
    final int from;
    int to;

    private Run(StationKey station, int from) {
      this.station = station;
      this.from = from;
    }
  }

  private final List<Run> runs = new ArrayList<>();

  /** Notes that the next rows, {@code from} to {@code to - 1}, are a station's. */
  void add(StationKey station, int from, int to) {
    if (runs.isEmpty() || !runs.getLast().station.equals(station)) {
      runs.add(new Run(station, from));
    }
    runs.getLast().to = to;
  }

  /** The runs in the order of their stations. */
  List<Run> sorted() {
    runs.sort(Comparator.comparing(run -> run.station));
    return runs;
  }

  /** The station dictionary, ascending. */
  List<StationKey> stations() {
    return sorted().stream().map(run -> run.station).toList();
  }

  /** Per row an index into {@link #stations}. */
  int[] codes(int rows) {
    var codes = new int[rows];
    int code = 0;
    for (Run run : sorted()) {
      Arrays.fill(codes, run.from, run.to, code++);
    }
    return codes;
  }
}
