package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.mesohub.api.Damage;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.store.StoreException;

/**
 * Decides which stored chunks nothing refers to. The children of a lost manifest or page look
 * unreferenced but are needed again after a repair, so while there is one, a candidate is garbage
 * only if its content shows that it cannot be such a child. Blocks.
 */
final class GarbageFilter {
  private final ChunkSource chunks;
  private final Inventory inventory;

  /** Days that list a lost manifest. */
  private final NavigableSet<Day> hiddenDays = new TreeSet<>();

  private final boolean hidesObjects;

  private GarbageFilter(ChunkSource chunks, Inventory inventory, List<Reference> unreadable) {
    this.chunks = chunks;
    this.inventory = inventory;
    unreadable.forEach(lost -> hiddenDays.addAll(lost.days()));
    this.hidesObjects = unreadable.stream().anyMatch(lost -> lost.kind() != Damage.Kind.MANIFEST);
  }

  static GarbageFilter of(CatalogueState state, ChunkSource chunks) {
    List<Reference> unreadable = new ArrayList<>();
    Inventory inventory = Inventory.readable(state, chunks, References::all, unreadable::add);
    return new GarbageFilter(chunks, inventory, unreadable);
  }

  /** What the state is known to refer to. */
  Inventory inventory() {
    return inventory;
  }

  boolean isGarbage(ChunkId id) {
    return !inventory.refersTo(id) && ((hiddenDays.isEmpty() && !hidesObjects) || !mayBeHidden(id));
  }

  private boolean mayBeHidden(ChunkId id) {
    byte[] bytes;
    try {
      bytes = chunks.page(id);
    } catch (StoreException e) {
      if (StoreException.isDamage(e)) {
        return false;
      }
      throw e;
    }
    try {
      Chunk rows = Chunk.open(bytes);
      Day first = Day.of(rows.block(0).first().timeMicros());
      Day last = Day.of(rows.block(rows.blocks() - 1).last().timeMicros());
      return !hiddenDays.subSet(first, true, last, true).isEmpty();
    } catch (CorruptChunkException notRows) {
      return hidesObjects;
    }
  }
}
