package org.mesohub.input.objects;

import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.proto.internal.v1.EndUploads;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.FoldObjects;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.segment.ChunkId;

/**
 * Maintains the object index, which keeps the catalogue small: merges pending changes into the
 * index and expires abandoned uploads. Called by the leader's background thread and by uploads that
 * find no capacity. Blocks.
 *
 * <p>Changes are merged in batches, because an update of the index for each object would write 100
 * KB per image. After many deletions, the index keeps half-empty pages.
 */
public final class ObjectIndexKeeper {
  /** Changes from which an index is made anew. */
  private static final int CHANGES_BUSY = 1_024;

  /** How long an upload waits for its client, microseconds by the time that the leader stamps. */
  private final long graceMicros;

  private final ObjectParts parts;
  private final ObjectIndex index;

  /**
   * @param graceMicros how long an upload of which nothing comes is kept
   */
  public ObjectIndexKeeper(ObjectParts parts, long graceMicros) {
    this.parts = parts;
    this.graceMicros = graceMicros;
    this.index = new ObjectIndex(parts.pages()::page);
  }

  /** Does what is due; gives whether blocks may have become garbage. */
  public boolean look() {
    CatalogueState state = parts.catalogue().state();
    if (state.objects().changes().size() >= CHANGES_BUSY) {
      fold();
    }
    long before = parts.clockMicros().getAsLong() - graceMicros;
    boolean overdue =
        state.objects().uploads().values().stream()
            .anyMatch(upload -> upload.renewedMicros() < before);
    return overdue
        && parts
            .catalogue()
            .propose(Entry.newBuilder().setEndUploads(EndUploads.newBuilder().setBeforeUs(before)))
            .hasDone();
  }

  /** Makes an index of all changes; gives whether there is room for more of them now. */
  synchronized boolean fold() {
    var upload = new RunUpload(parts.reserve(), parts.leases(), parts.catalogue()::state);
    return Leases.releaseAfter(() -> fold(upload), upload::release);
  }

  private boolean fold(RunUpload upload) {
    try (Pins.Pinned pinned = parts.pins().pin(parts.catalogue()::state)) {
      CatalogueState state = pinned.state();
      StoredObjects objects = state.objects();
      if (objects.changes().isEmpty()) {
        return true;
      }
      ChunkId root = index.with(objects.index(), objects.changes(), upload::addPage);
      upload.settle();
      var command =
          FoldObjects.newBuilder()
              .setBasis(StoredObjects.name(objects.index()))
              .setIndex(StoredObjects.name(root))
              .setUpTo(state.commit())
              .setCondemnEpoch(state.condemnEpoch());
      return parts.catalogue().propose(Entry.newBuilder().setFoldObjects(command)).hasDone();
    }
  }
}
