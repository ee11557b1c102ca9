package org.mesohub.query;

import java.util.Set;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Where station lists say that stations are: it counts for rows without a position of their own.
 */
public interface ListedStations {
  /** No list was put. */
  ListedStations NONE = (at, box) -> Set.of();

  /** The stations that the lists of a catalogue version have inside a box; may block on storage. */
  Set<StationKey> inside(CatalogueState at, BoundingBox box);

  /** The same, with each key also in the spellings that the rows of a range give its network. */
  default Set<StationKey> inside(CatalogueState at, BoundingBox box, TimeRange range) {
    return inside(at, box);
  }
}
