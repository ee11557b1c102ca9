package org.mesohub.input.objects;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Stored;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitObject;
import org.mesohub.proto.internal.v1.EndUploads;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.SaveUpload;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectBlocks;
import org.mesohub.storage.segment.object.ObjectContent;
import org.mesohub.storage.segment.object.ObjectPages;
import org.mesohub.storage.segment.object.TreeHash;
import org.mesohub.support.concurrent.Optimistic;

/**
 * What the catalogue knows of one upload: notes durable blocks, and in the end the object. Blocks;
 * one call at a time.
 */
final class UploadRecord {

  private static final long STORE_TIMEOUT_MS = 30_000;

  /**
   * A block that is durable and held.
   *
   * @param epoch condemnations known before it was held
   */
  record Block(ChunkId id, long epoch) {}

  private final ObjectParts parts;
  private final ObjectIndexKeeper index;
  private final ObjectDirectory directory;
  private final ChunkId name;
  private final long sizeSaid;
  private final List<byte[]> newPages = new ArrayList<>();
  private ObjectPages pages = new ObjectPages(newPages::add);
  private final TreeHash hash = new TreeHash();

  /** Pages of the entry that is being made. */
  private final Set<ChunkId> heldPages = new HashSet<>();

  /** Bytes that the catalogue knows of. */
  private volatile long saved;

  /**
   * @param sizeSaid how many bytes are to come in all; {@link ObjectApi#UNKNOWN}: as many as do
   */
  UploadRecord(
      ObjectParts parts,
      ObjectIndexKeeper index,
      ObjectDirectory directory,
      ChunkId name,
      long sizeSaid) {
    this.sizeSaid = sizeSaid;
    this.parts = parts;
    this.index = index;
    this.directory = directory;
    this.name = name;
  }

  /** Goes on with what the catalogue knows. */
  void resume(CatalogueState state) {
    StoredObjects.Upload upload = state.objects().uploads().get(name);
    if (upload == null) {
      return;
    }
    ObjectContent content = upload.content();
    ObjectBlocks.visit(content, parts.pages()::page, page -> {}, (block, bytes) -> hash.add(block));
    pages = ObjectPages.after(content, parts.pages()::page, newPages::add);
    saved = content.size();
  }

  /** Bytes that need never be sent again. */
  long saved() {
    return saved;
  }

  /** Notes further whole blocks; when this returns, any later leader goes on after them. */
  void save(List<Block> blocks) {
    blocks.forEach(block -> add(block.id));
    long size = saved + (long) blocks.size() * TreeHash.BLOCK_BYTES;
    settle(
        blocks,
        (state, epoch, upload) -> {
          var command =
              SaveUpload.newBuilder()
                  .setName(ByteString.copyFrom(name.hash()))
                  .setBasis(saved)
                  .setContent(StoredObject.toProto(content(size, upload)))
                  .setCondemnEpoch(epoch);
          return Entry.newBuilder().setSaveUpload(command);
        });
    saved = size;
  }

  private void add(ChunkId block) {
    pages.add(block);
    hash.add(block);
  }

  /**
   * Makes the object visible, with the last blocks.
   *
   * @param like the object, but for its content and what the catalogue sets
   * @param size bytes of all blocks
   * @param expected tree hash that the client has; null: it does not say
   */
  Stored commit(StoredObject like, List<Block> blocks, long size, @Nullable ChunkId expected) {
    blocks.forEach(block -> add(block.id));
    if (sizeSaid != ObjectApi.UNKNOWN && sizeSaid != size) {
      end();
      throw ApiException.invalid(
          "received %,d bytes, but %,d were declared; nothing was stored: put the current file again"
              .formatted(size, sizeSaid));
    }
    if (expected != null && !expected.equals(hash.hash())) {
      end();
      throw ApiException.invalid(
          "the received bytes have the tree hash %s, not %s; nothing was stored: put them again from the beginning"
              .formatted(hash.hash(), expected));
    }
    var object = new StoredObject[1];
    Applied applied =
        settled(
            blocks,
            (state, epoch, upload) -> {
              object[0] =
                  new StoredObject(
                      like.id(),
                      like.timeMicros(),
                      like.mediaType(),
                      content(size, upload),
                      hash.hash(),
                      name,
                      0,
                      0);
              StoredObject there = directory.find(state, like.id());
              return there != null
                  ? null
                  : Entry.newBuilder()
                      .setCommitObject(
                          CommitObject.newBuilder()
                              .setObject(object[0].toProto())
                              .setBasis(saved)
                              .setIndex(StoredObjects.name(state.objects().index()))
                              .setCondemnEpoch(epoch));
            });
    boolean unchanged = applied == null || applied.hasReplayed();
    StoredObject there = inState(state -> directory.get(state, like.id()));
    if (unchanged) {
      end();
      if (!there.hasContentOf(object[0])) {
        throw taken(Item.of(there));
      }
    }
    return new Stored(Item.of(there), unchanged);
  }

