package org.mesohub.weather.check;

import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.RecordHistory;

/**
 * A station while it stayed in one place. Values from before a move are no baseline for later ones.
 *
 * @param period the sites of a station do not overlap
 * @param stored the part of the period from the station's first row to its last
 * @param latitude degrees, NaN if unknown; likewise the longitude, and the elevation in metres
 * @param variables the dictionary ids of the station's values
 * @param rowsPerDay an estimate, for planning reads
 * @param history the station's records, which have its {@link OwnLimit}s
 */
public record CheckedSite(
    StationKey station,
    TimeRange period,
    TimeRange stored,
    double latitude,
    double longitude,
    double elevation,
    Set<String> variables,
    double rowsPerDay,
    RecordHistory history) {
  /** Of a station without records. */
  public CheckedSite(
      StationKey station,
      TimeRange period,
      TimeRange stored,
      double latitude,
      double longitude,
      double elevation,
      Set<String> variables,
      double rowsPerDay) {
    this(
        station,
        period,
        stored,
        latitude,
        longitude,
        elevation,
        variables,
        rowsPerDay,
        RecordHistory.NONE);
  }

  boolean hasPosition() {
    return !Double.isNaN(latitude + longitude);
  }

  double kilometresTo(CheckedSite other) {
    return NearestSites.EARTH_RADIUS_KM
        * Located.centralAngle(latitude, longitude, other.latitude, other.longitude);
  }

  boolean hasGauge() {
    return !Collections.disjoint(variables, Gauges.VARIABLES);
  }

  @Override
  public int hashCode() {
    return station.hashCode() + Long.hashCode(period.fromMicros());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CheckedSite site
        && station.equals(site.station)
        && period.equals(site.period);
  }
}
