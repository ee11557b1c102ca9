package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;

/** A batch that is small on the wire and large in memory. */
class PutSlicesTest {
  private static final int ROWS = 30_000;

  @Test
  void thirty_million_cells_are_decoded_a_million_at_a_time() {
    long[] numbers = IntStream.range(0, ROWS).asLongStream().toArray();
    var vectors = new ArrayList<ColumnVector>();
    vectors.add(
        new ColumnVector.Decimals(Column.decimal("a", 0, ""), ROWS, new byte[ROWS], numbers));
    for (int c = 1; c < 1_000; c++) {
      vectors.add(
          EmptyVectors.of(
              Column.decimal("c" + c, 0, ""),
              ROWS,
              c % 2 == 0 ? CellState.ABSENT : CellState.MISSING));
    }
    var rows =
        new ObservationBatch(
            ROWS, List.of(new StationKey("1", "S")), new int[ROWS], numbers, vectors);
    byte[] message = BatchCodec.encode(new AnswerBatch(rows, null, List.of(), null));

    var slices =
        new PutSlices(
            MessageBytes.of(message), vectors.stream().map(ColumnVector::column).toList());

    int done = 0;
    do {
      ObservationBatch slice = slices.next();
      long[] expected = Arrays.copyOfRange(numbers, done, done + slice.rows());
      assertThat(slice.rows() * slice.columns().size()).isBetween(1, 1 << 20);
      assertThat(Arrays.copyOf(slice.timeMicros(), slice.rows())).isEqualTo(expected);
      assertThat(((ColumnVector.Decimals) slice.columns().get(0)).unscaled()).isEqualTo(expected);
      assertThat(slice.columns().get(1)).matches(EmptyVectors::isSharedMissing);
      assertThat(slice.columns().get(2)).matches(EmptyVectors::isSharedAbsent);
      done += slice.rows();
    } while (slices.hasMore());
    assertThat(done).isEqualTo(ROWS);
  }

  @Test
  void a_header_may_name_as_many_columns_as_a_file() {
    List<Column> columns =
        IntStream.range(0, 5_000).mapToObj(c -> Column.decimal("c" + c, 0, "")).toList();

    assertThat(ColumnCodec.readPut(BatchCodec.columnsOf(columns.subList(0, 4_096)))).hasSize(4_096);
    assertThatThrownBy(() -> ColumnCodec.readPut(BatchCodec.columnsOf(columns)))
        .hasMessageContainingAll("5,000", "4,096");
  }
}
