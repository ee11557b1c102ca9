package org.mesohub.node.upkeep.damage;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.store.StoreException;

/** Stored chunks together with manifests and pages that a plan has made and not stored yet. */
final class PlannedChunks implements ChunkSource {
  private final ChunkSource stored;
  private final Set<ChunkId> lost;
  private final Map<ChunkId, byte[]> made = new HashMap<>();

  /**
   * @param lost pages that count as unreadable even while the cache still holds them
   */
  PlannedChunks(ChunkSource stored, Set<ChunkId> lost) {
    this.stored = stored;
    this.lost = lost;
  }

  ChunkId add(byte[] bytes) {
    ChunkId id = ChunkId.of(bytes);
    made.put(id, bytes);
    return id;
  }

  Map<ChunkId, byte[]> made() {
    return Collections.unmodifiableMap(made);
  }

  @Override
  public Manifest manifest(ChunkId id) {
    byte[] bytes = made.get(id);
    return bytes == null ? stored.manifest(id) : Manifest.decode(bytes);
  }

  @Override
  public Chunk chunk(ChunkId id) {
    return stored.chunk(id);
  }

  @Override
  public byte[] page(ChunkId id) {
    byte[] bytes = made.get(id);
    if (bytes == null && lost.contains(id)) {
      throw new StoreException(StoreException.Reason.NOT_FOUND, "chunk " + id + " is lost", null);
    }
    return bytes == null ? stored.page(id) : bytes;
  }
}
