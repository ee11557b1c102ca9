package org.mesohub.node.upkeep;

import java.util.Collections;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Damage;
import org.mesohub.observation.Day;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;

/**
 * One use of a stored chunk by the catalogue.
 *
 * @param bytes size of rows and of blocks; 0 for manifests and pages
 * @param listedBy days that list the run; empty unless it is of rows
 * @param summary what the manifest says of a chunk of rows
 * @param object id of the object; empty for others and for an unfinished upload
 */
public record Reference(
    ChunkId id,
    Damage.Kind kind,
    int bytes,
    NavigableSet<Day> listedBy,
    @Nullable ChunkSummary summary,
    String object) {

  static Reference of(ChunkId id, Damage.Kind kind, int bytes, String object) {
    return new Reference(id, kind, bytes, Collections.emptyNavigableSet(), null, object);
  }

  /** Whether it holds rows or bytes of an object, and names no other chunks. */
  public boolean isData() {
    return kind == Damage.Kind.ROWS || kind == Damage.Kind.OBJECT_BLOCK;
  }

  /** The days that may need it. */
  public NavigableSet<Day> days() {
    return summary == null
        ? listedBy
        : listedBy.subSet(
            Day.of(summary.timeMinMicros()), true, Day.of(summary.timeMaxMicros()), true);
  }
}
