package org.mesohub.storage.scan.directory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;

/** Decides which {@link StationSegment}s are still valid, and which are to be summed into one. */
public final class SegmentPlan {
  /** Segments that a catalogue is cut into, if its chunks are small enough. */
  private static final int SEGMENTS = 24;

  /** The chunks of a valid segment, or one chunk that must be read. */
  public record Unit(List<ListedChunks.Entry> entries, @Nullable StationSegment segment) {
    public long rows() {
      return entries.stream().mapToLong(ListedChunks.Entry::rows).sum();
    }
  }

  private SegmentPlan() {}

  /** Covers each entry once, in order. */
  public static List<Unit> units(List<ListedChunks.Entry> entries, List<StationSegment> segments) {
    var byFirst = new HashMap<ChunkId, StationSegment>();
    segments.forEach(segment -> byFirst.put(segment.names().get(0), segment));
    List<ChunkId> names = entries.stream().map(ListedChunks.Entry::name).toList();
    var units = new ArrayList<Unit>();
    for (int from = 0, to; from < entries.size(); from = to) {
      StationSegment segment = byFirst.get(names.get(from));
      to = segment == null ? from + 1 : Math.min(entries.size(), from + segment.names().size());
      if (segment != null && !segment.names().equals(names.subList(from, to))) {
        segment = null;
        to = from + 1;
      }
      units.add(new Unit(entries.subList(from, to), segment));
    }
    return units;
  }

  /**
   * Cuts units into at most about twice {@link #SEGMENTS} groups. A group's size grows with the
   * square root of the rows after it: recent days change most, so they are the cheapest to read
   * again, and the oldest group has a twelfth of the rows.
   */
  public static List<List<Unit>> groups(List<Unit> units) {
    if (units.size() <= 2 * SEGMENTS) {
      return units.stream().map(List::of).toList();
    }
    double total = units.stream().mapToLong(Unit::rows).sum();
    double after = total;
    var groups = new ArrayList<List<Unit>>();
    int from = 0;
    long rows = 0;
    for (int i = 0; i < units.size(); i++) {
      long own = units.get(i).rows();
      after -= own;
      if (i > from && rows + own > 2 * Math.sqrt(total * after) / SEGMENTS) {
        groups.add(units.subList(from, i));
        from = i;
        rows = 0;
      }
      rows += own;
    }
    groups.add(units.subList(from, units.size()));
    return groups;
  }
}
