package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.CellState;

/** The radix sort and the sort within a limit, against a stable sort by comparisons. */
class RowOrderTest {
  private static final List<TableColumn> COLUMNS =
      TableColumns.of(List.of()).subList(1, 5); // station, time, latitude, longitude
  private static final List<String> KEYS =
      List.of("station", "time", "latitude", "time/1day", "latitude/2");

  /** The longitude numbers the rows. */
  private static Rows rows(Random random, int count) {
    var texts = new String[] {"b", "", "a", "b", "B"};
    boolean inTimeOrder = random.nextBoolean();
    var times = new long[count];
    Arrays.setAll(times, row -> (inTimeOrder ? row / 3 : random.nextInt(-50, 50)) * 3_600_000_000L);
    return new Rows(
        count,
        List.of(
            new Cells.Texts(random.ints(count, -1, texts.length).toArray(), texts),
            new Cells.Times(times),
            Cells.numbers(
                count, row -> random.nextInt(9) == 0 ? Double.NaN : random.nextInt(-40, 40) / 10.0),
            Cells.numbers(count, row -> row)));
  }

  private static List<Integer> numbers(Rows rows) {
    return IntStream.range(0, rows.count())
        .mapToObj(row -> (int) rows.cells().get(3).number(row))
        .toList();
  }

  @Test
  void sortsAreStableAndKeepTheFirstRowsOfEachGroup() {
    for (long seed = 0; seed < Seeds.count(40, 400); seed++) {
      var random = new Random(seed);
      Rows rows = rows(random, random.nextInt(1, 5_000));
      List<String> arguments =
          random.ints(random.nextInt(1, 4), 0, KEYS.size()).mapToObj(KEYS::get).toList();
      boolean descending = random.nextBoolean();
      String name = descending ? "orderByDescending" : "orderBy";
      var order = new RowOrder(rows, RowFunctions.keys(name, COLUMNS, arguments));
      List<Integer> sorted =
          IntStream.range(0, rows.count())
              .boxed()
              .sorted((a, b) -> (descending ? -1 : 1) * order.compare(a, order, b))
              .toList();
      int limit = random.nextInt(1, 400);
      var counts = new HashMap<String, Integer>();
      List<Integer> limited =
          sorted.stream()
              .filter(row -> counts.merge(rows.cells().get(0).text(row), 1, Integer::sum) <= limit)
              .toList();

      RowFunction all = RowFunctions.of(name, COLUMNS, arguments);
      RowFunction top =
          Rankings.sortedWithin(name, COLUMNS, arguments, List.of("station", "" + limit));
      for (int from = 0; from < rows.count(); from += 700) {
        all.add(rows.slice(from, Math.min(rows.count(), from + 700)));
        top.add(rows.slice(from, Math.min(rows.count(), from + 700)));
      }

      assertThat(numbers(all.finish())).as("seed %d", seed).isEqualTo(sorted);
      assertThat(numbers(top.finish())).as("seed %d", seed).isEqualTo(limited);
    }
  }

  @Test
  void distinctShowsAPositiveZeroInWhateverOrderTheSignsCome() {
    for (byte[] states :
        List.of(new byte[] {1, CellState.NEGATIVE_ZERO}, new byte[] {CellState.NEGATIVE_ZERO, 1})) {
      RowFunction distinct = RowFunctions.distinct(COLUMNS.subList(2, 3));
      distinct.add(new Rows(2, List.of(new Cells.Numbers(states, new long[2]))));
      Rows result = distinct.finish();
      assertThat(result.count()).isOne();
      assertThat(result.cells().get(0).text(0)).isEqualTo("0.0");
    }
  }
}
