package org.mesohub.input.ingest.buffer;

import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionCursor;

/** The rows of a put in a temporary file of the node's spill folder, which is emptied at start. */
public sealed interface Spill permits SpillRun, PackedRuns {
  /**
   * Reads the rows in key order. All rows of a key are in one batch, in input order.
   *
   * @param origin the origin of rows that were spilled without one
   */
  VersionCursor open(Origin origin);

  /**
   * Deletes the file. Never fails, as the client waits for a response and the folder is emptied
   * anyway.
   */
  void delete();
}
