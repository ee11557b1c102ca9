package org.mesohub.http.wire;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.StationTimeline;

/**
 * A station as the HTTP interfaces present it.
 *
 * @param firstMicros time of the earliest row, 0 without rows
 * @param lastMicros time of the latest row, 0 without rows
 * @param rows approximate number of rows
 * @param variables dictionary ids of the variables that it has values of
 * @param timeline {@link StationTimeline#NONE} if its records say no more than the description
 * @param attributes its present {@link Groups#attributes}
 */
public record Site(
    StationKey key,
    Description description,
    long firstMicros,
    long lastMicros,
    long rows,
    List<String> variables,
    StationTimeline timeline,
    GaugeRecord gauges,
    Map<String, String> attributes)
    implements Located {
  @Internal public static final double EARTH_RADIUS_METRES = 6_371_009;

  public Site {}

  public Site(
      StationKey key,
      Description description,
      long firstMicros,
      long lastMicros,
      long rows,
      List<String> variables) {
    this(
        key,
        description,
        firstMicros,
        lastMicros,
        rows,
        variables,
        StationTimeline.NONE,
        GaugeRecord.NONE,
        Map.of());
  }

  /** A station of which only the key is known. */
  public static Site of(StationKey key) {
    return new Site(key, Description.NONE, 0, 0, 0, List.of());
  }

  /** Fills the coordinates that are unknown. */
  public Site at(String latitude, String longitude, String elevation) {
    Description filled = description.orElse(Description.of(latitude, longitude, elevation));
    return with(filled, timeline);
  }

  public Site with(Description other, StationTimeline records) {
    return new Site(
        key, other, firstMicros, lastMicros, rows, variables, records, gauges, attributes);
  }

  /** The station as it was at a time. */
  public Located asAt(long timeMicros) {
    return timeline.varies() ? timeline.at(timeMicros) : this;
  }

  /** The station in each of its periods. */
  public List<? extends Located> periods() {
    return timeline.varies() ? timeline.selected() : List.of(this);
  }

  public List<String> formerIds() {
    return timeline.history().formerIds();
  }

  /** Its current key, then those that it had before. */
  public Stream<StationKey> keys() {
    return timeline.history().keys(key);
  }

  /** For cache keys; short for the many stations without a timeline. */
  @Override
  public String toString() {
    List<?> parts = List.of(key, description, firstMicros, lastMicros, rows, variables);
    return parts
        + (timeline.equals(StationTimeline.NONE) ? "" : " " + timeline)
        + (gauges.isEmpty() ? "" : " " + gauges)
        + (attributes.isEmpty() ? "" : " " + attributes);
  }

  /** Empty if it has none. */
  public String attribute(String name) {
    return attributes.getOrDefault(name, "");
  }

  /** The status; {@code ACTIVE} if it is unknown. */
  public String activity() {
    return status().isEmpty() ? "ACTIVE" : status();
  }

  /** Estimates its rows in a span of time from their number over all times; at least 1. */
  @Internal
  public long rowsIn(long spanMicros) {
    double all = Math.max(1.0, (double) (lastMicros - firstMicros));
    return 1 + (long) (rows * Math.min(1, Math.max(1.0, (double) spanMicros) / all));
  }

  /** Great-circle distance to a point; requires {@link #hasPosition}. */
  public double metresTo(double otherLatitude, double otherLongitude) {
    double north = Double.parseDouble(latitude());
    double east = Double.parseDouble(longitude());
    return EARTH_RADIUS_METRES * Located.centralAngle(north, east, otherLatitude, otherLongitude);
  }
}
