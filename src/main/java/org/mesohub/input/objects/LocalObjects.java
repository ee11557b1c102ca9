package org.mesohub.input.objects;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.admission.Shares;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.AsideObjects;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectContent;
import org.mesohub.support.concurrent.AsyncSemaphore;
import org.mesohub.support.concurrent.Optimistic;
import org.mesohub.support.heap.HeapPlan;

/** Objects of this node's cluster. Failures are those of its parts. */
public final class LocalObjects implements ObjectApi {
  private static final String MEDIA_TYPE_DEFAULT = "application/octet-stream";

  private static final int MEDIA_TYPE_LENGTH_MAX = 128;

  private static final int TOKEN_LENGTH_MAX = 128;

  /** Heap for each block on its way to the store, where it is copied a few times. */
  private static final long HEAP_BYTES_PER_BLOCK = 32 << 20;

  private static final int UPLOADS_MIN = 16;
  private static final int UPLOADS_MAX = 1_000;
  private static final int BLOCKS_MIN = 4;
  private static final int BLOCKS_MAX = 64;

  /** Heap for each block that is read before a reader asks for it. */
  private static final long HEAP_BYTES_PER_BLOCK_AHEAD = 16 << 20;

  private final ObjectParts parts;
  private final ObjectIndexKeeper index;
  private final ObjectDirectory directory;
  private final Supplier<Future<?>> freshness;
  private final AsyncSemaphore room;
  private final Shares ahead;
  private final ActiveUploads uploads;

  /**
   * @param heapBytesMax heap of the node, of which uploads take an eighth, and what is read ahead
   *     of readers a sixteenth
   */
  public LocalObjects(ObjectParts parts, ObjectIndexKeeper index, long heapBytesMax) {
    this(
        parts,
        index,
        parts.catalogue()::linearizable,
        new AsyncSemaphore(Math.clamp(heapBytesMax / HEAP_BYTES_PER_BLOCK, BLOCKS_MIN, BLOCKS_MAX)),
        new Shares(heapBytesMax / HEAP_BYTES_PER_BLOCK_AHEAD),
        new ActiveUploads(
            (int)
                Math.max(
                    UPLOADS_MIN, Math.min(UPLOADS_MAX, HeapPlan.UPLOADS.of(heapBytesMax) >> 20))));
  }

  private LocalObjects(
      ObjectParts parts,
      ObjectIndexKeeper index,
      Supplier<Future<?>> freshness,
      AsyncSemaphore room,
      Shares ahead,
      ActiveUploads uploads) {
    this.parts = parts;
    this.index = index;
    this.directory = new ObjectDirectory(parts.pages());
    this.freshness = freshness;
    this.room = room;
    this.ahead = ahead;
    this.uploads = uploads;
  }

  /** The same from this node's state as it is, however old; limits are shared. */
  public LocalObjects asItIs() {
    return new LocalObjects(parts, index, Future::succeededFuture, room, ahead, uploads);
  }

  /** The number of uploads in progress. */
  public long activeUploads() {
    return uploads.count();
  }

  /** The blocks in memory that are being stored or were read ahead. */
  public long heldBlocks() {
    return room.taken() + ahead.taken();
  }

  @Override
  public Future<Upload> put(Wanted wanted) {
    check(wanted);
    String token = wanted.token().isEmpty() ? UUID.randomUUID().toString() : wanted.token();
    ChunkId name = StoredObject.upload(wanted.id(), token);
    return parts
        .catalogue()
        .linearizable()
        .compose(state -> {
          Optional<String> shortage = parts.space().shortage();
          if (shortage.isPresent()) {
            throw ApiException.overloaded(shortage.get());
          }
          uploads.enter(name, wanted.caller());
          return parts
              .vertx()
              .executeBlocking(() -> open(wanted, name), false)
              .map(upload -> {
                uploads.opened(name, upload);
                return upload;
              })
              .onFailure(failure -> uploads.leave(name));
        });
  }

  private Upload open(Wanted wanted, ChunkId name) {
    try (Pins.Pinned pinned = parts.pins().pin(parts.catalogue()::state)) {
      CatalogueState state = pinned.state();
      StoredObject there = directory.find(state, wanted.id());
      if (there != null) {
        if ((wanted.hash() != null && !wanted.hash().equals(there.hash()))
            || (wanted.size() != UNKNOWN && wanted.size() != there.content().size())) {
          throw UploadRecord.taken(Item.of(there));
        }
        if (there.upload().equals(name) || wanted.hash() != null) {
          return new ExistingObjectUpload(new Stored(Item.of(there), true), wanted.hash() != null);
        }
      }
      var record = new UploadRecord(parts, index, directory, name, wanted.size());
      record.resume(state);
      long time =
          wanted.timeMicros() == UNKNOWN ? parts.clockMicros().getAsLong() : wanted.timeMicros();
      var like =
          new StoredObject(
              wanted.id(),
              time,
              wanted.mediaType().isEmpty() ? MEDIA_TYPE_DEFAULT : wanted.mediaType(),
              new ObjectContent(0, name, 0),
              name,
              name,
              0,
              0);
      return new ObjectUpload(
          parts, record, room, like, !wanted.token().isEmpty(), () -> uploads.leave(name));
    }
  }

