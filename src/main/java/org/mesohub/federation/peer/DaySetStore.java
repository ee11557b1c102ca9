package org.mesohub.federation.peer;

import com.google.protobuf.ByteString;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Stores a set of days and networks ({@code NotedDays}) in a replicated key-value entry of the
 * catalogue. Thread-safe.
 */
public record DaySetStore(LocalCommits commits, String name) {

  /** The register's value as this node has applied it; null if it is absent. */
  Registers.@Nullable Value value() {
    return commits.now().registers().get(name);
  }

  static NotedDays read(Registers.@Nullable Value value) {
    return NotedDays.read(value == null ? null : value.bytes().toByteArray());
  }

  /** Adds the days and networks of some rows; quickest in key order. */
  public static void add(ObservationBatch rows, SortedMap<Integer, SortedSet<String>> to) {
    int station = -1;
    long dayStart = 0;
    long dayEnd = 0;
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      if (rows.station()[row] != station || time < dayStart || time >= dayEnd) {
        station = rows.station()[row];
        Day day = Day.of(time);
        dayStart = day.startMicros();
        dayEnd = day.endMicros();
        to.computeIfAbsent(day.epochDay(), added -> new TreeSet<>())
            .add(rows.stationAt(row).network());
      }
    }
  }

  /**
   * Adds to the stored set, which costs a log entry only if the set changes. Blocks. Throws {@link
   * PeerFailure} if the set is too large or updates keep conflicting.
   */
  void add(SortedMap<Integer, SortedSet<String>> days) {
    if (!Optimistic.retry(() -> tryAdd(days))) {
      throw new PeerFailure(
          State.REFUSED, "the location of its rows could not be recorded; try again");
    }
  }

  private boolean tryAdd(SortedMap<Integer, SortedSet<String>> days) {
    Registers.Value before = value();
    NotedDays stored = read(before);
    NotedDays all = stored.with(days);
    if (all.equals(stored)) {
      return true;
    }
    if (all.toBytes().length > Registers.VALUE_BYTES_MAX) {
      throw new PeerFailure(State.REFUSED, "its rows belong to more networks than can be recorded");
    }
    return set(before, all);
  }

  /** Compares and sets the register; false if it has changed since {@code before}. Blocks. */
  boolean set(Registers.@Nullable Value before, NotedDays days) {
    return commits.set(
        name,
        before == null ? 0 : before.version(),
        days.isEmpty() ? ByteString.EMPTY : ByteString.copyFrom(days.toBytes()));
  }
}
