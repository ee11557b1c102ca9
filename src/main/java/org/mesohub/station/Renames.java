package org.mesohub.station;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;

/**
 * The ids that denote one station. Rows stay stored under the id that they were put with, and are
 * read under the current one. Immutable.
 */
@Internal(shared = true)
public final class Renames {
  public static final Renames NONE = new Renames(List.of());

  /** Of every id of a renamed station: the current one first, then the others in order. */
  private final Map<StationKey, List<StationKey>> ids = new HashMap<>();

  /**
   * @param edits in force, in {@link Edit#ORDER}
   */
  public Renames(List<Edit> edits) {
    for (Edit edit : edits) {
      if (edit.change() instanceof Change.Rename rename) {
        var current = new StationKey(edit.station().network(), rename.id());
        var former = new TreeSet<>(idsOf(edit.station()));
        former.addAll(idsOf(current));
        former.remove(current);
        var all = new ArrayList<>(List.of(current));
        all.addAll(former);
        List<StationKey> group = List.copyOf(all);
        group.forEach(id -> ids.put(id, group));
      }
    }
  }

  public boolean isEmpty() {
    return ids.isEmpty();
  }

  /** All ids, current and former, of the stations that have several. */
  public Set<StationKey> renamed() {
    return Collections.unmodifiableSet(ids.keySet());
  }

  /** All ids of the station that has or had one, the current one first. */
  public List<StationKey> idsOf(StationKey id) {
    List<StationKey> group = ids.get(id);
    return group == null ? List.of(id) : group;
  }

  public StationKey current(StationKey id) {
    List<StationKey> group = ids.get(id);
    return group == null ? id : group.get(0);
  }
}
