package org.mesohub.node.upkeep.damage;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Damage;
import org.mesohub.node.upkeep.Reference;
import org.mesohub.node.upkeep.References;
import org.mesohub.observation.Day;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;

/**
 * One comparison of a pinned catalogue with the store. It bypasses the chunk cache, which would
 * hide a loss. A chunk is lost only when a read of it fails as missing or corrupt. Blocks.
 */
final class DamageCheck implements ChunkSource {
  private static final long STORE_TIMEOUT_MS = 60_000;

  /** Ids looked up at once. */
  private static final int BATCH = 1_024;

  private final CatalogueState state;
  private final ChunkStore store;
  private final Function<Collection<ChunkId>, Future<Set<ChunkId>>> present;
  private final Predicate<Reference> verify;
  private final List<Reference> batch = new ArrayList<>();
  private final List<Damage.Loss> losses = new ArrayList<>();

  /** Why reads have failed. */
  private final Map<ChunkId, StoreException.Reason> failed = new HashMap<>();

  /**
   * @param present those of some ids that any member stores
   * @param verify chunks that are read although they are present
   */
  DamageCheck(
      CatalogueState state,
      ChunkStore store,
      Function<Collection<ChunkId>, Future<Set<ChunkId>>> present,
      Predicate<Reference> verify) {
    this.state = state;
    this.store = store;
    this.present = present;
    this.verify = verify;
  }

  Damage run() {
    new References(this, this::named, this::note).all(state);
    flush();
    return new Damage(true, losses, failed.keySet().stream().filter(id -> !isLost(id)).count());
  }

  private void named(Reference reference) {
    if (reference.kind() == Damage.Kind.STATION_PAGE) {
      probe(reference);
    } else if (reference.isData()) {
      batch.add(reference);
      if (batch.size() == BATCH) {
        flush();
      }
    }
  }

  private void flush() {
    if (batch.isEmpty()) {
      return;
    }
    List<ChunkId> ids = batch.stream().map(Reference::id).toList();
    Set<ChunkId> stored = Blocking.await(present.apply(ids), STORE_TIMEOUT_MS, "the store");
    batch.stream()
        .filter(one -> !stored.contains(one.id()) || verify.test(one))
        .forEach(this::probe);
    batch.clear();
  }

  private void probe(Reference reference) {
    if (read(reference.id()) == null) {
      note(reference);
    }
  }

  private byte @Nullable [] read(ChunkId id) {
    if (failed.containsKey(id)) {
      return null;
    }
    try {
      return Blocking.await(store.get(id), STORE_TIMEOUT_MS, "the store");
    } catch (StoreException e) {
      failed.put(id, e.reason());
      return null;
    }
  }

  private boolean isLost(ChunkId id) {
    StoreException.Reason reason = failed.get(id);
    return reason == StoreException.Reason.NOT_FOUND || reason == StoreException.Reason.CORRUPT;
  }

  private void note(Reference reference) {
    if (!isLost(reference.id())) {
      return;
    }
    var days = new TreeMap<Day, SortedSet<String>>();
    ChunkSummary summary = reference.summary();
    for (Day day : reference.days()) {
      var networks = new TreeSet<>(Objects.requireNonNull(state.days().get(day)).networks());
      if (summary != null) {
        networks.retainAll(Set.copyOf(summary.networks()));
      }
      days.put(day, networks);
    }
    boolean corrupt = failed.get(reference.id()) == StoreException.Reason.CORRUPT;
    losses.add(
        new Damage.Loss(reference.id(), reference.kind(), corrupt, days, reference.object()));
  }

  @Override
  public Manifest manifest(ChunkId id) {
    return Manifest.decode(page(id));
  }

  @Override
  public Chunk chunk(ChunkId id) {
    return Chunk.open(page(id));
  }

  /** The walk goes on past any failure; {@link #failed} tells a loss from an unreachable chunk. */
  @Override
  public byte[] page(ChunkId id) {
    byte[] bytes = read(id);
    if (bytes == null) {
      throw new StoreException(
          StoreException.Reason.NOT_FOUND, "chunk " + id + " cannot be read", null);
    }
    return bytes;
  }
}
