package org.mesohub.weather.overview;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.weather.statistics.StationZones;

/**
 * What the rows and records of a station say in one snapshot. Versions count snapshots.
 *
 * @param lastMicros of its last row with a measurement, else of its first row
 * @param lastRowMicros of its last row before the horizon; Long.MIN_VALUE for none
 * @param gapMicros its observed interval; 0 if unknown
 * @param flags those in force
 * @param faults phrases that say which of its current values are unknown or unusable, and why
 * @param unreadable whether its last rows cannot be read, so that it may have later ones than
 *     {@code lastMicros}
 * @param changed the version of its last change
 * @param revised the version of its last change that did more than append rows
 */
public record Status(
    Listing listing,
    long lastMicros,
    long lastRowMicros,
    long gapMicros,
    Current current,
    Today.Figures today,
    List<Edit> flags,
    List<String> faults,
    boolean unreadable,
    long changed,
    long revised) {
  private static final Set<String> COORDINATES =
      Set.of("latitude", "longitude", "surface_altitude");

  public StationKey key() {
    return listing.key();
  }

  public boolean hasRows() {
    return lastMicros != Long.MIN_VALUE;
  }

  /** Whether it has values of a variable, or a current one in a column of that name. */
  public boolean has(String name) {
    return listing.variables().contains(name) || current.get(name) != null;
  }

  /** The recorded interval, else the observed one. */
  long intervalMicros(long nowMicros) {
    long recorded = listing.recordedIntervalMicros(nowMicros);
    return recorded > 0 ? recorded : gapMicros;
  }

  /** Whether it has figures of today, whose day is in UTC for lack of a zone and a position. */
  boolean assumesUtc() {
    return !(Double.isNaN(today.min()) && Double.isNaN(today.rain()))
        && today.zone().normalized().equals(ZoneOffset.UTC)
        && StationZones.isUnknown(listing);
  }

  /**
   * A coordinate: that of its last rows unless it has a recorded move, else the listed one; NaN if
   * unknown.
   */
  private double coordinate(String variable, String unit, String listed) {
    Value own = current.get(variable);
    return own == null || new StationPositions(listing.history(), listing.places()).followsMoves()
        ? Listing.number(listed)
        : own.in(unit);
  }

  public double latitude() {
    return coordinate("latitude", "deg", listing.latitude());
  }

  public double longitude() {
    return coordinate("longitude", "deg", listing.longitude());
  }

  double elevation() {
    return coordinate("surface_altitude", "m", listing.elevation());
  }

  /** A copy that gives the same row of an overview at an instant, without records and flags. */
  Status detached(long nowMicros) {
    Description present =
        Description.from(field ->
                switch (field) {
                  case LATITUDE -> text(latitude());
                  case LONGITUDE -> text(longitude());
                  case ELEVATION -> text(elevation());
                  case TIME_ZONE -> listing.recordedZoneAt(nowMicros);
                  default -> listing.description().get(field);
                })
            .with(listing.description().implied());
    boolean moves = new StationPositions(listing.history(), listing.places()).followsMoves();
    List<Value> values =
        current.values().stream()
            .filter(value -> !moves || !COORDINATES.contains(value.column().variable()))
            .toList();
    return detached(key(), present, listing.variables(), lastMicros, values, today);
  }

  /** A status that has only what the row of an overview shows. */
  public static Status detached(
      StationKey key,
      Description present,
      List<String> variables,
      long lastMicros,
      List<Value> values,
      Today.Figures today) {
    var listing = new Listing(key, present, 0, 0, 0, variables, List.of(), RecordHistory.NONE);
    return new Status(
        listing,
        lastMicros,
        lastMicros,
        0,
        new Current.Factory().of(values),
        today,
        List.of(),
        List.of(),
        false,
        0,
        0);
  }

  private static String text(double number) {
    return Double.isNaN(number) ? "" : Double.toString(number);
  }

  /** Its listing, extended to the rows that were appended since. */
  public Listing extendedListing() {
    var variables = new TreeSet<>(listing.variables());
    current.variables().forEach(variables::add);
    long end = Math.max(lastRowMicros, listing.lastMicros());
    return new Listing(
        key(),
        listing.description(),
        listing.firstMicros(),
        end,
        listing.rows() + (gapMicros == 0 ? 0 : (end - listing.lastMicros()) / gapMicros),
        List.copyOf(variables),
        listing.places(),
        listing.history());
  }
}