  private void check(Wanted wanted) {
    String id = wanted.id();
    int bytes = id.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0
        || bytes > StoredObject.ID_BYTES_MAX
        || id.chars().anyMatch(c -> Character.isISOControl(c) || c == Character.MAX_VALUE)) {
      throw invalid(
          "id: expected 1 to "
              + StoredObject.ID_BYTES_MAX
              + " UTF-8 bytes without control characters");
    }
    if (id.startsWith(AsideObjects.FOLDER)) {
      throw invalid(
          "id: " + AsideObjects.FOLDER + " holds the rows that were set aside; use another");
    }
    if (wanted.timeMicros() != UNKNOWN && !TimeRange.ALL.contains(wanted.timeMicros())) {
      throw invalid("time: only times from 1800 to 2199 can be stored");
    }
    if (wanted.mediaType().length() > MEDIA_TYPE_LENGTH_MAX
        || wanted.token().length() > TOKEN_LENGTH_MAX) {
      throw invalid(
          "media_type, token: at most "
              + MEDIA_TYPE_LENGTH_MAX
              + " and "
              + TOKEN_LENGTH_MAX
              + " characters");
    }
  }

  @Override
  public Future<Reading> get(String id, long from, long to) {
    if (from < 0 || to < 0 || (to > 0 && to < from)) {
      throw invalid(
          "from, to: expected a byte range [from, to); to = 0 means the end of the object");
    }
    return pinned((state, pin) -> {
      StoredObject object = directory.get(state, id);
      long size = object.content().size();
      long end = to == 0 ? size : Math.min(to, size);
      return new ObjectReadStream(parts, ahead, object, pin, Math.min(from, end), end);
    });
  }

  /** Runs {@code read} on a pinned state; it or its result closes the pin. */
  private <T> Future<T> pinned(BiFunction<CatalogueState, Pins.Pin, T> read) {
    return freshness
        .get()
        .compose(fresh ->
            parts
                .vertx()
                .executeBlocking(
                    () ->
                        parts
                            .pins()
                            .pin(parts.catalogue()::state)
                            .handTo(pinned -> read.apply(pinned.state(), pinned.pin())),
                    false));
  }

  @Override
  public Future<Item> stat(String id) {
    return pinned((state, pin) -> {
      Item item = Item.of(directory.get(state, id));
      pin.close();
      return item;
    });
  }

  @Override
  public Future<Blocks> blocks(String id, @Nullable ChunkId hash, long first, long end) {
    return pinned((state, pin) -> {
      StoredObject object = directory.get(state, id);
      if (hash != null && !hash.equals(object.hash())) {
        throw new ApiException(
            Reason.NOT_FOUND, "object " + id + " does not match the requested hash");
      }
      return new BlockProofStream(parts, ahead, object, pin, first, end);
    });
  }

  @Override
  public Future<Listing> list(Filter filter) {
    return pinned((state, pin) -> {
      ObjectDirectory.Walk walk = directory.new Walk(state, filter);
      return new Listing() {
        @Override
        public Future<@Nullable List<Item>> next() {
          return parts
              .vertx()
              .executeBlocking(
                  () -> {
                    List<StoredObject> some = walk.next();
                    return some == null ? null : some.stream().map(Item::of).toList();
                  },
                  false);
        }

        @Override
        public void close() {
          pin.close();
        }
      };
    });
  }

  @Override
  public Future<Item> delete(String id) {
    return parts
        .catalogue()
        .linearizable()
        .compose(state -> parts.vertx().executeBlocking(() -> deleted(id), false));
  }

  private Item deleted(String id) {
    return Optimistic.retry(Optimistic.ATTEMPTS_MAX, attempt -> tryDelete(id))
        .orElseThrow(() ->
            ApiException.overloaded(
                "repeated write conflicts on the object index; nothing was deleted, try again"));
  }

  /** Null on a conflict. */
  private @Nullable Item tryDelete(String id) {
    try (Pins.Pinned pinned = parts.pins().pin(parts.catalogue()::state)) {
      CatalogueState state = pinned.state();
      StoredObject there = directory.get(state, id);
      Applied applied = parts.catalogue().propose(directory.deletion(state, id));
      if (applied.hasDone()) {
        return Item.of(there);
      }
      if (applied.hasRefused()) {
        throw new ApiException(
            Reason.valueOf(applied.getRefused().getReason()), applied.getRefused().getMessage());
      }
      return null;
    }
  }
}
