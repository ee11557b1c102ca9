package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.DeleteObject;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.ObjectChange;
import org.mesohub.proto.internal.v1.ObjectDay;
import org.mesohub.proto.internal.v1.ObjectsSnapshot;
import org.mesohub.proto.internal.v1.UploadEntry;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectContent;
import org.pcollections.TreePMap;

/**
 * What the catalogue itself holds of objects, little however many there are: they are in the pages
 * of an {@link ObjectIndex} in the store, and here is its root, with what has changed since it was
 * made. Immutable.
 *
 * @param index root of the index; null: there is none yet
 * @param count objects, in the index and since
 * @param bytes bytes of them, equal ones counted each time
 * @param days number of objects of each UTC day that has some
 * @param changes by id, since the index was made
 * @param uploads what has come of objects that are not whole yet, by {@link StoredObject#upload}
 */
public record StoredObjects(
    @Nullable ChunkId index,
    long count,
    long bytes,
    TreePMap<Day, Long> days,
    TreePMap<String, Change> changes,
    TreePMap<ChunkId, Upload> uploads) {
  /** Changes beyond which no object is taken before an index holds them. */
  public static final int CHANGES_MAX = 4_096;

  /** Most uploads in progress. */
  public static final int UPLOADS_MAX = 4_096;

  static final StoredObjects NONE =
      new StoredObjects(null, 0, 0, TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  /**
   * An object that came or went.
   *
   * @param object null: it is deleted
   */
  public record Change(long commit, @Nullable StoredObject object) {}

  /**
   * An object that is not whole yet.
   *
   * @param renewedMicros leader-stamped time when the last of it came
   * @param content whole blocks
   */
  public record Upload(long renewedMicros, ObjectContent content) {}

  /** Whether there never were any. */
  public boolean isNone() {
    return index == null && changes.isEmpty() && uploads.isEmpty();
  }

  /** The object of an id; null: there is none. Blocks. */
  public @Nullable StoredObject find(ObjectIndex pages, String id) {
    Change change = changes.get(id);
    return change == null ? pages.find(index, id) : change.object();
  }

  /** The entry that deletes the object of an id. Blocks. */
  public Entry.Builder deletion(ObjectIndex pages, String id) {
    var command = DeleteObject.newBuilder().setId(id).setIndex(name(index));
    StoredObject indexed = pages.find(index, id);
    return Entry.newBuilder()
        .setDeleteObject(indexed == null ? command : command.setIndexed(indexed.toProto()));
  }

  StoredObjects plus(StoredObject object) {
    return new StoredObjects(
        index,
        count + 1,
        bytes + object.content().size(),
        days.plus(object.day(), days.getOrDefault(object.day(), 0L) + 1),
        changes.plus(object.id(), new Change(object.commit(), object)),
        uploads.minus(object.upload()));
  }

  StoredObjects minus(StoredObject object, long commit) {
    long left = days.getOrDefault(object.day(), 0L) - 1;
    return new StoredObjects(
        index,
        count - 1,
        bytes - object.content().size(),
        left > 0 ? days.plus(object.day(), left) : days.minus(object.day()),
        changes.plus(object.id(), new Change(commit, null)),
        uploads);
  }

  StoredObjects withIndex(@Nullable ChunkId newIndex, TreePMap<String, Change> left) {
    return new StoredObjects(newIndex, count, bytes, days, left, uploads);
  }

  StoredObjects withUploads(TreePMap<ChunkId, Upload> newUploads) {
    return new StoredObjects(index, count, bytes, days, changes, newUploads);
  }

  /** Stored form of the name of an index. */
  public static ByteString name(@Nullable ChunkId index) {
    return index == null ? ByteString.EMPTY : ByteString.copyFrom(index.hash());
  }

  static @Nullable ChunkId named(ByteString index) {
    return index.isEmpty() ? null : ChunkId.ofHash(index.toByteArray());
  }

  /** Stored form of an index that holds exactly these objects. */
  public static ObjectsSnapshot indexed(@Nullable ChunkId index, Iterable<StoredObject> objects) {
    StoredObjects all = NONE;
    for (StoredObject object : objects) {
      all = all.plus(object).withIndex(index, TreePMap.empty());
    }
    return all.toProto();
  }

  ObjectsSnapshot toProto() {
    var proto = ObjectsSnapshot.newBuilder().setIndex(name(index)).setCount(count).setBytes(bytes);
    days.forEach((day, objects) ->
        proto.addDays(ObjectDay.newBuilder().setEpochDay(day.epochDay()).setObjects(objects)));
    changes.forEach((id, change) -> {
      var entry = ObjectChange.newBuilder().setId(id).setCommit(change.commit);
      if (change.object != null) {
        entry.setObject(change.object.toProto());
      }
      proto.addChanges(entry);
    });
    uploads.forEach((name, upload) ->
        proto.addUploads(
            UploadEntry.newBuilder()
                .setName(name(name))
                .setRenewedUs(upload.renewedMicros)
                .setContent(StoredObject.toProto(upload.content))));
    return proto.build();
  }

  static StoredObjects fromProto(ObjectsSnapshot proto) {
    TreePMap<Day, Long> days = TreePMap.empty();
    for (ObjectDay day : proto.getDaysList()) {
      days = days.plus(new Day(day.getEpochDay()), day.getObjects());
    }
    TreePMap<String, Change> changes = TreePMap.empty();
    for (ObjectChange change : proto.getChangesList()) {
      changes =
          changes.plus(
              change.getId(),
              new Change(
                  change.getCommit(),
                  change.hasObject() ? StoredObject.fromProto(change.getObject()) : null));
    }
    TreePMap<ChunkId, Upload> uploads = TreePMap.empty();
    for (UploadEntry upload : proto.getUploadsList()) {
      uploads =
          uploads.plus(
              ChunkId.ofHash(upload.getName().toByteArray()),
              new Upload(upload.getRenewedUs(), StoredObject.fromProto(upload.getContent())));
    }
    return new StoredObjects(
        named(proto.getIndex()), proto.getCount(), proto.getBytes(), days, changes, uploads);
  }
}
