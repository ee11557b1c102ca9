package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.IndexPage;
import org.mesohub.storage.catalog.StoredObjects.Change;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;

/**
 * Objects by id and by day: a tree of pages that never change, each stored under the hash of its
 * bytes. What changes writes the pages on the way to it anew. Every object is in it twice, under
 * {@code i<id>} and under {@code d<day>/<id>}.
 */
public final class ObjectIndex {
  /** Page format this release writes and the only one it reads. */
  private static final int FORMAT = 1;

  /** Keys of a page, at most: with the longest ids a quarter of a megabyte. */
  static final int PAGE_KEYS_MAX = 256;

  /**
   * A page below another one.
   *
   * @param key its first key
   */
  private record Below(String key, ChunkId page) {}

  private final Function<ChunkId, byte[]> read;

  /**
   * @param read gives a stored page
   */
  public ObjectIndex(Function<ChunkId, byte[]> read) {
    this.read = read;
  }

  /** A page without keys, to stand in for a lost one while the rest of an index is read. */
  public static byte[] emptyPage() {
    return DeflatedPage.encode(IndexPage.newBuilder().setFormat(FORMAT).build());
  }

  /** Key of an object by its id. */
  public static String idKey(String id) {
    return "i" + id;
  }

  /** Key of an object by its day: ascending as days are, also before the year 0. */
  public static String dayKey(Day day, String id) {
    return "d%010d/%s".formatted(day.epochDay() - (long) Integer.MIN_VALUE, id);
  }

  /** An object by its id; null: there is none. */
  public @Nullable StoredObject find(@Nullable ChunkId root, String id) {
    String key = idKey(id);
    var found = new ArrayList<StoredObject>(1);
    scan(
        root,
        key,
        (at, object) -> {
          if (at.equals(key)) {
            found.add(object);
          }
          return false;
        });
    return found.isEmpty() ? null : found.get(0);
  }

  /** Takes objects in the order of their keys. */
  public interface Visitor {
    /** Gives whether to go on. */
    boolean visit(String key, StoredObject object);
  }

  /** Visits the objects from a key on. */
  public void scan(@Nullable ChunkId root, String from, Visitor visitor) {
    if (root != null) {
      scanPage(root, from, visitor);
    }
  }

  private boolean scanPage(ChunkId id, String from, Visitor visitor) {
    IndexPage page = page(id);
    for (int i = 0; i < page.getKeysCount(); i++) {
      boolean before =
          page.getPages().isEmpty()
              ? page.getKeys(i).compareTo(from) < 0
              : i + 1 < page.getKeysCount() && page.getKeys(i + 1).compareTo(from) <= 0;
      if (before) {
        continue;
      }
      boolean more =
          page.getPages().isEmpty()
              ? visitor.visit(page.getKeys(i), StoredObject.fromProto(page.getObjects(i)))
              : scanPage(below(page, i), from, visitor);
      if (!more) {
        return false;
      }
    }
    return true;
  }

  /** Visits every page; tells each before it is read. */
  public void pages(@Nullable ChunkId root, Consumer<ChunkId> visitor) {
    if (root == null) {
      return;
    }
    visitor.accept(root);
    IndexPage page = page(root);
    for (int i = 0; i < page.getPages().size() / ChunkId.BYTES; i++) {
      pages(below(page, i), visitor);
    }
  }

  /**
   * The index with some changes.
   *
   * @param changes by id
   * @param write stores a page that is new
   * @return its root; null: no object is left
   */
  public @Nullable ChunkId with(
      @Nullable ChunkId root, Map<String, Change> changes, Consumer<byte[]> write) {
    var keys = new TreeMap<String, @Nullable StoredObject>();
    changes.forEach((id, change) -> {
      StoredObject old = find(root, id);
      if (old != null) {
        keys.put(dayKey(old.day(), id), null);
      }
      keys.put(idKey(id), change.object());
      if (change.object() != null) {
        keys.put(dayKey(change.object().day(), id), change.object());
      }
    });
    List<Below> top =
        root == null ? objects(new TreeMap<>(), keys, write) : merged(root, keys, write);
    while (top.size() > 1) {
      top = branches(top, write);
    }
    return top.isEmpty() ? null : top.get(0).page;
  }

  /** What takes the place of a page. */
  private List<Below> merged(
      ChunkId id, SortedMap<String, @Nullable StoredObject> changes, Consumer<byte[]> write) {
    IndexPage page = page(id);
    if (page.getPages().isEmpty()) {
      var objects = new TreeMap<String, StoredObject>();
      for (int i = 0; i < page.getKeysCount(); i++) {
        objects.put(page.getKeys(i), StoredObject.fromProto(page.getObjects(i)));
      }
      return objects(objects, changes, write);
    }
    List<Below> below = new ArrayList<>();
    SortedMap<String, @Nullable StoredObject> left = changes;
    for (int i = 0; i < page.getKeysCount(); i++) {
      boolean last = i + 1 == page.getKeysCount();
      var own = last ? left : left.headMap(page.getKeys(i + 1));
      left = last ? left : left.tailMap(page.getKeys(i + 1));
      if (own.isEmpty()) {
        below.add(new Below(page.getKeys(i), below(page, i)));
      } else {
        below.addAll(merged(below(page, i), own, write));
      }
    }
    return branches(below, write);
  }

  private static List<Below> objects(
      Map<String, StoredObject> objects,
      SortedMap<String, @Nullable StoredObject> changes,
      Consumer<byte[]> write) {
    changes.forEach((key, object) -> {
      if (object == null) {
        objects.remove(key);
      } else {
        objects.put(key, object);
      }
    });
    return cut(
        List.copyOf(objects.entrySet()),
        Map.Entry::getKey,
        (page, entry) -> page.addObjects(entry.getValue().toProto()),
        write);
  }

  private static List<Below> branches(List<Below> below, Consumer<byte[]> write) {
    return cut(
        below,
        Below::key,
        (page, child) ->
            page.setPages(page.getPages().concat(ByteString.copyFrom(child.page.hash()))),
        write);
  }

  /** Makes pages of equal length. */
  private static <T> List<Below> cut(
      List<T> all,
      Function<T, String> key,
      BiConsumer<IndexPage.Builder, T> add,
      Consumer<byte[]> write) {
    int pages = (all.size() + PAGE_KEYS_MAX - 1) / PAGE_KEYS_MAX;
    List<Below> made = new ArrayList<>(pages);
    for (int i = 0; i < pages; i++) {
      List<T> own =
          all.subList(
              (int) ((long) all.size() * i / pages), (int) ((long) all.size() * (i + 1) / pages));
      var page = IndexPage.newBuilder().setFormat(FORMAT);
      for (T one : own) {
        page.addKeys(key.apply(one));
        add.accept(page, one);
      }
      byte[] bytes = DeflatedPage.encode(page.build());
      write.accept(bytes);
      made.add(new Below(key.apply(own.get(0)), ChunkId.of(bytes)));
    }
    return made;
  }

  private static ChunkId below(IndexPage page, int at) {
    return ChunkId.ofHash(
        page.getPages().substring(at * ChunkId.BYTES, (at + 1) * ChunkId.BYTES).toByteArray());
  }

  private IndexPage page(ChunkId id) {
    IndexPage page;
    try {
      page = IndexPage.parseFrom(DeflatedPage.decode(read.apply(id)));
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptChunkException("a page of the object index cannot be read", e);
    }
    if (page.getFormat() != FORMAT) {
      throw new CorruptChunkException(
          "a page of the object index has format " + page.getFormat() + ", not " + FORMAT);
    }
    return page;
  }
}
