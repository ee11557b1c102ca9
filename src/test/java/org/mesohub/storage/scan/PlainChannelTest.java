package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.result.BatchHits;

class PlainChannelTest {
  private static final int ROWS = 200;

  /** In order of precedence. */
  private static final List<Column> COLUMNS =
      List.of(
          Column.decimal(PlainNames.RADIATION, 0, "W/m2"),
          Column.decimal(PlainNames.RADIATION, 600, "W/m2"),
          Column.decimal(PlainNames.RADIATION, 86_400, "W/m2"),
          Column.decimal(PlainNames.DIRECT_RADIATION, 0, "W/m2"),
          Column.decimal(PlainNames.DIFFUSE_RADIATION, 0, "W/m2"));

  @Test
  void values_and_conditions_agree_with_a_plain_loop() {
    for (long seed = 1; seed <= 100; seed++) {
      var random = new Random(seed);
      List<ColumnVector.Decimals> ranked =
          COLUMNS.stream().filter(c -> random.nextInt(4) > 0).map(c -> cells(c, random)).toList();
      List<ColumnVector> shuffled = new ArrayList<>(ranked);
      Collections.shuffle(shuffled, random);
      List<Column> stored = shuffled.stream().map(ColumnVector::column).toList();
      var batch =
          new ObservationBatch(
              ROWS, List.of(new StationKey("n", "s")), new int[ROWS], new long[ROWS], shuffled);

      var shown =
          (ColumnVector.Decimals)
              Channels.withPlainNames(stored, COLUMNS.subList(0, 1)).apply(batch).columns().get(0);
      var keep = new boolean[ROWS];
      Arrays.fill(keep, true);
      Selection wet =
          Selection.ALL.filteredBy(null, List.of(WhereParser.parse(PlainNames.RADIATION + ">4")));
      PredicateCompiler.compile(wet, stored, InsideStations.NONE)
          .narrow(BatchHits.cells(batch), ROWS, keep);

      for (int row = 0; row < ROWS; row++) {
        long expected = expected(ranked, row);
        assertThat(shown.isPresent(row) ? shown.unscaled()[row] : -1)
            .as("seed %d, row %d", seed, row)
            .isEqualTo(expected);
        assertThat(keep[row]).as("seed %d, row %d", seed, row).isEqualTo(expected > 4);
      }
    }
  }

  @Test
  void a_daily_amount_in_inches_appears_under_the_plain_name() {
    Column p24i = Column.decimal(PlainNames.PRECIPITATION, 86_400, "[in_i]");
    var batch =
        new ObservationBatch(
            1,
            List.of(new StationKey("n", "s")),
            new int[1],
            new long[1],
            List.of(new ColumnVector.Decimals(p24i, 1, new byte[1], new long[] {1})));

    ObservationBatch shown =
        Channels.withPlainNames(
                List.of(p24i), List.of(Column.decimal(PlainNames.PRECIPITATION, 0, "mm")))
            .apply(batch);

    assertThat(shown.columns().get(0).isPresent(0)).isTrue();
  }

  @Test
  void mesowest_output_takes_an_hourly_mean() {
    Column hourly = Column.decimal("air_temperature", 3_600, "Cel");
    var batch =
        new ObservationBatch(
            1,
            List.of(new StationKey("8", "s")),
            new int[1],
            new long[1],
            List.of(new ColumnVector.Decimals(hourly, 1, new byte[1], new long[] {10})));

    ObservationBatch shown = Channels.asMesowest(batch);

    int tmpf = shown.indexOf(Column.decimal("air_temperature", 0, "[degF]")).orElseThrow();
    assertThat(Collected.cell(shown.columns().get(tmpf), 0)).isEqualTo("50.00");
  }

  /** -1 for no value. */
  private static long expected(List<ColumnVector.Decimals> ranked, int row) {
    for (ColumnVector.Decimals cells : ranked) {
      if (cells.isPresent(row)) {
        return cells.unscaled()[row];
      }
      if (cells.states()[row] == CellState.MISSING && !cells.column().equals(COLUMNS.get(0))) {
        return -1;
      }
    }
    return -1;
  }

  private static ColumnVector.Decimals cells(Column column, Random random) {
    byte[] choices = {0, CellState.MISSING, CellState.ABSENT, CellState.ABSENT};
    var states = new byte[ROWS];
    for (int row = 0; row < ROWS; row++) {
      states[row] = choices[random.nextInt(choices.length)];
    }
    return new ColumnVector.Decimals(column, ROWS, states, random.longs(ROWS, 0, 10).toArray());
  }
}
