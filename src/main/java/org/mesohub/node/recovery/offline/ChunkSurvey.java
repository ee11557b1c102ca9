package org.mesohub.node.recovery.offline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.upkeep.Reference;
import org.mesohub.node.upkeep.References;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.store.ChunkCarver;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;

/**
 * Reads every chunk that a catalogue names. What the embedded engine cannot give is searched for in
 * its file. Blocks.
 */
final class ChunkSurvey implements ChunkSource {
  private final @Nullable ChunkStore store;
  private final @Nullable Path engineFolder;
  private final Set<ChunkId> intact = new LinkedHashSet<>();
  private final Set<ChunkId> lost = new HashSet<>();
  private final SortedSet<Day> damagedDays = new TreeSet<>();
  private @Nullable ChunkCarver carver;
  private int carved;

  /**
   * @param store null when it does not open
   * @param engineFolder null for a MongoDB server
   */
  ChunkSurvey(CatalogueState state, @Nullable ChunkStore store, @Nullable Path engineFolder) {
    this.store = store;
    this.engineFolder = engineFolder;
    new References(this, this::check, unreadable -> {}).all(state);
  }

  /** The chunks of which there is an intact copy. */
  Set<ChunkId> intact() {
    return intact;
  }

  /** How many of them the store does not give. */
  int carved() {
    return carved;
  }

  /** Chunks without an intact copy; those below a lost manifest are not counted. */
  int lost() {
    return lost.size();
  }

  SortedSet<Day> damagedDays() {
    return damagedDays;
  }

  private void check(Reference reference) {
    ChunkId id = reference.id();
    if (!intact.contains(id) && !lost.contains(id)) {
      if (stored(id) != null) {
        intact.add(id);
      } else if (carve(id) != null) {
        intact.add(id);
        carved++;
      } else {
        lost.add(id);
      }
    }
    if (lost.contains(id)) {
      damagedDays.addAll(reference.days());
    }
  }

  private byte @Nullable [] stored(ChunkId id) {
    try {
      return store == null ? null : OfflineStore.await(store.get(id));
    } catch (StoreException e) {
      if (engineFolder == null && !StoreException.isDamage(e)) {
        throw e; // a server that does not respond has lost nothing
      }
      return null;
    }
  }

  private byte @Nullable [] carve(ChunkId id) {
    try {
      if (carver == null && engineFolder != null) {
        carver = new ChunkCarver(engineFolder);
      }
      return carver == null ? null : carver.get(id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public byte[] page(ChunkId id) {
    byte[] bytes = stored(id);
    bytes = bytes == null ? carve(id) : bytes;
    if (bytes == null) {
      throw new StoreException(StoreException.Reason.NOT_FOUND, "chunk " + id + " is lost", null);
    }
    return bytes;
  }

  @Override
  public Manifest manifest(ChunkId id) {
    return Manifest.decode(page(id));
  }

  @Override
  public Chunk chunk(ChunkId id) {
    return Chunk.open(page(id));
  }
}
