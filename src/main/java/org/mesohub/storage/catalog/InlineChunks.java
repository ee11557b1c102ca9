package org.mesohub.storage.catalog;

import java.util.HashMap;
import java.util.Map;
import org.mesohub.storage.segment.ChunkId;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;

/**
 * The chunks that the catalogue carries itself. Immutable.
 *
 * @param days number of references by days to each chunk
 * @param bytes length of all, each counted once however many days list it
 */
public record InlineChunks(HashPMap<ChunkId, Integer> days, long bytes) {
  static final InlineChunks NONE = new InlineChunks(HashTreePMap.empty(), 0);

  /** The chunks that some days list. */
  static InlineChunks of(Iterable<DayEntry> entries) {
    var change = new Change();
    for (DayEntry entry : entries) {
      entry.runs().forEach(run -> change.add(run, 1));
    }
    return NONE.with(change);
  }

  /** Days that list a chunk; 0 for a chunk that is stored elsewhere. */
  public int daysOf(ChunkId id) {
    return days.getOrDefault(id, 0);
  }

  InlineChunks with(Change change) {
    HashPMap<ChunkId, Integer> next = days;
    long nextBytes = bytes;
    for (Map.Entry<RunRef.Body.Inline, Integer> e : change.days.entrySet()) {
      ChunkId id = e.getKey().id();
      int before = daysOf(id);
      int after = before + e.getValue();
      next = after == 0 ? next.minus(id) : next.plus(id, after);
      if (before == 0 && after > 0) {
        nextBytes += e.getKey().chunk().length;
      } else if (before > 0 && after == 0) {
        nextBytes -= e.getKey().chunk().length;
      }
    }
    return new InlineChunks(next, nextBytes);
  }

  /** References that come or go at once. */
  static final class Change {
    private final Map<RunRef.Body.Inline, Integer> days = new HashMap<>();

    /**
     * @param references more, or fewer when negative
     */
    void add(RunRef run, int references) {
      if (run.body() instanceof RunRef.Body.Inline inline) {
        days.merge(inline, references, Integer::sum);
      }
    }
  }
}
