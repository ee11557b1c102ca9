package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkId;

/**
 * Object storage: arbitrary bytes under an id. Threading and failures are those of {@link NodeApi}.
 */
public interface ObjectApi {
  /** Marks an unspecified size or time. */
  long UNKNOWN = Long.MIN_VALUE;

  /**
   * An upload request.
   *
   * @param id 1 to 512 UTF-8 bytes
   * @param timeMicros the time that the content refers to; {@link #UNKNOWN} for the commit time
   * @param mediaType empty for application/octet-stream
   * @param token resumes an earlier upload with the same token; empty to start from the beginning
   * @param size in bytes, or {@link #UNKNOWN}
   * @param hash tree hash; null if not known in advance
   * @param caller whose share of the upload slots it uses
   */
  record Wanted(
      String id,
      long timeMicros,
      String mediaType,
      String token,
      long size,
      @Nullable ChunkId hash,
      String caller) {}

  /**
   * The metadata of an object.
   *
   * @param timeMicros the time that the content refers to
   * @param hash tree hash
   * @param commit in the cluster that stores it
   * @param cluster the cluster that stores it; empty for this one
   */
  record Item(
      String id,
      long timeMicros,
      String mediaType,
      long size,
      ChunkId hash,
      long storedMicros,
      long commit,
      String cluster) {
    /** An object of this cluster. */
    public static Item of(StoredObject object) {
      return new Item(
          object.id(),
          object.timeMicros(),
          object.mediaType(),
          object.content().size(),
          object.hash(),
          object.storedMicros(),
          object.commit(),
          "");
    }
  }

  /**
   * The outcome of an upload.
   *
   * @param unchanged whether the object was already stored
   */
  record Stored(Item object, boolean unchanged) {}

  /**
   * An upload in progress. Confined to one context; at most one {@link #bytes} may be in flight.
   */
  interface Upload {
    /** The object if it is already stored, so that nothing needs to be sent; otherwise null. */
    @Nullable Stored there();

    /**
     * The length of the durable prefix, which is never sent again. Initially the offset to resume
     * at.
     */
    long durable();

    /** Sets the listener for increases of {@link #durable}. */
    void onDurable(LongConsumer listener);

    /** Appends bytes, split anywhere. The array may be reused once the future has completed. */
    Future<Void> bytes(byte[] data, int from, int length);

    /**
     * Makes the object visible.
     *
     * @param hash tree hash of the whole object, verified against the stored bytes; may be null if
     *     this upload sent all of them
     */
    Future<Stored> commit(@Nullable ChunkId hash);

    /** Ends the upload; its durable prefix remains for resuming. Idempotent. */
    void close();
  }

  /** A download. At most one {@link #next} may be in flight. */
  interface Reading {
    Item object();

    /** The next bytes, at most 1 MiB; null at the end. */
    Future<byte @Nullable []> next();

    /** Releases its resources; idempotent. */
    void close();
  }

  /**
   * A stream of whole blocks and their proof hashes for a peer, in the order that {@link
   * org.mesohub.storage.segment.object.BlockProof} verifies. At most one {@link #next} may be in
   * flight.
   */
  interface Blocks {
    Item object();

    /** The next part; null at the end. */
    Future<@Nullable Part> next();

    /** Releases its resources; idempotent. */
    void close();
  }

  /** A part of an object, or of its hashes. */
  @SuppressWarnings("ArrayRecordComponent") // never compared; avoids copying a megabyte
  record Part(Kind kind, byte[] bytes) {
    public enum Kind {
      /** Hashes of all groups of blocks. */
      GROUPS,
      /** Hashes of the blocks of a group. */
      HASHES,
      /** A block. */
      BLOCK
    }
  }

  /** A stream of object metadata. At most one {@link #next} may be in flight. */
  interface Listing {
    /** The next page; null at the end. */
    Future<@Nullable List<Item>> next();

    /** The outcomes of the queried peers; complete at the end of the listing. */
    default List<PeerOutcome> peers() {
      return List.of();
    }

    /** Idempotent. */
    void close();
  }

  /**
   * Selects the objects that meet all criteria.
   *
   * @param range if given, objects are ordered by day; otherwise by id
   * @param prefix of the id
   * @param mediaType a full type, or a prefix that ends in a slash; empty for any
   */
  record Filter(@Nullable TimeRange range, String prefix, String mediaType) {
    /** Whether an object matches. */
    public boolean lets(String id, long timeMicros, String type) {
      return id.startsWith(prefix)
          && (range == null || range.contains(timeMicros))
          && (mediaType.isEmpty()
              || mediaType.equals(type)
              || (mediaType.endsWith("/") && type.startsWith(mediaType)));
    }
  }

  /** Starts or resumes an upload. */
  Future<Upload> put(Wanted request);

  /**
   * Reads bytes {@code [from, to)} of an object, or to its end if {@code to} is 0 or beyond it.
   * Fails as NOT_FOUND.
   */
  Future<Reading> get(String id, long from, long to);

  /** Fails as NOT_FOUND. */
  Future<Item> stat(String id);

  /**
   * Reads blocks {@code [first, end)} of an object for a peer. Fails as NOT_FOUND.
   *
   * @param hash tree hash that the object must have; null for any
   */
  Future<Blocks> blocks(String id, @Nullable ChunkId hash, long first, long end);

  Future<Listing> list(Filter filter);

  /** Deletes an object and returns its metadata. Fails as NOT_FOUND. */
  Future<Item> delete(String id);
}
