package org.mesohub.format;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.station.Change;
import org.mesohub.station.Described;
import org.mesohub.station.Description;
import org.mesohub.station.Description.Field;
import org.mesohub.station.Edit;

/**
 * One entry of a station list. Texts are empty and numbers null where the list has no value.
 * Latitude and longitude are in degrees north and east, the elevation in metres above sea level.
 */
public record StationRecord(StationKey key, @Internal(shared = true) Description description)
    implements Described {
  /** Normalizes the blanks of the name. */
  @Internal
  public StationRecord {
    description = description.normalized();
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

  /** What the entry changes. */
  @Internal(shared = true)
  public List<Edit> edits() {
    return List.of(new Edit(key, TimeRange.ALL, Change.Describe.listed(description), ""));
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
  @Internal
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
