package org.mesohub.storage.catalog;

import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Located;

/**
 * The stored description of a station, merged from all station lists that name it.
 *
 * @param source source name of the put that last changed it
 */
public record StationDescription(StationKey key, Description description, String source)
    implements Located {
  public StationDescription {}

  /** Applies a later description, see {@link Description#updatedBy}; this if nothing changes. */
  public StationDescription with(StationDescription later) {
    Description merged = description.updatedBy(later.description);
    return merged.equals(description) ? this : new StationDescription(key, merged, later.source);
  }
}
