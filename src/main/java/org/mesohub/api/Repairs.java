package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.mesohub.observation.Day;
import org.mesohub.segment.ChunkId;
import org.mesohub.store.ChunkStore.Blob;

/** Repair of lost chunks. Threading and failures as of {@link NodeApi}. */
public interface Repairs {
  /**
   * Compares the store with the catalogue.
   *
   * @param readAll whether every chunk is read and hashed
   */
  Future<Damage> check(boolean readAll);

  /** Stores lost chunks again and ignores others; INVALID when one is not what its id says. */
  Future<Void> refill(List<Blob> chunks);

  /** Gives up the content of lost chunks, and of all other lost chunks of their days. */
  Future<Dropped> drop(Set<ChunkId> ids, boolean dryRun);

  /**
   * What is given up with lost chunks.
   *
   * @param objectCount number of objects; more than are named where index pages are lost
   * @param uploads unfinished uploads
   */
  record Dropped(
      List<DayLoss> days,
      long stationPages,
      long objectCount,
      List<String> objects,
      long uploads) {}

  /**
   * What a day loses.
   *
   * @param corrected whether rows that are left may show older values, or only corrected cells
   */
  record DayLoss(
      Day day, SortedSet<String> networks, long rowsLost, long rowsLeft, boolean corrected) {}
}
