package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitObject;
import org.mesohub.proto.internal.v1.DeleteObject;
import org.mesohub.proto.internal.v1.EndUploads;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.FoldObjects;
import org.mesohub.proto.internal.v1.SaveUpload;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectContent;
import org.pcollections.TreePMap;

class ObjectTransitionsTest {
  private static final long MIB = 1 << 20;
  private static final long HOUR = 3_600_000_000L;

  private CatalogueState state = CatalogueState.empty("utah");
  private long now = HOUR;

  private static ChunkId hash(String text) {
    return ChunkId.of(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }

  private static StoredObject object(String id, String bytes, String token) {
    return new StoredObject(
        id,
        3 * Day.MICROS,
        "image/png",
        new ObjectContent(2 * MIB, hash(bytes), 0),
        hash(bytes),
        StoredObject.upload(id, token),
        0,
        0);
  }

  private Applied apply(Entry.Builder entry) {
    long epoch = state.runsEpoch();
    Catalogue.Transition transition =
        Catalogue.apply(state, now, entry.setFormat(Catalogue.FORMAT).build());
    if (transition.answer().hasDone() && !transition.state().objects().equals(state.objects())) {
      assertThat(transition.state().runsEpoch()).as("references changed").isGreaterThan(epoch);
    }
    state = transition.state();
    assertThat(Snapshots.decode(Snapshots.encode(state)).objects()).isEqualTo(state.objects());
    return transition.answer();
  }

  private Applied commit(StoredObject object, long basis) {
    return apply(
        Entry.newBuilder()
            .setCommitObject(
                CommitObject.newBuilder()
                    .setObject(object.toProto())
                    .setBasis(basis)
                    .setIndex(StoredObjects.name(state.objects().index()))));
  }

  private Applied save(ChunkId upload, long basis, long size) {
    return apply(
        Entry.newBuilder()
            .setSaveUpload(
                SaveUpload.newBuilder()
                    .setName(ByteString.copyFrom(upload.hash()))
                    .setBasis(basis)
                    .setContent(
                        StoredObject.toProto(new ObjectContent(size, hash("" + size), 1)))));
  }

  @Test
  void an_id_is_taken_once_and_equal_bytes_change_nothing() {
    assertThat(commit(object("a", "one", "x"), 0).hasDone()).isTrue();
    assertThat(commit(object("a", "one", "y"), 0).hasReplayed()).isTrue();
    Applied other = commit(object("a", "two", "x"), 0);
    assertThat(other.getRefused().getReason()).isEqualTo("TOKEN_CONFLICT");
    assertThat(other.getRefused().getMessage()).contains("delete it first");
    assertThat(state.objects().count()).isEqualTo(1);
    assertThat(state.objects().bytes()).isEqualTo(2 * MIB);
    assertThat(state.objects().days()).containsExactly(java.util.Map.entry(new Day(3), 1L));
    assertThat(state.commit()).isEqualTo(1);
  }

  @Test
  void an_upload_goes_on_only_from_where_it_is() {
    StoredObject object = object("a", "one", "x");
    assertThat(save(object.upload(), 0, MIB).hasDone()).isTrue();
    assertThat(save(object.upload(), 0, MIB).hasConflict()).isTrue();
    assertThat(commit(object, 0).hasConflict()).isTrue();
    assertThat(save(object.upload(), MIB, 2 * MIB).hasDone()).isTrue();
    assertThat(commit(object, MIB).hasConflict()).isTrue();
    assertThat(commit(object, 2 * MIB).hasDone()).isTrue();
    assertThat(state.objects().uploads()).isEmpty();
    assertThat(save(object.upload(), 2 * MIB, 3 * MIB).hasConflict()).isTrue();
  }

  @Test
  void what_was_condemned_meanwhile_is_looked_for_again() {
    state = state.withCondemned(state.condemned(), 4);
    assertThat(save(hash("u"), 0, MIB).hasConflict()).isTrue();
    assertThat(commit(object("a", "one", "x"), 0).hasConflict()).isTrue();
  }

  @Test
  void an_index_takes_the_place_of_the_changes_that_are_in_it() {
    commit(object("a", "one", "x"), 0);
    commit(object("b", "one", "x"), 0);
    long upTo = state.commit();
    commit(object("c", "one", "x"), 0);
    var fold = FoldObjects.newBuilder().setIndex(StoredObjects.name(hash("index"))).setUpTo(upTo);
    assertThat(apply(Entry.newBuilder().setFoldObjects(fold)).hasDone()).isTrue();
    assertThat(state.objects().changes().keySet()).containsExactly("c");
    assertThat(apply(Entry.newBuilder().setFoldObjects(fold)).hasConflict()).isTrue();
    assertThat(state.objects().count()).isEqualTo(3);

    StoredObject indexed = object("a", "one", "x");
    var delete = DeleteObject.newBuilder().setId("a").setIndexed(indexed.toProto());
    assertThat(apply(Entry.newBuilder().setDeleteObject(delete)).hasConflict()).isTrue();
    delete.setIndex(StoredObjects.name(hash("index")));
    assertThat(apply(Entry.newBuilder().setDeleteObject(delete)).hasDone()).isTrue();
    assertThat(apply(Entry.newBuilder().setDeleteObject(delete)).getRefused().getReason())
        .isEqualTo("NOT_FOUND");
    assertThat(state.objects().count()).isEqualTo(2);
    assertThat(commit(object("a", "two", "x"), 0).hasDone()).isTrue();
  }

  @Test
  void an_upload_too_many_begins_when_the_one_that_was_silent_for_longest_has_ended() {
    TreePMap<ChunkId, StoredObjects.Upload> uploads = TreePMap.empty();
    var content = new ObjectContent(MIB, hash("block"), 0);
    for (int i = 0; i < StoredObjects.UPLOADS_MAX; i++) {
      uploads = uploads.plus(hash("u" + i), new StoredObjects.Upload(HOUR + i, content));
    }
    state = state.withObjects(state.objects().withUploads(uploads));
    assertThat(save(hash("new"), 0, MIB).getRefused().getReason()).isEqualTo("OVERLOADED");
    apply(Entry.newBuilder().setEndUploads(EndUploads.newBuilder().setBeforeUs(HOUR + 1)));
    assertThat(save(hash("new"), 0, MIB).hasDone()).isTrue();
    assertThat(state.objects().uploads().containsKey(hash("u0"))).isFalse();
    assertThat(state.objects().uploads().size()).isEqualTo(StoredObjects.UPLOADS_MAX);
  }

  @Test
  void uploads_end_when_nothing_comes() {
    save(hash("old"), 0, MIB);
    now += 2 * HOUR;
    save(hash("new"), 0, MIB);
    apply(Entry.newBuilder().setEndUploads(EndUploads.newBuilder().setBeforeUs(now - HOUR)));
    assertThat(state.objects().uploads().keySet()).containsExactly(hash("new"));
    apply(
        Entry.newBuilder()
            .setEndUploads(
                EndUploads.newBuilder().addNames(ByteString.copyFrom(hash("new").hash()))));
    assertThat(state.objects().uploads()).isEmpty();
  }
}
