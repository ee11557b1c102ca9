package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;

/**
 * A node in the tree of a station's ids. A rename attaches the new id below the old one, and a join
 * puts a new root above two stations. An edit covers the subtree that was its station when it was
 * made. {@link Renames} builds the nodes, which do not change afterwards.
 *
 * <pre>
 *      join        rename A B, then rename B C onto the existing station C
 *     /    \
 *    A      C      an edit of A or B before the join covers A and B
 *    |
 *    B
 * </pre>
 */
final class Lineage {
  /**
   * A join and its two stations.
   *
   * @param sourceId the node of the source's id at that time
   */
  record Junction(Join join, Lineage source, Lineage target, Lineage sourceId) {}

  /** Its position among all nodes, which is above those of the nodes that it joins. */
  final int number;

  /** The rows of an id. For a join, the new id and an empty period. */
  StoredId rows;

  /** Null for the node of an id. */
  @Nullable Junction junction;

  /** The release with which it begins; null for the first use of an id. */
  @Nullable Edit release;

  @Nullable Lineage parent;

  /** Whether the rename that links it to its parent was in force when an edit was made. */
  Predicate<Edit> linkedAt = edit -> false;

  /** The node of the current id; valid at a root. */
  Lineage name = this;

  /** The joins that had one of its ids as their target, in order; valid at a {@link #part}. */
  final List<Lineage> joins = new ArrayList<>(0);

  Lineage(int number, StoredId rows) {
    this.number = number;
    this.rows = rows;
  }

  void attachTo(Lineage above, Predicate<Edit> inForceAt) {
    parent = above;
    linkedAt = inForceAt;
  }

  Lineage root() {
    return climb(node -> true);
  }

  /** The root of its station when an edit was made. */
  Lineage rootAt(Edit edit) {
    return climb(node -> node.linkedAt.test(edit));
  }

  /**
   * What a line of a station list with its id is about: a former id stands for its side of a join.
   */
  Lineage listedAt(Edit line) {
    Lineage current = root().name;
    return climb(node -> {
      Junction both = Objects.requireNonNull(node.parent).junction;
      return node.linkedAt.test(line)
          && (both == null || both.source != node || current.isWithin(Set.of(node)));
    });
  }

  /** The first id of the station that it belonged to before any join; a join is its own part. */
  Lineage part() {
    return climb(node -> Objects.requireNonNull(node.parent).junction == null);
  }

  /** Whether it is one of some nodes, or below one. */
  boolean isWithin(Set<Lineage> nodes) {
    return nodes.contains(climb(node -> !nodes.contains(node)));
  }

  private Lineage climb(Predicate<Lineage> further) {
    Lineage node = this;
    while (node.parent != null && further.test(node)) {
      node = node.parent;
    }
    return node;
  }

  /** The node whose edits cover a row that is stored under this one. */
  Lineage measuring(long timeMicros) {
    Lineage node = this;
    List<Lineage> candidates = part().joins;
    int before = Integer.MAX_VALUE;
    for (int i = candidates.size() - 1; i >= 0; i--) {
      Lineage joined = candidates.get(i);
      Junction both = Objects.requireNonNull(joined.junction);
      if (joined.number < before && both.join.isOnlySourceAt(timeMicros)) {
        node = both.sourceId;
        before = joined.number;
        candidates = node.part().joins;
        i = candidates.size();
      }
    }
    return node;
  }

  /** The times at which its station may have rows of this subtree, by the joins above it. */
  TimeRange reach() {
    TimeRange reach = TimeRange.ALL;
    for (Lineage node = this; node.parent != null; node = node.parent) {
      Junction both = node.parent.junction;
      reach = both == null ? reach : reach.intersect(both.join.reach(both.source == node));
    }
    return reach;
  }
}
