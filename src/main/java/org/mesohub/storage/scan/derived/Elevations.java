package org.mesohub.storage.scan.derived;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.storage.scan.aggregate.RunBounds;

/** The elevations of stations over time, for rows without one. Its text is a cache key. */
public final class Elevations {
  /** An elevation in metres, or NaN, up to an exclusive time. */
  private record Step(long toMicros, double metres) {}

  private final Map<StationKey, Double> constant;
  private final Map<StationKey, List<Step>> varying = new LinkedHashMap<>();

  /** Elevations that never changed, in metres. */
  public Elevations(Map<StationKey, Double> constant) {
    this.constant = new LinkedHashMap<>(constant);
  }

  /** Must not be called once it is in use. */
  public Elevations add(StationKey station, StationTimeline timeline) {
    var steps = new ArrayList<Step>();
    for (Period period : timeline.unplaced().periods()) {
      steps.add(new Step(period.range().toMicros(), StationTimeline.metres(period)));
    }
    if (steps.size() > 1) {
      varying.put(station, steps);
    } else if (!Double.isNaN(steps.get(0).metres)) {
      constant.put(station, steps.get(0).metres);
    }
    return this;
  }

  /** By row; NaN if unknown. */
  double[] metres(ObservationBatch rows) {
    var metres = new double[rows.rows()];
    for (int from = 0, to; from < metres.length; from = to) {
      StationKey station = rows.stationAt(from);
      to =
          varying.containsKey(station)
              ? from + 1
              : RunBounds.end(rows.station(), from, metres.length);
      Arrays.fill(metres, from, to, metres(station, rows.timeMicros()[from]));
    }
    return metres;
  }

  /** NaN if unknown. */
  double metres(StationKey station, long timeMicros) {
    List<Step> steps = varying.isEmpty() ? null : varying.get(station);
    if (steps != null) {
      for (Step step : steps) {
        if (timeMicros < step.toMicros) {
          return step.metres;
        }
      }
    }
    return constant.getOrDefault(station, Double.NaN);
  }

  @Override
  public String toString() {
    return varying.isEmpty() ? constant.toString() : constant + " " + varying;
  }
}
