package org.mesohub.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.StationKey;

/** Chunks in which every row has its own origin, as after compaction of single-row puts. */
class ManyOriginsTest {
  private static final int MINUTES = 256;

  private static Origin polled(int row) {
    long commit = 1 + row % MINUTES;
    return new Origin(commit, "", commit, 60_000_000 * commit, "logger" + row / MINUTES, "");
  }

  private static List<Origin> origins(int rows, IntFunction<Origin> origin) {
    return IntStream.range(0, rows).mapToObj(origin).toList();
  }

  private static byte[] encode(List<Origin> origins) {
    var rows = new BatchBuilder(origins.size());
    for (int row = 0; row < origins.size(); row++) {
      var station = new StationKey("n", "S" + (1_000 + row / MINUTES));
      rows.addRow(rows.station(station), 60_000_000L * (row % MINUTES));
    }
    List<EncodedChunk> chunks = new ArrayList<>();
    var encoder = new ChunkEncoder(chunks::add);
    encoder.add(
        new VersionBatch(rows.build(), origins, IntStream.range(0, origins.size()).toArray()));
    encoder.finish();
    assertThat(chunks).hasSize(1);
    return chunks.get(0).bytes();
  }

  @Test
  void a_full_chunk_takes_a_few_bytes_per_origin_and_the_cache_weighs_them() {
    List<Origin> origins = origins(ChunkLimits.ROWS_MAX, ManyOriginsTest::polled);
    byte[] bytes = encode(origins);
    Chunk chunk = Chunk.open(bytes);
    assertThat(chunk.origins().equals(origins)).isTrue();
    assertThat(bytes.length).isLessThan(8 * chunk.rows());
    assertThat(chunk.heapBytes() - bytes.length).isBetween(4 * chunk.rows(), 6 * chunk.rows());
  }

  @Test
  void placeholders_are_resolved_in_short_and_long_tables() {
    for (int rows : new int[] {3, 255, 256, 1_000}) {
      List<Origin> origins =
          origins(
              rows,
              row ->
                  switch (row % 3) {
                    case 0 -> Origin.local("s" + row, "l" + row % 2);
                    case 1 -> new Origin(Origin.OWN, "peer", row, 5L * row, "s", "");
                    default -> polled(row);
                  });
      assertThat(Chunk.open(encode(origins)).origins(2_000, 77).list())
          .isEqualTo(origins.stream().map(origin -> origin.resolve(2_000, 77)).toList());
    }
  }

  @Test
  void origins_of_shared_commits_rarely_have_the_same_hash() {
    assertThat(IntStream.range(0, 50_000).map(row -> polled(row).hashCode()).distinct().count())
        .isGreaterThan(49_000);
  }
}
