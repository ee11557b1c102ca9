package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.segment.Origin;

class QualityTest {
  private static final Column FAHRENHEIT = Column.decimal("air_temperature", 0, "[degF]");
  private static final Column KELVIN = Column.decimal("air_temperature", 0, "K");
  private static final Column FLAGS = VariableDictionary.flags(KELVIN);
  private static final Column HUMIDITY = Column.decimal("relative_humidity", 0, "%");
  private static final List<Column> COLUMNS = List.of(FAHRENHEIT, KELVIN, HUMIDITY, FLAGS);
  private static final long MINUTE = 60_000_000L;

  /** One row in plain values; null is absent. */
  private record Row(Integer fahrenheit, Integer kelvin, String flag, Integer humidity) {}

  private static List<Row> rows(Random random) {
    var rows = new ArrayList<Row>();
    String[] flags = {null, "V", "X", "Q", "1, 2", "Z", "failed:6", "passed:1"};
    for (int i = 0; i < 40; i++) {
      rows.add(
          new Row(
              random.nextBoolean() ? random.nextInt(600) - 300 : null,
              random.nextBoolean() ? random.nextInt(500) : null,
              flags[random.nextInt(flags.length)],
              random.nextBoolean() ? random.nextInt(140) - 20 : null));
    }
    return rows;
  }