  /** {@link #settle}; an upload that can never become an object ends. */
  private @Nullable Applied settled(List<Block> blocks, Entries entries) {
    try {
      return settle(blocks, entries);
    } catch (ApiException e) {
      if (e.reason() == Reason.TOKEN_CONFLICT) {
        end();
      }
      throw e;
    }
  }

  /** What is said to who puts other bytes under an id. */
  static ApiException taken(Item there) {
    return new ApiException(
        Reason.TOKEN_CONFLICT,
        "object %s exists with different content (%,d bytes, put in commit %d); delete it first, or use another id"
            .formatted(there.id(), there.size(), there.commit()));
  }

  private <T> T inState(Function<CatalogueState, T> read) {
    try (Pins.Pinned pinned = parts.pins().pin(parts.catalogue()::state)) {
      return read.apply(pinned.state());
    }
  }

  /** Forgets what the catalogue knows of the upload; its blocks are garbage then. */
  void end() {
    if (saved > 0) {
      parts
          .catalogue()
          .propose(
              Entry.newBuilder()
                  .setEndUploads(
                      EndUploads.newBuilder().addNames(ByteString.copyFrom(name.hash()))));
      saved = 0;
    }
  }

  /**
   * Ends the upload that nobody has gone on with for longest, as there are too many. False when
   * there is none.
   */
  private boolean endSilent() {
    OptionalLong oldest =
        parts.catalogue().state().objects().uploads().values().stream()
            .mapToLong(StoredObjects.Upload::renewedMicros)
            .min();
    oldest.ifPresent(renewed ->
        parts
            .catalogue()
            .propose(
                Entry.newBuilder()
                    .setEndUploads(EndUploads.newBuilder().setBeforeUs(renewed + 1))));
    return oldest.isPresent();
  }

  private ObjectContent content(long size, RunUpload upload) {
    ObjectContent content = pages.content(size);
    newPages.forEach(page -> heldPages.add(upload.addPage(page)));
    newPages.clear();
    upload.settle();
    return content;
  }

  /** Makes an entry of a state; null: none is needed any more. */
  private interface Entries {
    Entry.@Nullable Builder of(CatalogueState state, long epoch, RunUpload upload);
  }

  /**
   * Proposes an entry until it is taken or can never be. It is made against the condemnations of a
   * state in which all that it names is stored and held.
   */
  private @Nullable Applied settle(List<Block> blocks, Entries entries) {
    var upload = new RunUpload(parts.store(), parts.leases(), parts.catalogue()::state);
    return Leases.releaseAfter(() -> propose(blocks, entries, upload), upload::release);
  }

  private @Nullable Applied propose(List<Block> blocks, Entries entries, RunUpload upload) {
    heldPages.clear();
    long epoch = blocks.isEmpty() ? parts.catalogue().state().condemnEpoch() : blocks.get(0).epoch;
    for (int attempt = 0; attempt < Optimistic.ATTEMPTS_MAX; attempt++) {
      long known = epoch;
      Entry.Builder entry = inState(state -> entries.of(state, known, upload));
      if (entry == null) {
        return null;
      }
      Applied applied = parts.catalogue().propose(entry);
      switch (applied.getResultCase()) {
        case DONE, REPLAYED -> {
          return applied;
        }
        case CONFLICT -> {
          Set<ChunkId> held = new HashSet<>(heldPages);
          blocks.forEach(block -> held.add(block.id));
          epoch = epochWith(held);
        }
        case REFUSED -> {
          boolean full = applied.getRefused().getReason().equals(Reason.OVERLOADED.name());
          if (!full || !(entry.hasSaveUpload() ? endSilent() : index.fold())) {
            throw new ApiException(
                Reason.valueOf(applied.getRefused().getReason()),
                applied.getRefused().getMessage());
          }
        }
        case RESULT_NOT_SET -> throw new IllegalStateException("the catalogue did not respond");
      }
    }
    throw ApiException.overloaded("repeated write conflicts with other object changes; try again");
  }

  /** Condemnations as of a state in which these are stored, after something came between. */
  private long epochWith(Collection<ChunkId> held) {
    CatalogueState now = parts.catalogue().state();
    StoredObjects.Upload known = now.objects().uploads().get(name);
    if ((known == null ? 0 : known.content().size()) != saved) {
      throw ApiException.unavailable(
          "another connection resumed or finished the upload; put again to resume it");
    }
    if (!Collections.disjoint(now.condemned(), held)
        || Blocking.await(parts.store().present(held), STORE_TIMEOUT_MS, "the store").size()
            < held.size()) {
      throw ApiException.unavailable(
          "part of the uploaded data was garbage-collected; put again to resume the upload");
    }
    return now.condemnEpoch();
  }
}
