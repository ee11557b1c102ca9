package org.mesohub.federation.peer;

import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.Registers;

/**
 * Records the days and networks for which rows were replicated to this cluster: holding some of
 * their rows does not imply holding all. Thread-safe.
 */
public final class ReplicatedDays {
  private final DaySetStore register;
  private volatile Decoded cached = new Decoded(null, NotedDays.NONE);

  private record Decoded(Registers.@Nullable Value value, NotedDays days) {}

  public ReplicatedDays(LocalCommits commits) {
    this.register = new DaySetStore(commits, NotedDays.COPIES);
  }

  /** The replicated days and networks, as this node has applied them. */
  public NotedDays now() {
    Registers.Value value = register.value();
    Decoded current = cached;
    if (value == null || !value.equals(current.value)) {
      current = new Decoded(value, DaySetStore.read(value));
      cached = current;
    }
    return current.days;
  }

  /** Records the days and networks of rows before they are stored. Blocks; fails as UNAVAILABLE. */
  public void add(ObservationBatch rows) {
    var days = new TreeMap<Integer, SortedSet<String>>();
    DaySetStore.add(rows, days);
    try {
      register.add(days);
    } catch (PeerFailure e) {
      throw new ApiException(Reason.UNAVAILABLE, String.valueOf(e.getMessage()), e);
    }
  }
}