  private static ObservationBatch batch(List<Row> rows) {
    var builder = new BatchBuilder(rows.size());
    int[] at = COLUMNS.stream().mapToInt(builder::column).toArray();
    int station = builder.station(new StationKey("n", "s"));
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      builder.addRow(station, i * MINUTE);
      Integer[] numbers = {row.fahrenheit, row.kelvin, row.humidity};
      for (int c = 0; c < numbers.length; c++) {
        if (numbers[c] != null) {
          builder.decimal(at[c], numbers[c], 0);
        }
      }
      if (row.flag != null) {
        builder.text(at[3], row.flag);
      }
    }
    return builder.build();
  }

  private static List<AnswerBatch> answer(Quality quality, String units, ObservationBatch rows) {
    var query =
        Query.builder(Selection.ALL)
            .variables(List.of("air_temperature", "RELH"))
            .units(units)
            .build()
            .with(quality);
    return new RowsQuery(query, COLUMNS)
        .answer(rows, TimeRange.ALL, new Origin(1, "c", 1, 1, "", ""), AnswerMerge.Order.KEYS);
  }

  private static boolean fails(Integer value, String unit, double min, double max, String flag) {
    if (value == null) {
      return false;
    }
    double usual = Units.convert((double) value, unit, unit.equals("%") ? "%" : "Cel");
    return usual < min
        || usual > max
        || (flag != null && List.of("X", "Q", "1, 2", "failed:6").contains(flag));
  }

  @Test
  void valuesAreKeptMarkedOrRemovedAsAPlainLoopWould() {
    int removed = 0;
    for (long seed = 0; seed < 200; seed++) {
      List<Row> rows = rows(new Random(seed));
      ObservationBatch stored = batch(rows);
      List<AnswerBatch> without = answer(Quality.REMOVE, "source", stored);
      List<AnswerBatch> marked = answer(Quality.MARK, "source", stored);
      assertThat(answer(Quality.KEEP, "source", stored).get(0).rows().columns()).hasSize(3);
      ObservationBatch left = without.get(0).rows();
      ObservationBatch told = marked.get(0).rows();
      ColumnVector marks = told.columns().get(3);
      for (int i = 0; i < rows.size(); i++) {
        Row row = rows.get(i);
        boolean f = fails(row.fahrenheit, "[degF]", -95, 60, row.flag); // flags have no unit
        boolean k = fails(row.kelvin, "K", -95, 60, row.flag);
        boolean h = fails(row.humidity, "%", 0, 110, null);
        String what = "seed " + seed + " row " + i + " " + row;
        assertThat(state(left, FAHRENHEIT, i)).as(what).isEqualTo(state(row.fahrenheit, f));
        assertThat(state(left, KELVIN, i)).as(what).isEqualTo(state(row.kelvin, k));
        assertThat(state(left, HUMIDITY, i)).as(what).isEqualTo(state(row.humidity, h));
        assertThat(state(told, KELVIN, i)).as(what).isEqualTo(state(row.kelvin, false));
        assertThat(marks.isPresent(i)).as(what).isEqualTo(f || k || h);
        removed += (f ? 1 : 0) + (k ? 1 : 0) + (h ? 1 : 0);
      }
    }
    assertThat(removed).isGreaterThan(1_000);
  }

  @Test
  void removalReturnsTheMarksThatAQueryNames() {
    var names = List.of("failed_checks", "air_temperature", "RELH");
    Query query = Query.builder(Selection.ALL).variables(names).quality(Quality.REMOVE).build();
    for (long seed = 0; seed < 20; seed++) {
      ObservationBatch stored = batch(rows(new Random(seed)));
      var expected =
          new ArrayList<>(answer(Quality.REMOVE, "source", stored).get(0).rows().columns());
      expected.add(answer(Quality.MARK, "source", stored).get(0).rows().columns().get(3));
      List<AnswerBatch> both =
          new RowsQuery(query, COLUMNS)
              .answer(stored, TimeRange.ALL, Origin.unknown("c"), AnswerMerge.Order.KEYS);
      assertThat(both.get(0).rows().columns())
          .as("seed %d", seed)
          .usingRecursiveComparison()
          .isEqualTo(expected);
    }
  }

  @Test
  void bareNumbersFailInTheNumberedNetworksOfSynoptic() {
    var builder = new BatchBuilder(8);
    int kelvin = builder.column(KELVIN);
    int flags = builder.column(FLAGS);
    for (String network : List.of("1", "153", "farm")) {
      int station = builder.station(new StationKey(network, "s"));
      for (int flag = 0; flag < 2; flag++) {
        builder.addRow(station, flag * MINUTE);
        builder.decimal(kelvin, 280, 0);
        builder.text(flags, "" + flag);
      }
    }
    var selection = new Selection(TimeRange.ALL, List.of(), Set.of("153", "farm"), null, List.of());
    Query query = Query.builder(selection).quality(Quality.REMOVE).build();
    ObservationBatch stored = builder.build();
    ObservationBatch left =
        new RowsQuery(query, COLUMNS)
            .answer(stored, TimeRange.ALL, Origin.unknown("c"), AnswerMerge.Order.KEYS)
            .get(0)
            .rows();
    assertThat(IntStream.range(0, left.rows()).map(row -> state(left, KELVIN, row)))
        .containsExactly(0, (int) CellState.MISSING, 0, 0);
    Selection warm = selection.filteredBy(null, List.of(WhereParser.parse("TMPF > 0")));
    assertThat(
            new RowsQuery(query.of(warm, 0), COLUMNS)
                .answer(stored, TimeRange.ALL, Origin.unknown("c"), AnswerMerge.Order.KEYS))
        .extracting(batch -> batch.rows().rows())
        .containsExactly(3);
  }

  private static int state(Integer value, boolean failed) {
    return value == null ? CellState.ABSENT : failed ? CellState.MISSING : 0;
  }

  private static int state(ObservationBatch batch, Column column, int row) {
    return batch.columns().get(batch.indexOf(column).orElseThrow()).states()[row];
  }

  @Test
  void unitsAreChosenBySystemAndByVariable() {
    ObservationBatch one = batch(List.of(new Row(null, 300, "V", 50)));
    assertThat(columns("metric", one)).containsExactly("air_temperature[Cel]", "RELH");
    assertThat(columns("imperial", one)).containsExactly("TMPF", "RELH");
    assertThat(columns("metric,air_temp=degF,RELH=1", one))
        .containsExactly("TMPF", "relative_humidity[1]");
    assertThat(columns("air_temperature=K", one)).containsExactly("air_temperature[K]", "RELH");
    for (String wrong : List.of("metrisch", "metric,foo=K", "metric,TMPF=hPa", "metric,english")) {
      assertThatThrownBy(() -> UnitChoice.parse(wrong))
          .as(wrong)
          .isInstanceOf(InvalidQueryException.class);
    }
  }

  private static List<String> columns(String units, ObservationBatch rows) {
    return answer(Quality.KEEP, units, rows).get(0).rows().columns().stream()
        .map(vector -> VariableDictionary.label(vector.column()))
        .toList();
  }

  @Test
  void conditionsSeeNoRemovedValue() {
    Selection warm = Selection.ALL.filteredBy(null, List.of(WhereParser.parse("TMPF > 50")));
    for (long seed = 0; seed < 100; seed++) {
      List<Row> rows = rows(new Random(seed));
      var query = Query.builder(warm).variables(List.of("RELH")).build().with(Quality.REMOVE);
      List<AnswerBatch> answer =
          new RowsQuery(query, COLUMNS)
              .answer(batch(rows), TimeRange.ALL, Origin.unknown("c"), AnswerMerge.Order.KEYS);
      var expected = new ArrayList<Long>();
      for (int i = 0; i < rows.size(); i++) {
        Row row = rows.get(i);
        if ((row.fahrenheit != null
                && row.fahrenheit > 50
                && !fails(row.fahrenheit, "[degF]", -95, 60, row.flag))
            || (row.kelvin != null
                && row.kelvin > 283
                && !fails(row.kelvin, "K", -95, 60, row.flag))) {
          expected.add(i * MINUTE);
        }
      }
      assertThat(
              answer.stream()
                  .flatMapToLong(
                      batch -> Arrays.stream(batch.rows().timeMicros(), 0, batch.rows().rows())))
          .as("seed %d", seed)
          .containsExactlyElementsOf(expected);
    }
  }
}
