package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.ContentRef;
import org.mesohub.proto.internal.v1.ObjectEntry;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectContent;

/**
 * Any bytes under an id of their own: an image, a file, an archive. An object never changes; its id
 * is free again when it is deleted.
 *
 * @param id at most {@link #ID_BYTES_MAX} UTF-8 bytes
 * @param timeMicros what it is of, as who put it says; its UTC day is where it is listed
 * @param mediaType such as image/jpeg
 * @param hash SHA-256 tree hash of the bytes
 * @param upload name of the upload that brought it: see {@link #upload}
 * @param commit commit that made it visible; 0 before
 * @param storedMicros leader-stamped time of that commit
 */
public record StoredObject(
    String id,
    long timeMicros,
    String mediaType,
    ObjectContent content,
    ChunkId hash,
    ChunkId upload,
    long commit,
    long storedMicros) {
  /** Longest id in UTF-8 bytes. */
  public static final int ID_BYTES_MAX = 512;

  /**
   * The name of an upload: the same client that puts the same thing again comes to the same one.
   *
   * @param token what the client calls it
   */
  public static ChunkId upload(String id, String token) {
    return ChunkId.of(ByteString.copyFromUtf8(id + "\0" + token).toByteArray());
  }

  /** The UTC day of its time. */
  public Day day() {
    return Day.of(timeMicros);
  }

  /** Whether the other has the same bytes. */
  public boolean hasContentOf(StoredObject other) {
    return content.size() == other.content.size() && hash.equals(other.hash);
  }

  /** Stored form. */
  public ObjectEntry toProto() {
    return ObjectEntry.newBuilder()
        .setId(id)
        .setTimeUs(timeMicros)
        .setMediaType(mediaType)
        .setContent(toProto(content))
        .setHash(ByteString.copyFrom(hash.hash()))
        .setUpload(ByteString.copyFrom(upload.hash()))
        .setCommit(commit)
        .setStoredUs(storedMicros)
        .build();
  }

  static StoredObject fromProto(ObjectEntry entry) {
    return new StoredObject(
        entry.getId(),
        entry.getTimeUs(),
        entry.getMediaType(),
        fromProto(entry.getContent()),
        ChunkId.ofHash(entry.getHash().toByteArray()),
        ChunkId.ofHash(entry.getUpload().toByteArray()),
        entry.getCommit(),
        entry.getStoredUs());
  }

  /** Stored form of content. */
  public static ContentRef toProto(ObjectContent content) {
    return ContentRef.newBuilder()
        .setSize(content.size())
        .setRoot(ByteString.copyFrom(content.root().hash()))
        .setHeight(content.height())
        .build();
  }

  static ObjectContent fromProto(ContentRef content) {
    return new ObjectContent(
        content.getSize(), ChunkId.ofHash(content.getRoot().toByteArray()), content.getHeight());
  }
}
