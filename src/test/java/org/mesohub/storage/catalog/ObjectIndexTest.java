package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.StoredObjects.Change;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectContent;

@Tag("long")
class ObjectIndexTest {
  private static final ChunkId ANY = ChunkId.of(new byte[] {1});

  private final Map<ChunkId, byte[]> stored = new HashMap<>();
  private final ObjectIndex index = new ObjectIndex(stored::get);

  private static StoredObject object(String id, int day, long commit) {
    return new StoredObject(
        id,
        day * Day.MICROS + 5,
        "image/jpeg",
        new ObjectContent(commit, ANY, 0),
        ANY,
        ANY,
        commit,
        commit);
  }

  private List<StoredObject> scan(ChunkId root, String from) {
    List<StoredObject> found = new ArrayList<>();
    index.scan(
        root,
        from,
        (key, object) -> {
          found.add(object);
          return !key.startsWith("d") || key.compareTo("e") < 0;
        });
    return found;
  }

  private static String key(StoredObject object) {
    return ObjectIndex.dayKey(object.day(), object.id());
  }

  @Test
  void it_holds_what_a_sorted_map_holds_whatever_comes_and_goes() {
    for (long seed = 0; seed < Seeds.count(1, 2); seed++) {
      var random = new Random(seed);
      var oracle = new TreeMap<String, StoredObject>();
      ChunkId root = null;
      long commit = 0;
      for (int round = 0; round < 30; round++) {
        var changes = new TreeMap<String, Change>();
        int count = random.nextInt(round == 7 ? 3_000 : 200);
        boolean removing = round > 22;
        for (int i = 0; i < count; i++) {
          String id = "cam" + random.nextInt(4_000);
          commit++;
          boolean remove = random.nextInt(4) == 0;
          StoredObject object = remove ? null : object(id, random.nextInt(9) - 4, commit);
          changes.put(id, new Change(commit, object));
        }
        if (removing) {
          for (String id : List.copyOf(oracle.keySet())) {
            if (round == 29 || random.nextInt(3) == 0) {
              changes.put(id, new Change(++commit, null));
            }
          }
          if (round == 29) {
            changes.replaceAll((id, change) -> new Change(change.commit(), null));
          }
        }
        changes.forEach((id, change) -> {
          if (change.object() == null) {
            oracle.remove(id);
          } else {
            oracle.put(id, change.object());
          }
        });
        root = index.with(root, changes, page -> stored.put(ChunkId.of(page), page));
        String where = "seed " + seed + " round " + round;
        var byDay = new TreeMap<String, StoredObject>();
        oracle.values().forEach(object -> byDay.put(key(object), object));
        List<StoredObject> all = new ArrayList<>(byDay.values());
        all.addAll(oracle.values());
        assertThat(scan(root, "")).as(where).isEqualTo(all);
        String from = "cam" + random.nextInt(4_000);
        assertThat(scan(root, ObjectIndex.idKey(from)))
            .as(where)
            .isEqualTo(List.copyOf(oracle.tailMap(from).values()));
        assertThat(index.find(root, from)).as(where).isEqualTo(oracle.get(from));
        Set<ChunkId> pages = new HashSet<>();
        index.pages(root, pages::add);
        assertThat(stored.keySet()).containsAll(pages);
      }
      assertThat(root).as("seed " + seed + ": an index of nothing").isNull();
    }
  }
}
