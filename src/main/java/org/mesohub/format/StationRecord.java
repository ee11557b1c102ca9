package org.mesohub.format;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Described;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;

/**
 * One entry of a station list. Texts are empty and numbers null where the list has no value.
 * Latitude and longitude are in degrees north and east, the elevation in metres above sea level.
 */
public record StationRecord(StationKey key, Description description, @Internal Details details)
    implements Described {
  /**
   * What an entry says beyond its description.
   *
   * @param period {@link TimeRange#ALL} for an undated entry
   * @param lacksElevation whether it is dated, has a position and leaves the elevation empty
   * @param entries a sensor, a note
   */
  @Internal
  public record Details(
      TimeRange period,
      boolean lacksElevation,
      Map<String, String> identifiers,
      Map<String, String> attributes,
      List<Change.Entry> entries) {
    public static final Details NONE =
        new Details(TimeRange.ALL, false, Map.of(), Map.of(), List.of());

    private static final int ENTRY_BYTES = 60;

    public Details {
      identifiers = Map.copyOf(identifiers);
      attributes = Map.copyOf(attributes);
      entries = List.copyOf(entries);
    }

    public boolean isDated() {
      return !period.equals(TimeRange.ALL);
    }

    /** Approximate heap, bytes. */
    public long weight() {
      return Stream.of(identifiers.values(), attributes.values(), entries)
          .flatMap(Collection::stream)
          .mapToLong(part -> ENTRY_BYTES + part.toString().length())
          .sum();
    }
  }

  /** Normalizes the blanks of the name. */
  @Internal
  public StationRecord {
    description = description.normalized();
  }

  public StationRecord(StationKey key, Description description) {
    this(key, description, Details.NONE);
  }

  public StationRecord(
      StationKey key,
      String name,
      String state,
      String country,
      @Nullable Decimal latitude,
      @Nullable Decimal longitude,
      @Nullable Decimal elevation,
      String networkName,
      String status,
      String timeZone) {
    this(
        key,
        Description.of(
            Objects.toString(latitude, ""),
            Objects.toString(longitude, ""),
            Objects.toString(elevation, ""),
            name,
            state,
            country,
            networkName,
            status,
            timeZone));
  }

  /**
   * What the entry changes. The elevation of an earlier site does not carry over to a dated one.
   */
  public List<Edit> edits() {
    var describe =
        new Change.Describe(
            description,
            details.lacksElevation ? Set.of(Field.ELEVATION) : Set.of(),
            details.identifiers,
            details.attributes,
            !details.isDated());
    return Stream.<Change>concat(Stream.of(describe), details.entries.stream())
        .map(change -> new Edit(key, details.period, change, ""))
        .toList();
  }

  public @Nullable Decimal latitude() {
    return number(Field.LATITUDE);
  }

  public @Nullable Decimal longitude() {
    return number(Field.LONGITUDE);
  }

  public @Nullable Decimal elevation() {
    return number(Field.ELEVATION);
  }

  /** The inverse of {@link Decimal#toString}. */
  private @Nullable Decimal number(Field field) {
    String text = description.get(field);
    if (text.isEmpty()) {
      return null;
    }
    var value = new BigDecimal(text);
    long unscaled = value.unscaledValue().longValueExact();
    return new Decimal(unscaled, CellState.of(text.startsWith("-"), unscaled, value.scale()));
  }

  /** Why its key or description is invalid; null if both are valid. */
  public @Nullable String fault() {
    if (key.station().isEmpty() || StationKey.isTooLong(key.station())) {
      return "station id is empty or longer than " + StationKey.ID_BYTES_MAX + " bytes";
    }
    if (StationKey.isTooLong(key.network())) {
      return "network is longer than " + StationKey.ID_BYTES_MAX + " bytes";
    }
    return description.fault();
  }
}
