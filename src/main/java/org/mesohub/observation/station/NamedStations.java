package org.mesohub.observation.station;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;

/** The stations that some selectors name; no selectors name every station. Immutable. */
public final class NamedStations {
  private final Set<StationSelector> selectors;
  private final Set<String> ids;
  private final Renames renames;

  private NamedStations(Set<StationSelector> selectors, Renames renames) {
    this.selectors = selectors;
    this.ids = selectors.stream().map(StationSelector::station).collect(Collectors.toSet());
    this.renames = renames;
  }

  /** Takes the ids literally. */
  public static NamedStations of(Collection<StationSelector> selectors) {
    return new NamedStations(new HashSet<>(selectors), Renames.NONE);
  }

  /**
   * Lets a selector name a station by any id that some edits give it.
   *
   * @param edits in {@link Edit#ORDER}, with the withdrawn ones and their withdrawals
   */
  public NamedStations under(List<Edit> edits) {
    return new NamedStations(selectors, new Renames(edits));
  }

  public boolean isAll() {
    return selectors.isEmpty();
  }

  public boolean includes(StationKey station) {
    return isAll()
        || names(station)
        || (!renames.isEmpty() && renames.idsOf(station).stream().anyMatch(this::names));
  }

  /** Whether a station is included by one of the ids that its history has. */
  public boolean includes(StationKey current, RecordHistory history) {
    return includes(current)
        || (!history.formerIds().isEmpty() && history.keys(current).anyMatch(this::includes));
  }

  private boolean names(StationKey id) {
    return ids.contains(id.station())
        && (selectors.contains(new StationSelector("", id.station()))
            || selectors.contains(new StationSelector(id.network(), id.station())));
  }
}
