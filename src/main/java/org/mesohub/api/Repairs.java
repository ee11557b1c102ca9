package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.mesohub.observation.Day;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/** Repairs lost chunks. Threading and failures are those of {@link NodeApi}. */
public interface Repairs {
  /**
   * Compares the store with the catalogue.
   *
   * @param readAll whether every chunk is read and hashed
   */
  Future<Damage> check(boolean readAll);

  /** Restores lost chunks and ignores others. Fails as INVALID if one does not match its id. */
  Future<Void> refill(List<Blob> chunks);

  /** Discards the content of lost chunks, and of all other lost chunks of their days. */
  Future<Dropped> drop(Set<ChunkId> ids, boolean dryRun);

  /**
   * The content that is discarded with lost chunks.
   *
   * @param objectCount number of objects; exceeds those named if index pages are lost
   * @param uploads unfinished uploads
   */
  record Dropped(
      List<DayLoss> days,
      long stationPages,
      long objectCount,
      List<String> objects,
      long uploads) {}

  /**
   * The rows that a day loses.
   *
   * @param corrected whether the remaining rows may show older values, or only corrected cells
   */
  record DayLoss(
      Day day, SortedSet<String> networks, long rowsLost, long rowsLeft, boolean corrected) {}
}
