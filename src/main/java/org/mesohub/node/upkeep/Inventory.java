package org.mesohub.node.upkeep;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectBlocks;
import org.mesohub.storage.segment.object.ObjectContent;

/**
 * What a catalogue refers to in the store.
 *
 * @param chunkBytes encoded size by data chunk, blocks of objects among them
 * @param manifests ids of the manifests, and of the pages with station descriptions and of objects
 * @param inlineBytes bytes of chunks inside the catalogue
 */
public record Inventory(
    Map<ChunkId, Integer> chunkBytes, Set<ChunkId> manifests, long inlineBytes) {
  /** Reads every manifest of a state, and the index of objects; blocks. */
  public static Inventory of(CatalogueState state, ChunkSource chunks) {
    Inventory inventory = ofRows(state, chunks);
    inventory.addObjects(state.objects(), chunks::page);
    return inventory;
  }

  private void addObjects(StoredObjects objects, Function<ChunkId, byte[]> read) {
    var index = new ObjectIndex(read);
    index.pages(objects.index(), manifests::add);
    Consumer<ObjectContent> add =
        content -> ObjectBlocks.visit(content, read, manifests::add, chunkBytes::put);
    index.scan(
        objects.index(),
        ObjectIndex.idKey(""),
        (key, object) -> {
          add.accept(object.content());
          return true;
        });
    for (StoredObjects.Change change : objects.changes().values()) {
      StoredObject object = change.object();
      if (object != null) {
        add.accept(object.content());
      }
    }
    objects.uploads().values().forEach(upload -> add.accept(upload.content()));
  }

  /** Reads the manifests of rows alone; blocks. */
  public static Inventory ofRows(CatalogueState state, ChunkSource chunks) {
    Set<RunRef> runs = new HashSet<>();
    for (DayEntry entry : state.days().values()) {
      runs.addAll(entry.runs());
    }
    Map<ChunkId, Integer> chunkBytes = new HashMap<>();
    Set<ChunkId> manifests = new HashSet<>(state.stationPages());
    long inlineBytes = 0;
    for (RunRef run : runs) {
      if (run.body() instanceof RunRef.Body.Stored stored) {
        manifests.add(stored.manifest());
        chunks
            .manifest(stored.manifest())
            .runs()
            .forEach(r -> r.forEach(chunk -> chunkBytes.put(chunk.id(), chunk.bytes())));
      } else {
        inlineBytes += ((RunRef.Body.Inline) run.body()).chunk().length;
      }
    }
    return new Inventory(chunkBytes, manifests, inlineBytes);
  }

  /** The same as {@link #of}, without the children of lost manifests and pages. */
  public static Inventory readable(CatalogueState state, ChunkSource chunks) {
    return readable(state, chunks, References::all, lost -> {});
  }

  /** The same as {@link #ofRows}, without the children of lost manifests. */
  public static Inventory readableRows(CatalogueState state, ChunkSource chunks) {
    return readable(state, chunks, References::rows, lost -> {});
  }

  static Inventory readable(
      CatalogueState state,
      ChunkSource chunks,
      BiConsumer<References, CatalogueState> walk,
      Consumer<Reference> unreadable) {
    var inventory =
        new Inventory(
            new HashMap<>(),
            new HashSet<>(),
            state.days().values().stream()
                .flatMap(day -> day.runs().stream())
                .distinct()
                .mapToLong(run ->
                    run.body() instanceof RunRef.Body.Inline inline ? inline.chunk().length : 0)
                .sum());
    walk.accept(new References(chunks, inventory::add, unreadable), state);
    return inventory;
  }

  private void add(Reference reference) {
    if (reference.isData()) {
      chunkBytes.put(reference.id(), reference.bytes());
    } else {
      manifests.add(reference.id());
    }
  }

  /** Whether the state refers to an id. */
  public boolean refersTo(ChunkId id) {
    return chunkBytes.containsKey(id) || manifests.contains(id);
  }

  /** Encoded bytes of all data chunks, stored and inline. */
  public long bytes() {
    return inlineBytes + chunkBytes.values().stream().mapToLong(Integer::longValue).sum();
  }
}
