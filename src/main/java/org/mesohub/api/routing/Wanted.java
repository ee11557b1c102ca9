package org.mesohub.api.routing;

import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The routing criteria of a query: its scope, days and networks.
 *
 * @param scope the clusters that the query may read
 * @param firstDay first epoch day
 * @param lastDay last epoch day, included; not before {@code firstDay}
 * @param networks the selected networks; null for all
 */
public record Wanted(Scope scope, int firstDay, int lastDay, @Nullable SortedSet<String> networks) {
  public Wanted {
    if (lastDay < firstDay) {
      throw new IllegalArgumentException(
          "day %d is before day %d: the range is empty".formatted(lastDay, firstDay));
    }
  }
}
