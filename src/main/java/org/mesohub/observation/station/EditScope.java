package org.mesohub.observation.station;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The rows for which an edit of a renamed station was made: those of its station at that time, also
 * under ids that it took later, but not those of a station that it was joined with later.
 * Immutable.
 */
public final class EditScope {
  private final IdFamily family;

  /** The roots of the covered subtrees; several after a rename has been withdrawn. */
  final Set<Lineage> nodes;

  private final Set<StationKey> stations = new LinkedHashSet<>();

  private final boolean partial;

  EditScope(IdFamily family, Set<Lineage> nodes) {
    this.family = family;
    this.nodes = nodes;
    this.partial = !nodes.stream().map(Lineage::root).distinct().allMatch(this::coversAll);
    for (Lineage node : nodes) {
      stations.add(node.root().name.rows.id());
    }
  }

  private boolean coversAll(Lineage node) {
    Lineage.Junction both = node.junction;
    return nodes.contains(node)
        || (both != null && coversAll(both.source()) && coversAll(both.target()));
  }

  /** The current ids of the stations of which it covers rows. */
  public Set<StationKey> stations() {
    return Collections.unmodifiableSet(stations);
  }

  /** Whether one of its stations also has rows that it does not cover. */
  public boolean isPartial() {
    return partial;
  }

  /** Whether it covers the values of a {@link Renames#provenance}. */
  public boolean covers(int provenance) {
    return family.nodes.get(provenance).isWithin(nodes);
  }

  /**
   * An edit of this scope as it concerns each of its stations, for readers that know only current
   * ids and times. A partial one is limited to the times of the rows that it was made for.
   */
  List<Edit> byStation(Edit edit) {
    var edits = new LinkedHashSet<Edit>();
    for (Lineage node : nodes) {
      if (node.parent == null) {
        edits.add(edit.of(node.name.rows.id()));
      } else if (!node.parent.isWithin(nodes)) {
        TimeRange period = edit.period().intersect(node.reach());
        edits.add(
            new Edit(
                period.isEmpty() ? node.name.rows.id() : node.root().name.rows.id(),
                period.isEmpty() ? edit.period() : period,
                edit.change(),
                "%s (for rows put as %s)"
                    .formatted(edit.reason(), node.name.rows.id().station())
                    .strip(),
                edit.stamp(),
                edit.index(),
                edit.isPublic()));
      }
    }
    return List.copyOf(edits);
  }
}
