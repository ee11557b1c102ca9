package org.mesohub.overview;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.query.VariableNames;
import org.mesohub.station.Edit;

/**
 * What the rows and records of a station say in one snapshot. Versions count snapshots.
 *
 * @param lastMicros of its last row before the horizon; Long.MIN_VALUE for none
 * @param gapMicros its observed interval; 0 if unknown
 * @param current the preferred columns first
 * @param flags those in force
 * @param changed the version of its last change
 * @param revised the version of its last change that did more than append rows
 */
@Internal(shared = true)
public record Status(
    Listing listing,
    long lastMicros,
    long gapMicros,
    List<Value> current,
    Today.Figures today,
    List<Edit> flags,
    long changed,
    long revised) {
  public StationKey key() {
    return listing.key();
  }

  public boolean hasRows() {
    return lastMicros != Long.MIN_VALUE;
  }

  /** Whether it has values of a variable, or a current one in a column of that name. */
  public boolean has(String name) {
    return listing.variables().contains(name)
        || value(
                column ->
                    name.startsWith(column.variable()) && VariableNames.of(column).equals(name))
            != null
        || value(column -> column.variable().equals(name)) != null;
  }

  /** The recorded interval, else the observed one. */
  long intervalMicros(long nowMicros) {
    long recorded = listing.recordedIntervalMicros(nowMicros);
    return recorded > 0 ? recorded : gapMicros;
  }

  /** The preferred current value in some columns. */
  @Nullable Value value(Predicate<Column> columns) {
    for (Value value : current) {
      if (columns.test(value.column())) {
        return value;
      }
    }
    return null;
  }

  /** A coordinate: that of its last rows, else the listed one; NaN if unknown. */
  double coordinate(String variable, String unit, String listed) {
    Value own = value(column -> column.variable().equals(variable));
    return own == null ? Listing.number(listed) : own.in(unit);
  }

  public double latitude() {
    return coordinate("latitude", "deg", listing.latitude());
  }

  public double longitude() {
    return coordinate("longitude", "deg", listing.longitude());
  }

  /** Its listing, extended to the rows that were appended since. */
  public Listing extendedListing() {
    var variables = new TreeSet<>(listing.variables());
    current.forEach(value -> variables.add(value.column().variable()));
    long end = Math.max(lastMicros, listing.lastMicros());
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
