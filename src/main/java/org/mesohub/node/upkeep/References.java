package org.mesohub.node.upkeep;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Damage.Kind;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.object.ObjectContent;
import org.mesohub.storage.segment.object.ObjectPages;
import org.mesohub.storage.store.StoreException;

/** Walks over every chunk that a catalogue names, past lost manifests and pages. Blocks. */
public final class References {
  private final ChunkSource source;
  private final Consumer<Reference> named;
  private final Consumer<Reference> unreadable;

  /**
   * @param named takes every reference
   * @param unreadable takes, in addition, lost manifests and pages, whose children stay unknown
   */
  public References(ChunkSource source, Consumer<Reference> named, Consumer<Reference> unreadable) {
    this.source = source;
    this.named = named;
    this.unreadable = unreadable;
  }

  /** The runs with a manifest, each with the days that list it. */
  public static Map<RunRef, NavigableSet<Day>> storedRuns(CatalogueState state) {
    Map<RunRef, NavigableSet<Day>> runs = new LinkedHashMap<>();
    state
        .days()
        .forEach((day, entry) ->
            entry.runs().stream()
                .filter(run -> run.body() instanceof RunRef.Body.Stored)
                .forEach(run -> runs.computeIfAbsent(run, any -> new TreeSet<>()).add(day)));
    return runs;
  }

  /** Visits everything. */
  public void all(CatalogueState state) {
    rows(state);
    StoredObjects objects = state.objects();
    indexed(objects, object -> content(object.content(), object.id()));
    for (StoredObjects.Change change : objects.changes().values()) {
      StoredObject object = change.object();
      if (object != null) {
        content(object.content(), object.id());
      }
    }
    objects.uploads().values().forEach(upload -> content(upload.content(), ""));
  }

  /** Visits station pages, manifests and chunks of rows. */
  public void rows(CatalogueState state) {
    state.stationPages().forEach(id -> named.accept(Reference.of(id, Kind.STATION_PAGE, 0, "")));
    storedRuns(state).forEach(this::run);
  }

  private void run(RunRef run, NavigableSet<Day> days) {
    var reference =
        new Reference(
            ((RunRef.Body.Stored) run.body()).manifest(), Kind.MANIFEST, 0, days, null, "");
    Manifest manifest = read(reference, source::manifest);
    if (manifest != null) {
      manifest.runs().stream()
          .flatMap(List::stream)
          .forEach(chunk ->
              named.accept(new Reference(chunk.id(), Kind.ROWS, chunk.bytes(), days, chunk, "")));
    }
  }

  /**
   * Visits the pages of the index of objects, and gives each object that can be read once. The
   * index holds every object under its id and under its day, so that one lost page rarely loses
   * one.
   */
  public void indexed(StoredObjects objects, Consumer<StoredObject> found) {
    Set<String> seen = new HashSet<>();
    new ObjectIndex(this::indexPage)
        .scan(
            objects.index(),
            "",
            (key, object) -> {
              if (seen.add(object.id())) {
                found.accept(object);
              }
              return true;
            });
  }

  private byte[] indexPage(ChunkId id) {
    byte[] page = read(Reference.of(id, Kind.OBJECT_INDEX_PAGE, 0, ""), source::page);
    return page == null ? ObjectIndex.emptyPage() : page;
  }

  /** Visits the pages and blocks of an object. */
  public void content(ObjectContent content, String object) {
    content(content, object, content.root(), content.height(), 0);
  }

  private void content(ObjectContent content, String object, ChunkId id, int height, long first) {
    if (height == 0) {
      named.accept(Reference.of(id, Kind.OBJECT_BLOCK, content.blockBytes(first), object));
      return;
    }
    byte[] page = read(Reference.of(id, Kind.OBJECT_PAGE, 0, object), source::page);
    long block = first;
    for (ChunkId child : page == null ? List.<ChunkId>of() : ObjectPages.ids(page)) {
      content(content, object, child, height - 1, block);
      block += ObjectPages.blocksBelow(height - 1);
    }
  }

  private <T> @Nullable T read(Reference reference, Function<ChunkId, T> read) {
    named.accept(reference);
    try {
      return read.apply(reference.id());
    } catch (StoreException e) {
      if (!StoreException.isDamage(e)) {
        throw e;
      }
      unreadable.accept(reference);
      return null;
    }
  }
}
