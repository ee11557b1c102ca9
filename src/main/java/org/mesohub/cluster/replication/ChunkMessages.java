package org.mesohub.cluster.replication;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Collection;
import java.util.List;
import org.mesohub.proto.internal.v1.StoredChunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * Converts chunks and ids to and from protobuf messages. Bytes are shared, not copied, and must not
 * be modified.
 */
final class ChunkMessages {
  private ChunkMessages() {}

  static ByteString id(ChunkId id) {
    return UnsafeByteOperations.unsafeWrap(id.hash());
  }

  static List<ByteString> ids(Collection<ChunkId> ids) {
    return ids.stream().map(ChunkMessages::id).toList();
  }

  static ChunkId id(ByteString hash) {
    return ChunkId.ofHash(hash.toByteArray());
  }

  static List<ChunkId> ids(List<ByteString> hashes) {
    if (hashes.size() > ReplicationLimits.IDS_MAX) {
      throw new IllegalArgumentException(
          hashes.size() + " ids in one message, at most " + ReplicationLimits.IDS_MAX);
    }
    return hashes.stream().map(ChunkMessages::id).toList();
  }

  static StoredChunk chunk(Blob chunk) {
    return StoredChunk.newBuilder()
        .setId(id(chunk.id()))
        .setContent(UnsafeByteOperations.unsafeWrap(chunk.bytes()))
        .build();
  }

  /** Decodes the chunks of one message, and verifies each against its id. */
  static List<Blob> chunks(List<StoredChunk> chunks) {
    long bytes = chunks.stream().mapToLong(chunk -> chunk.getContent().size()).sum();
    if (bytes > ReplicationLimits.BATCH_BYTES_MAX
        || chunks.size() > ReplicationLimits.BATCH_COUNT_MAX) {
      throw new IllegalArgumentException(
          "%d chunks with %d bytes in one message, at most %d and %d"
              .formatted(
                  chunks.size(),
                  bytes,
                  ReplicationLimits.BATCH_COUNT_MAX,
                  ReplicationLimits.BATCH_BYTES_MAX));
    }
    return chunks.stream().map(ChunkMessages::verified).toList();
  }

  private static Blob verified(StoredChunk chunk) {
    Blob blob = new Blob(id(chunk.getId()), chunk.getContent().toByteArray());
    if (!ChunkId.of(blob.bytes()).equals(blob.id())) {
      throw new IllegalArgumentException(
          "received chunk " + blob.id() + " does not match its hash");
    }
    return blob;
  }
}
