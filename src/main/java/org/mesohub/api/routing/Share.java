package org.mesohub.api.routing;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a query that is assigned to one peer: its sub-query.
 *
 * @param peer id of the cluster
 * @param networksByDay the networks to query on each epoch day; null if the peer's holdings are
 *     unknown, which selects the entire query except {@code notOf}
 * @param notOf by epoch day, the networks that are served locally instead
 * @param parts the sub-query as ranges of days, possibly a superset; empty for everything
 */
public record Share(
    String peer,
    @Nullable SortedMap<Integer, SortedSet<String>> networksByDay,
    SortedMap<Integer, SortedSet<String>> notOf,
    List<DaysPart> parts) {
  /** Derives the parts. Like {@link #name}, takes time proportional to days and networks. */
  public Share(
      String peer,
      @Nullable SortedMap<Integer, SortedSet<String>> networksByDay,
      SortedMap<Integer, SortedSet<String>> notOf) {
    this(
        peer, networksByDay, notOf, networksByDay == null ? List.of() : DaysPart.of(networksByDay));
  }

  /** A key that identifies this sub-query; short if consecutive days have the same networks. */
  public String name() {
    return "%s %s but %s"
        .formatted(
            peer,
            networksByDay == null ? "everything" : DaysPart.runs(networksByDay),
            DaysPart.runs(notOf));
  }

  public boolean has(int epochDay, String network) {
    return networksByDay == null
        ? !networksOn(notOf, epochDay).contains(network)
        : networksOn(networksByDay, epochDay).contains(network);
  }

  private static SortedSet<String> networksOn(
      SortedMap<Integer, SortedSet<String>> days, int epochDay) {
    return days.getOrDefault(epochDay, Collections.emptySortedSet());
  }
}
