package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkEncoder;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.store.ChunkStore;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** Queries on a day of six stations, each with a chunk of its own. */
class CachedChunksTest {
  private static final int CHUNKS = 6;
  private static final int ROWS = 40_000;
  private static final long STEP = 2_000_000;
  private static final Day DAY = new Day(18_000);
  private static final Column COLUMN = Column.decimal("air_temperature", 0, "K");

  private final Map<ChunkId, byte[]> stored = new HashMap<>();
  private final List<ChunkId> read = Collections.synchronizedList(new ArrayList<>());
  private final CatalogueState state = state();

  private CatalogueState state() {
    var random = new Random(1);
    var summaries = new ArrayList<ChunkSummary>();
    for (int i = 0; i < CHUNKS; i++) {
      var encoder =
          new ChunkEncoder(chunk -> {
            stored.put(chunk.summary().id(), chunk.bytes());
            summaries.add(chunk.summary());
          });
      encoder.add(rows("S" + i, random));
      encoder.finish();
    }
    assertThat(summaries).hasSize(CHUNKS);
    byte[] manifest = new Manifest(List.of(summaries)).encode();
    stored.put(ChunkId.of(manifest), manifest);
    var run = new RunRef(1, DAY.startMicros(), new RunRef.Body.Stored(ChunkId.of(manifest)));
    var day =
        new DayEntry(1, TreePVector.singleton(run), CHUNKS * ROWS, new TreeSet<>(Set.of("1")));
    CatalogueState empty = CatalogueState.empty("here");
    return new CatalogueState(
        "here",
        1,
        DAY.endMicros(),
        TreePMap.singleton(DAY, day),
        empty.tombstones(),
        empty.tokens(),
        empty.condemned(),
        0,
        1);
  }

  private static VersionBatch rows(String station, Random random) {
    var times = new long[ROWS];
    var values = new long[ROWS];
    var states = new byte[ROWS];
    for (int i = 0; i < ROWS; i++) {
      times[i] = DAY.startMicros() + i * STEP;
      values[i] = random.nextInt(1_000);
      states[i] = 1;
    }
    var cells = new ColumnVector.Decimals(COLUMN, ROWS, states, values);
    var batch =
        new ObservationBatch(
            ROWS, List.of(new StationKey("1", station)), new int[ROWS], times, List.of(cells));
    return new VersionBatch(batch, List.of(Origin.local("", "")), new int[ROWS]);
  }

  private CachedChunks chunks(long heapBytesMax) {
    Object store =
        Proxy.newProxyInstance(
            ChunkStore.class.getClassLoader(),
            new Class<?>[] {ChunkStore.class},
            (self, get, arguments) -> {
              read.add((ChunkId) arguments[0]);
              return Future.succeededFuture(stored.get(arguments[0]));
            });
    return new CachedChunks((ChunkStore) store, heapBytesMax);
  }

  /** Rows from one number to another of each station; gives how many there are. */
  private int query(CachedChunks chunks, int from, int to) {
    var range = new TimeRange(DAY.startMicros() + from * STEP, DAY.startMicros() + to * STEP);
    var selection = new Selection(range, List.of(), Set.of(), null, List.of());
    int rows = 0;
    try (Answer answer = new QueryEngine(chunks).open(state, Query.of(selection))) {
      for (AnswerBatch next = answer.next(); next != null; next = answer.next()) {
        rows += next.rows().rows();
      }
    }
    return rows;
  }

  @Test
  void overlapping_queries_read_each_chunk_once() {
    CachedChunks chunks = chunks(64 << 20);
    CompletableFuture<Integer> other =
        CompletableFuture.supplyAsync(() -> query(chunks, 0, 30_000));
    assertThat(query(chunks, 10_000, ROWS)).isEqualTo(CHUNKS * 30_000);
    assertThat(other.join()).isEqualTo(CHUNKS * 30_000);

    assertThat(read).containsExactlyInAnyOrderElementsOf(stored.keySet());
  }

  @Test
  void chunks_that_cannot_stay_open_are_not_fetched_again() {
    long limit = 2 << 20;
    CachedChunks chunks = chunks(limit);
    for (int round = 0; round < 3; round++) {
      assertThat(query(chunks, 0, ROWS)).isEqualTo(CHUNKS * ROWS);
      assertThat(chunks.heapBytes()).isBetween(1L, limit);
      System.gc();
    }
    assertThat(read).containsExactlyInAnyOrderElementsOf(stored.keySet());
  }

  @Test
  void what_is_held_stays_within_its_limit() {
    long limit = 256 << 10;
    CachedChunks chunks = chunks(limit);
    for (int from = 0; from < ROWS; from += 8_000) {
      assertThat(query(chunks, from, ROWS)).isEqualTo(CHUNKS * (ROWS - from));
      assertThat(chunks.heapBytes()).isBetween(1L, limit);
    }
    assertThat(read).as("no room for all").hasSizeGreaterThan(stored.size());
  }
}
