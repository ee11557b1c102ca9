package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitObject;
import org.mesohub.proto.internal.v1.DeleteObject;
import org.mesohub.proto.internal.v1.EndUploads;
import org.mesohub.proto.internal.v1.FoldObjects;
import org.mesohub.proto.internal.v1.Replayed;
import org.mesohub.proto.internal.v1.SaveUpload;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.mesohub.storage.catalog.StoredObjects.Change;
import org.mesohub.storage.catalog.StoredObjects.Upload;
import org.mesohub.storage.segment.ChunkId;
import org.pcollections.TreePMap;

/**
 * The part of the catalogue's transition function that creates and deletes objects. An entry states
 * which index its proposer has consulted, as the catalogue cannot read it, and how much of an
 * upload the proposer knew of.
 *
 * <pre>
 *   none ── save ──► upload ── save ──► upload ── commit ──► object ── delete ──► none
 *    │                  └── nothing came for long ──► none     ▲
 *    └── commit (small) ─────────────────────────────────────────┘
 * </pre>
 */
final class ObjectTransitions {
  private ObjectTransitions() {}

  static Transition save(CatalogueState state, SaveUpload command) {
    if (command.getCondemnEpoch() != state.condemnEpoch()) {
      return Catalogue.conflict(state, "chunks were concurrently marked for garbage collection");
    }
    StoredObjects objects = state.objects();
    ChunkId name = ChunkId.ofHash(command.getName().toByteArray());
    if (known(objects, name) != command.getBasis()) {
      return Catalogue.conflict(state, "the upload was resumed on another connection");
    }
    if (command.getBasis() == 0 && objects.uploads().size() >= StoredObjects.UPLOADS_MAX) {
      return Catalogue.refused(
          state, "OVERLOADED", "too many uploads are in progress; try again later");
    }
    var upload = new Upload(state.timeMicros(), StoredObject.fromProto(command.getContent()));
    return Catalogue.done(
        state.withObjects(objects.withUploads(objects.uploads().plus(name, upload))));
  }

  private static long known(StoredObjects objects, ChunkId upload) {
    Upload before = objects.uploads().get(upload);
    return before == null ? 0 : before.content().size();
  }

  static Transition commit(CatalogueState state, CommitObject command) {
    if (command.getCondemnEpoch() != state.condemnEpoch()) {
      return Catalogue.conflict(state, "chunks were concurrently marked for garbage collection");
    }
    StoredObjects objects = state.objects();
    if (!Objects.equals(objects.index(), StoredObjects.named(command.getIndex()))) {
      return Catalogue.conflict(state, "the object index was rebuilt concurrently");
    }
    StoredObject object = StoredObject.fromProto(command.getObject());
    Change last = objects.changes().get(object.id());
    StoredObject there = last == null ? null : last.object();
    if (there != null) {
      return there.hasContentOf(object)
          ? new Transition(
              state, Applied.newBuilder().setReplayed(Replayed.getDefaultInstance()).build())
          : Catalogue.refused(state, "TOKEN_CONFLICT", taken(there));
    }
    if (known(objects, object.upload()) != command.getBasis()) {
      return Catalogue.conflict(state, "the upload was resumed on another connection");
    }
    if (objects.changes().size() >= StoredObjects.CHANGES_MAX) {
      return Catalogue.refused(
          state, "OVERLOADED", "the object index is behind; try again in a second");
    }
    CatalogueState next = state.committed();
    var visible =
        new StoredObject(
            object.id(),
            object.timeMicros(),
            object.mediaType(),
            object.content(),
            object.hash(),
            object.upload(),
            next.commit(),
            next.timeMicros());
    return Catalogue.done(next.withObjects(objects.plus(visible)));
  }

  /** What is said to who puts other bytes under an id. */
  static String taken(StoredObject there) {
    return "object %s exists with different content (%,d bytes, put in commit %d); delete it first, or use another id"
        .formatted(there.id(), there.content().size(), there.commit());
  }

  static Transition delete(CatalogueState state, DeleteObject command) {
    StoredObjects objects = state.objects();
    if (!Objects.equals(objects.index(), StoredObjects.named(command.getIndex()))) {
      return Catalogue.conflict(state, "the object index was rebuilt concurrently");
    }
    Change last = objects.changes().get(command.getId());
    @Nullable StoredObject there =
        last != null
            ? last.object()
            : command.hasIndexed() ? StoredObject.fromProto(command.getIndexed()) : null;
    if (there == null) {
      return Catalogue.refused(state, "NOT_FOUND", "there is no object " + command.getId());
    }
    CatalogueState next = state.committed();
    return Catalogue.done(next.withObjects(objects.minus(there, next.commit())));
  }

  static Transition fold(CatalogueState state, FoldObjects command) {
    if (command.getCondemnEpoch() != state.condemnEpoch()) {
      return Catalogue.conflict(state, "chunks were concurrently marked for garbage collection");
    }
    StoredObjects objects = state.objects();
    if (!Objects.equals(objects.index(), StoredObjects.named(command.getBasis()))) {
      return Catalogue.conflict(state, "the object index was rebuilt concurrently");
    }
    TreePMap<String, Change> left = objects.changes();
    for (var change : objects.changes().entrySet()) {
      if (change.getValue().commit() <= command.getUpTo()) {
        left = left.minus(change.getKey());
      }
    }
    return Catalogue.done(
        state.withObjects(objects.withIndex(StoredObjects.named(command.getIndex()), left)));
  }

  static Transition end(CatalogueState state, EndUploads command) {
    StoredObjects objects = state.objects();
    TreePMap<ChunkId, Upload> left = objects.uploads();
    for (var upload : objects.uploads().entrySet()) {
      if (upload.getValue().renewedMicros() < command.getBeforeUs()) {
        left = left.minus(upload.getKey());
      }
    }
    for (ByteString name : command.getNamesList()) {
      left = left.minus(ChunkId.ofHash(name.toByteArray()));
    }
    return Catalogue.done(
        left.size() == objects.uploads().size()
            ? state
            : state.withObjects(objects.withUploads(left)));
  }
}
