package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.storage.segment.ChunkId;

/** The chunks that the {@link SetAside} folders of a node keep. Thread-safe; blocks. */
final class PinnedChunks {
  private final Path data;
  private List<SetAside> folders = List.of();
  private Set<ChunkId> ids = Set.of();

  PinnedChunks(Path data) {
    this.data = data;
  }

  /** Those of now: the operator may remove a folder while the node runs. */
  synchronized Set<ChunkId> now() throws IOException {
    List<SetAside> found = SetAside.in(data).stream().filter(SetAside::pinsChunks).toList();
    if (!found.equals(folders)) {
      Set<ChunkId> all = new HashSet<>();
      for (SetAside folder : found) {
        all.addAll(folder.pinned());
      }
      ids = all;
      folders = found;
    }
    return ids;
  }
}
