package org.mesohub.cluster.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The records that a node stores outside its log, against which the log is checked before it opens.
 * Methods may block and are thread-safe.
 */
public interface LogWitness {
  /** A witness that records nothing and does not preserve a replaced log. */
  LogWitness NONE =
      new LogWitness() {
        @Override
        public List<Evidence> evidence() {
          return List.of();
        }

        @Override
        public boolean hasData() {
          return false;
        }

        @Override
        public void setAside(Path group, String reason) {}

        @Override
        public void reset() {}
      };

  /**
   * Entries that this node has applied, and that were therefore committed and on its disk.
   *
   * @param source where that is recorded, for messages
   */
  record Evidence(LogHistory history, String source) {}

  /** The evidence found when the node started. */
  List<Evidence> evidence();

  /** Whether the store belongs to some log, so that no new log may begin over it. */
  boolean hasData();

  /**
   * Moves a log that is about to be replaced out of the way, keeps the chunks that it names, and
   * reports it.
   *
   * @param group the log's folder, which may be absent
   */
  void setAside(Path group, String reason) throws IOException;

  /** Drops the evidence: the node is about to receive its log from a quorum. */
  void reset() throws IOException;
}
