package org.mesohub.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/** Pieces of wide blocks, as any release may have written them, against the rows that went in. */
class BlockPiecesTest {
  private static final int ROWS = 4_096;
  private static final int COLUMNS = 150;

  @Test
  @Tag("long")
  void pieces_have_the_selected_cells_within_their_share_of_memory() {
    for (int seed = 0; seed < 6; seed++) {
      var random = new Random(seed);
      VersionBatch all = Sorter.sort(rows(random), Origin.local("", "")).batch();
      var chunks = new ArrayList<EncodedChunk>();
      var encoder = new ChunkEncoder(chunks::add);
      encoder.add(all);
      encoder.finish();
      assertThat(chunks).hasSize(1);
      Chunk chunk = Chunk.open(chunks.get(0).bytes());
      int[] picks = IntStream.range(0, ROWS).filter(row -> random.nextInt(4) > 0).toArray();
      VersionBatch expected = Batches.gather(all, picks, picks.length);
      var keys =
          new VersionBatch(
              Batches.select(expected.rows(), List.of()), expected.origins(), expected.origin());
      int inputs = new int[] {1, 30, 200}[seed % 3];

      var pieces = new ArrayList<ObservationBatch>();
      new BlockPieces(
              chunk.block(0),
              IntStream.range(0, chunk.columns().size()).toArray(),
              picks,
              keys,
              inputs)
          .forEachRemaining(piece -> pieces.add(piece.rows()));

      var joined = new VersionBatch(Sorter.concat(pieces), expected.origins(), expected.origin());
      assertThat(Batches.haveSameCells(joined, expected)).as("seed %d", seed).isTrue();
      int cellsMax = Math.min(CellLimits.BATCH_CELLS_MAX, (1 << 20) / inputs);
      assertThat(pieces)
          .as("seed %d", seed)
          .allMatch(piece -> piece.rows() * piece.columns().size() <= cellsMax);
    }
  }

  @Test
  void a_merge_rejects_a_key_with_more_versions_than_memory_instead_of_collecting_them() {
    var builder = new BatchBuilder(ROWS);
    for (int row = 0; row < ROWS; row++) {
      builder.addRow(builder.station(new StationKey("1", "S")), 0);
    }
    VersionBatch same = Sorter.sort(builder.build(), Origin.local("", "")).batch();
    VersionCursor endless = () -> same;

    assertThatThrownBy(new Merge(List.of(endless))::next)
        .isInstanceOf(CellLimitException.class)
        .hasMessageContainingAll("1/S", "remove the repeated rows");
  }

  /** Columns of each kind that are dense, sparse, or confined to a range of rows. */
  private static ObservationBatch rows(Random random) {
    var builder = new BatchBuilder(ROWS);
    var columns = new Column[COLUMNS];
    Arrays.setAll(columns, c -> new Column("c" + c, "", 0, 0, "", ValueKind.values()[c % 3]));
    for (int row = 0; row < ROWS; row++) {
      builder.addRow(builder.station(new StationKey("1", "S")), row);
      for (int c = 0; c < COLUMNS; c++) {
        boolean has =
            switch (c % 4) {
              case 0 -> true;
              case 1 -> random.nextInt(500) == 0;
              case 2 -> row / 30 == c;
              default -> random.nextBoolean();
            };
        if (has) {
          set(builder, builder.column(columns[c]), columns[c].kind(), random.nextInt(8));
        }
      }
    }
    return builder.build();
  }

  private static void set(BatchBuilder builder, int column, ValueKind kind, int value) {
    if (value == 0) {
      builder.missing(column);
    } else if (kind == ValueKind.DECIMAL) {
      builder.decimal(column, value, value % 2);
    } else if (kind == ValueKind.FLOAT32) {
      builder.float32(column, value);
    } else {
      builder.text(column, "t" + value);
    }
  }
}
