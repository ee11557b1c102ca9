package org.mesohub.storage.scan;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Storage for tile files, which are derived from chunks and may disappear at any time. The name of
 * a file is {@code PERIOD.COLUMN}. Thread-safe; only {@link #read} and {@link #write} may block.
 */
public interface TileStore {
  /** The length of a file, which counts as a use of it; -1 if there is none. */
  long size(String file);

  byte[] read(String file, long position, int length) throws IOException;

  /** Removes a file that could not be read. */
  void discard(String file, IOException cause);

  /** A live view of the names of all files. */
  default Set<String> files() {
    return Set.of();
  }

  /** Creates or replaces a file atomically. For one thread at a time. */
  default void write(String file, Content content) throws IOException {
    throw new IOException("this store cannot write " + file);
  }

  /** Names the source of the work that keeps the files current. The store decides when it runs. */
  default void maintainWith(Maintainer maintainer) {}

  /** Writes the bytes of a file. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Keeps the files current. */
  interface Maintainer {
    /** Follows the node's catalogue, whose states must come in order. May block briefly. */
    void observe(CatalogueState at) throws IOException;

    /** The periods that need a build, newest first. Does not block. */
    List<Job> jobs(CatalogueState at);
  }

  /** The build of one period from one state, which must be pinned while it runs. */
  interface Job {
    TimeRange period();

    /** Equal for the jobs that build the same files from different states. */
    default Object key() {
      return period();
    }

    /** Whether a query has lacked files of the period. */
    boolean isRequested();

    /** Whether the period has files that are outdated for some days. */
    boolean isStale();

    /** Whether it is stale for only a few days. */
    boolean isPatch();

    /**
     * @param all whether to build the columns that were neither requested nor built before
     * @param helper a second thread
     * @param checkpoint run often by both threads; it may sleep or throw
     */
    void run(boolean all, Executor helper, Runnable checkpoint) throws IOException;

    /** Makes the files of the period obsolete. */
    void abandon();
  }
}
