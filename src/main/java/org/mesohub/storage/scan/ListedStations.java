package org.mesohub.storage.scan;

import java.util.List;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Where station lists say that stations are: it counts for rows without a position of their own.
 */
public interface ListedStations {
  /** No list was put. */
  ListedStations NONE = (at, box) -> Set.of();

  /** The stations that the lists of a catalogue version have inside a box; may block on storage. */
  Set<StationKey> inside(CatalogueState at, BoundingBox box);

  /** The stations inside throughout a range, also in the spellings that its rows give networks. */
  default Set<StationKey> inside(CatalogueState at, BoundingBox box, TimeRange range) {
    return inside(at, box);
  }

  /**
   * When the stations were inside a box, by the records after a commit. The range only selects the
   * spellings of networks.
   */
  default InsideStations periodsInside(
      CatalogueState at, long commit, BoundingBox box, TimeRange range) {
    return InsideStations.of(inside(at, box, range));
  }

  /**
   * The moves that prevail over coordinates in the rows of a selection, by the records after a
   * commit. Equal moves have equal ids in all clusters. May block on storage.
   */
  default List<Edit> moves(
      CatalogueState at, long commit, Selection selection, StoredStations rows) {
    return List.of();
  }

  /** False only if {@link #moves} would return none at once; never blocks. */
  default boolean mayHaveMoves(CatalogueState at) {
    return false;
  }

  /** The records of a station, by its current id; may block on storage. */
  default RecordHistory history(CatalogueState at, StationKey station) {
    return RecordHistory.NONE;
  }

  /** The networks of the stations that have records in force; may block on storage. */
  default Set<String> recordedNetworks(CatalogueState at) {
    return Set.of();
  }
}
