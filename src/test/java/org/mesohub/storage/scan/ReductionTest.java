package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.aggregate.TimeKey;

/** Compares the rows that a reduction keeps with those that a plain sort needs. */
class ReductionTest {

  private static final Column VALUE = Column.decimal("air_temperature", 0, "Cel");
  private static final long HOUR = 3_600_000_000L;

  /**
   * @param value null for none
   */
  private record Row(String network, String station, int hour, Integer value) {}

  private static List<Row> rows(Random random) {
    var rows = new ArrayList<Row>();
    for (int day = 0; day < 4; day++) {
      for (String network : List.of("a", "b")) {
        for (String station : List.of("X", "Y", "Z")) {
          for (int hour = 24 * day; hour < 24 * day + 24; hour += 1 + random.nextInt(9)) {
            rows.add(
                new Row(
                    network,
                    station,
                    hour,
                    random.nextInt(8) == 0 ? null : random.nextInt(12) - 4));
          }
        }
      }
    }
    return rows;
  }

  private static AnswerBatch batch(List<Row> rows) {
    List<StationKey> stations = rows.stream().map(ReductionTest::key).distinct().sorted().toList();
    var states = new byte[rows.size()];
    for (int i = 0; i < states.length; i++) {
      states[i] = rows.get(i).value == null ? CellState.MISSING : 0;
    }
    long[] values = rows.stream().mapToLong(row -> row.value == null ? 0 : row.value).toArray();
    return new AnswerBatch(
        new ObservationBatch(
            rows.size(),
            stations,
            rows.stream().mapToInt(row -> stations.indexOf(key(row))).toArray(),
            rows.stream().mapToLong(row -> row.hour * HOUR).toArray(),
            List.of(new ColumnVector.Decimals(VALUE, rows.size(), states, values))),
        null,
        List.of(),
        null);
  }

  private static StationKey key(Row row) {
    return new StationKey(row.network, row.station);
  }

  /** What a hint keeps of rows that arrive in shuffled batches, in key order. */
  private static List<Row> kept(ScanHint hint, List<Row> rows, Random random) {
    var batches = new ArrayList<AnswerBatch>();
    for (int from = 0, to; from < rows.size(); from = to) {
      to = Math.min(rows.size(), from + 1 + random.nextInt(30));
      batches.add(batch(rows.subList(from, to)));
    }
    Collections.shuffle(batches, random);
    Reduction reduction = Reduction.of(hint, List.of(VALUE));
    batches.forEach(reduction::add);
    var kept = new ArrayList<Row>();
    for (AnswerBatch batch : Reduction.inKeyOrder(reduction.rows())) {
      ObservationBatch some = batch.rows();
      var cells = (ColumnVector.Decimals) some.columns().get(0);
      for (int row = 0; row < some.rows(); row++) {
        StationKey key = some.stationAt(row);
        Integer value = cells.isPresent(row) ? (int) cells.unscaled()[row] : null;
        kept.add(
            new Row(key.network(), key.station(), (int) (some.timeMicros()[row] / HOUR), value));
      }
    }
    return kept;
  }

  /** The first rows of each group after a stable sort. */
  private static Map<Object, List<Row>> best(List<Row> rows, Ranking ranking, boolean maximum) {
    int sign = maximum ? -1 : 1;
    boolean missingFirst =
        ranking.measure() instanceof Ranking.Value value && value.missingIsBest();
    Comparator<Row> order =
        Comparator.comparingInt(row ->
            ranking.measure() == Ranking.Key.NOTHING
                ? 0
                : ranking.measure() == Ranking.Key.TIME
                    ? sign * row.hour
                    : row.value == null ? (missingFirst ? -99 : 99) : sign * row.value);
    order =
        switch (ranking.ties()) {
          case TIME -> order.thenComparingInt(row -> sign * row.hour);
          case STATION -> order.thenComparingInt(row -> sign * row.station.charAt(0));
          case ALL -> order.thenComparingInt(row -> row.hour % 5);
          default -> order;
        };
    var sorted = new ArrayList<>(rows);
    if (ranking.ties() == Ranking.Ties.LAST) {
      Collections.reverse(sorted);
    }
    sorted.sort(order);
    var groups = new HashMap<Object, List<Row>>();
    for (Row row : sorted) {
      List<?> group =
          List.of(
              ranking.groups() == Ranking.Groups.ALL ? "" : row.network,
              ranking.groups() == Ranking.Groups.STATION ? row.station : "",
              ranking.buckets() == null ? 0 : row.hour / 48);
      List<Row> leaders = groups.computeIfAbsent(group, absent -> new ArrayList<>());
      if (leaders.size() < ranking.count()) {
        leaders.add(row);
      }
    }
    return groups;
  }

  @SafeVarargs
  private static <T> T any(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void theKeptRowsHaveTheSameBestRowsAsAll() {
    long all = 0;
    long needed = 0;
    for (int seed = 0; seed < 400; seed++) {
      var random = new Random(seed * 7_919L);
      int directions = 1 + random.nextInt(3);
      var ranking =
          new Ranking(
              any(
                  random,
                  Ranking.Key.TIME,
                  Ranking.Key.NOTHING,
                  new Ranking.Value(VALUE, false),
                  new Ranking.Value(VALUE, true)),
              (directions & 1) != 0,
              (directions & 2) != 0,
              1 + random.nextInt(3),
              any(random, Ranking.Ties.values()),
              any(random, Ranking.Groups.values()),
              any(
                  random,
                  null,
                  new Ranking.Buckets("two days", () -> new TimeKey(time -> time / (48 * HOUR)))));
      boolean tested = random.nextBoolean();
      var outside = new RowTests.Interval(VALUE, 2, 5, true, null);
      List<Row> rows = rows(random);
      List<Row> passing =
          rows.stream()
              .filter(row -> !tested || (row.value != null && (row.value < 2 || row.value > 5)))
              .toList();

      List<Row> kept =
          kept(
              Reduction.filtered(tested ? List.of(outside) : List.of(), new ScanHint.Best(ranking)),
              rows,
              random);

      assertThat(passing).as("seed %d", seed).containsSubsequence(kept);
      for (boolean maximum : List.of(false, true)) {
        if (maximum ? ranking.maximum() : ranking.minimum()) {
          assertThat(best(kept, ranking, maximum))
              .as("seed %d: %s", seed, ranking)
              .isEqualTo(best(passing, ranking, maximum));
        }
      }
      all += rows.size();
      needed += kept.size();
    }
    assertThat(needed).isLessThan(all / 3);
  }

  @Test
  void oneOfTheEqualRowsOfAStationIsKeptOnEachSideOfACut() {
    var random = new Random(1);
    List<Row> rows = rows(random);
    Function<Row, Row> kind =
        row -> new Row(row.network, row.station, row.hour < 40 ? 0 : 1, row.value);

    List<Row> kept = kept(new ScanHint.Distinct(true, List.of(40 * HOUR - 1)), rows, random);

    assertThat(kept.stream().map(kind))
        .containsExactlyInAnyOrderElementsOf(rows.stream().map(kind).distinct().toList());
  }
}
