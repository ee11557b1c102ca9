package org.mesohub.storage.scan;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Storage for summaries of stations, which are derived from chunks and may disappear at any time. A
 * name always stands for the same content. Thread-safe; no method fails, and all may block.
 */
public interface SummaryStore {
  /** Stores nothing. */
  SummaryStore NONE =
      new SummaryStore() {
        @Override
        public Set<String> names() {
          return Set.of();
        }

        @Override
        public byte @Nullable [] read(String name) {
          return null;
        }

        @Override
        public void write(String name, byte[] content) {}

        @Override
        public void remove(String name) {}
      };

  /** A live view of what is stored. */
  Set<String> names();

  /** The verified content; null if it is missing or damaged. */
  byte @Nullable [] read(String name);

  void write(String name, byte[] content);

  void remove(String name);
}
