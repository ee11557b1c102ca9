package org.mesohub.storage.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.mesohub.proto.internal.v1.CommitObject;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.object.ObjectContent;

/**
 * The objects that hold the rows which puts have set aside. Each is one chunk of rows, named by its
 * hash, so a file that is sent again adds none. As objects, they are replicated, repaired and
 * backed up. They lie among the archived input files, which no reader of only some networks gets.
 * Blocks.
 */
public record AsideObjects(CatalogueState state, ObjectIndex index) {
  public static final String FOLDER = "sources/(set aside)/";

  private static final String MEDIA_TYPE = "application/vnd.mesohub.chunk";

  /**
   * @param timeMicros when the rows were put, which ranks them against later values
   */
  public static StoredObject of(EncodedChunk chunk, long timeMicros) {
    ChunkId hash = chunk.summary().id();
    var content = new ObjectContent(chunk.bytes().length, hash, 0);
    return new StoredObject(FOLDER + hash, timeMicros, MEDIA_TYPE, content, hash, hash, 0, 0);
  }

  /** Oldest first. */
  public List<StoredObject> all() {
    StoredObjects objects = state.objects();
    var found = new ArrayList<StoredObject>();
    String prefix = ObjectIndex.idKey(FOLDER);
    index.scan(objects.index(), prefix, (key, one) -> key.startsWith(prefix) && found.add(one));
    found.removeIf(one -> objects.changes().containsKey(one.id()));
    objects
        .changes()
        .forEach((id, change) -> {
          if (id.startsWith(FOLDER) && change.object() != null) {
            found.add(change.object());
          }
        });
    found.sort(Comparator.comparingLong(StoredObject::timeMicros).thenComparing(StoredObject::id));
    return found;
  }

  /**
   * The entry that adds an object whose chunk is stored; empty if the object exists.
   *
   * @param condemnEpoch at which the chunk was known to be leased
   */
  public Optional<Entry.Builder> addition(StoredObject object, long condemnEpoch) {
    StoredObjects objects = state.objects();
    if (objects.find(index, object.id()) != null) {
      return Optional.empty();
    }
    return Optional.of(
        Entry.newBuilder()
            .setCommitObject(
                CommitObject.newBuilder()
                    .setObject(object.toProto())
                    .setIndex(StoredObjects.name(objects.index()))
                    .setCondemnEpoch(condemnEpoch)));
  }
}
