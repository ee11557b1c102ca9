package org.mesohub.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;

class ScrubTest {
  private static final int CHUNKS = 1_000;

  private final TreeMap<ChunkId, byte[]> chunks = new TreeMap<>();
  private final Set<ChunkId> unreadable = new HashSet<>();

  /** Chunks that are named and not there, and those that are named no more when asked for. */
  private final Set<ChunkId> lost = new HashSet<>();

  private final Set<ChunkId> removed = new HashSet<>();
  private final List<ChunkId> healed = new ArrayList<>();
  private int rounds;

  ScrubTest() {
    for (int i = 0; i < CHUNKS; i++) {
      byte[] bytes = {(byte) i, (byte) (i >> 8)};
      chunks.put(ChunkId.of(bytes), bytes);
    }
  }

  /** A store of which scrub may read, and nothing else. */
  private Object answer(String method, Object[] arguments) {
    return switch (method) {
      case "list" -> list((ChunkId) arguments[0], (int) arguments[1]);
      case "get" -> get((ChunkId) arguments[0]);
      case "present" ->
          Future.succeededFuture(
              ((Collection<?>) arguments[0])
                  .stream().filter(id -> !removed.contains(id)).collect(Collectors.toSet()));
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private Future<byte[]> get(ChunkId id) {
    if (lost.contains(id) || removed.contains(id)) {
      return Future.failedFuture(new StoreException(Reason.NOT_FOUND, "not here", null));
    }
    return unreadable.contains(id)
        ? Future.failedFuture(ReplicaErrors.unavailable("a page is damaged"))
        : Future.succeededFuture(chunks.get(id));
  }

  private Future<Boolean> heal(ChunkId id) {
    healed.add(id);
    return Future.succeededFuture(lost.remove(id));
  }

  private Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    Map<ChunkId, byte[]> rest = after == null ? chunks : chunks.tailMap(after, false);
    return Future.succeededFuture(rest.keySet().stream().limit(limit).toList());
  }

  private Scrub round() throws Exception {
    var store =
        (ChunkStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ChunkStore.class},
                (proxy, method, arguments) -> answer(method.getName(), arguments));
    try (var scrub = new Scrub(store, this::heal, () -> rounds++, 1L << 40)) {
      scrub.begin();
      ChunkCluster.eventually("the end of the round", () -> !scrub.rounds().running());
      return scrub;
    }
  }

  @Test
  void every_chunk_is_read_once_wherever_a_round_begins() throws Exception {
    for (int i = 0; i < 10; i++) {
      Scrub scrub = round();
      assertThat(scrub.outcome()).isEqualTo(new Scrub.Outcome(CHUNKS, 2 * CHUNKS, 0, 0));
      assertThat(scrub.rounds().failure()).isEmpty();
    }
  }

  @Test
  void chunks_that_cannot_be_read_do_not_end_a_round() throws Exception {
    chunks.keySet().stream().skip(100).limit(5).forEach(unreadable::add);
    Scrub scrub = round();
    assertThat(scrub.outcome().chunks()).isEqualTo(CHUNKS - 5);
    assertThat(scrub.rounds().failure()).startsWith("5 chunks could not be read");
    assertThat(rounds).isEqualTo(1);
  }

  @Test
  void a_chunk_that_is_named_and_not_there_is_fetched_and_one_that_was_removed_is_not()
      throws Exception {
    List<ChunkId> ids = List.copyOf(chunks.keySet());
    lost.add(ids.get(17));
    removed.add(ids.get(400));
    assertThat(round().outcome()).isEqualTo(new Scrub.Outcome(CHUNKS - 1, 2 * CHUNKS - 4, 1, 1));
    assertThat(healed).containsExactly(ids.get(17));
  }

  @Test
  void a_store_that_does_not_answer_ends_it() throws Exception {
    unreadable.addAll(chunks.keySet());
    Scrub scrub = round();
    assertThat(scrub.outcome().chunks()).isZero();
    assertThat(scrub.rounds().failure()).contains("a page is damaged");
    assertThat(rounds).isZero();
  }
}
