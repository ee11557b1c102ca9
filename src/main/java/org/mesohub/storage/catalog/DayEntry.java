package org.mesohub.storage.catalog;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.pcollections.PVector;

/**
 * What the catalogue knows of a UTC day.
 *
 * @param version the last commit that changed the day's rows; compaction leaves it unchanged
 * @param runs references with rows in the day, in commit order
 * @param rows distinct keys put and not known to be deleted
 * @param networks the networks with rows in the runs, including deleted rows
 * @param superseded commits that superseded values still in the runs
 * @param emptied the networks that lost all their rows of the day in one deletion, and have
 *     received none since
 */
public record DayEntry(
    long version,
    PVector<RunRef> runs,
    long rows,
    SortedSet<String> networks,
    Superseded superseded,
    SortedSet<String> emptied) {
  /** A day in which nothing is superseded. */
  public DayEntry(long version, PVector<RunRef> runs, long rows, SortedSet<String> networks) {
    this(version, runs, rows, networks, Superseded.NONE);
  }

  public DayEntry(
      long version,
      PVector<RunRef> runs,
      long rows,
      SortedSet<String> networks,
      Superseded superseded) {
    this(version, runs, rows, networks, superseded, Collections.emptySortedSet());
  }

  /** The networks that may still have visible rows: {@link #networks} without {@link #emptied}. */
  public SortedSet<String> present() {
    return emptied.isEmpty() ? networks : without(networks, emptied);
  }

  static SortedSet<String> without(SortedSet<String> networks, Collection<String> others) {
    var left = new TreeSet<>(networks);
    left.removeAll(others);
    return left;
  }

  DayEntry withRuns(PVector<RunRef> newRuns, Superseded newSuperseded) {
    return new DayEntry(version, newRuns, rows, networks, newSuperseded, emptied);
  }
}
