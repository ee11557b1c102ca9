package org.mesohub.node.backup;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;

/**
 * The chunk source of a restore: a page is readable only if the client has sent it.
 *
 * @param needs fails for what was not
 */
record RestoreChunkSource(ChunkSource stored, Consumer<Collection<ChunkId>> needs)
    implements ChunkSource {
  @Override
  public Manifest manifest(ChunkId id) {
    return stored.manifest(id);
  }

  @Override
  public Chunk chunk(ChunkId id) {
    return stored.chunk(id);
  }

  @Override
  public byte[] page(ChunkId id) {
    needs.accept(List.of(id));
    return stored.page(id);
  }
}
