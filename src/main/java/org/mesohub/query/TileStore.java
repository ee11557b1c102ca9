package org.mesohub.query;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.TimeRange;

/**
 * Storage for tile files, which are derived from chunks and may disappear at any time. A file is
 * immutable, and its name is {@code PERIOD.COLUMN}. Thread-safe; only {@link #read} may block.
 */
public interface TileStore {
  /** The length of a file, which counts as a use of it; -1 if there is none. */
  long size(String file);

  byte[] read(String file, long position, int length) throws IOException;

  /** Removes a file that could not be read. */
  void discard(String file, IOException cause);

  /** Asks for files of one period to be built in order. They are useful only together. */
  void request(List<Build> files);

  /** The recipe of a file. */
  interface Build {
    String file();

    TimeRange period();

    /** Writes the file from a pinned state. Blocks; stops if the thread is interrupted. */
    Outcome write(CatalogueState at, OutputStream out) throws IOException;
  }

  /** The result of a build. */
  enum Outcome {
    WRITTEN,
    /** The period has changed since the request. */
    OBSOLETE,
    /** The period has too many rows or distinct texts; a retry would fail as well. */
    TOO_LARGE
  }
}
