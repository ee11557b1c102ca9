package org.mesohub.observation.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;

class RuleCoverageTest {
  private static final StationKey ROOF = new StationKey("uni", "ROOF");
  private static final long MINUTE = 60_000_000L;
  private static final long HOUR = 60 * MINUTE;
  private static final Column SPEED = Column.decimal("wind_speed", 0, "m/s");

  private final List<Edit> edits = new ArrayList<>();

  private void offset(String cluster, String variable, int amount, long from) {
    offset(cluster, variable, amount, "m/s", from);
  }

  private void offset(String cluster, String variable, int amount, String unit, long from) {
    var change = new Change.Adjust(variable, Operation.OFFSET, BigDecimal.valueOf(amount), unit);
    var stamp = new Stamp("b" + edits.size(), cluster, 1, edits.size(), "", "");
    edits.add(new Edit(ROOF, new TimeRange(from, 100), change, "r", stamp, 0));
  }

  /** Adjusts values at the times 0, 1, ..., and asserts that each is within its bounds. */
  private long[] adjusted(Column column, long... values) {
    Rules rules = Rules.of(new Ledger(edits));
    var cells = new ColumnVector.Decimals(column, values.length, new byte[values.length], values);
    var result =
        (ColumnVector.Decimals) rules.cover(values.length, row -> ROOF, row -> row).adjust(cells);
    for (int row = 0; row < values.length; row++) {
      double stored = (double) values[row];
      Bounds bounds = rules.bounds(Bounds.of(stored, stored), column, ROOF, ROOF, row, row);
      assertThat((double) result.unscaled()[row]).isBetween(bounds.lower(), bounds.upper());
    }
    return result.unscaled();
  }

  @Test
  void a_negative_offset_makes_light_winds_calm() {
    offset("", "wind_speed", -2, 0);
    assertThat(adjusted(SPEED, 0, 1, 5, -1)).containsExactly(0, 0, 3, -1);
  }

  @Test
  void a_positive_offset_leaves_calms_and_impossible_speeds() {
    offset("", "wind_speed", 2, 0);
    assertThat(adjusted(SPEED, 0, 1, 5, -1)).containsExactly(0, 3, 7, -1);
  }

  @Test
  void the_steps_of_a_drift_add_up_once_whichever_clusters_have_them() {
    offset("a", "wind_speed", 1, 1);
    offset("", "wind_speed", 1, 0);
    offset("a", "wind_speed", 1, 2);
    offset("", "wind_speed", 1, 3);
    offset("", "wind_speed", 1, 3);
    assertThat(adjusted(SPEED, 10, 10, 10, 10)).containsExactly(11, 11, 12, 12);
  }

  @Test
  void an_extreme_that_was_adjusted_separately_is_adjusted_once() {
    offset("", "wind_speed", 1, 0);
    offset("", "wind_speed_of_gust", 3, 1);

    assertThat(adjusted(Column.decimal("wind_speed_of_gust", 0, "m/s"), 10, 10))
        .containsExactly(11, 13);
  }

  @Test
  void a_repetition_for_more_rows_counts_in_the_further_ones() {
    offset("", "wind_speed", 1, 0);
    var repeats = new Repeats();
    var counted = new ArrayList<Long>();
    for (long to : new long[] {2, 5, 4}) {
      repeats.add(
          1,
          Repeats.Entry.of(edits.get(0)),
          0,
          to,
          (start, end) -> counted.addAll(List.of(start, end)));
    }
    assertThat(counted).containsExactly(0L, 2L, 2L, 5L);
  }

  @ParameterizedTest
  @CsvSource({
    "air_temperature, OFFSET, AirTF_Min, [degF], true",
    "air_temperature, OFFSET, AirTempMaxK, K, true",
    "air_temperature, OFFSET, AirTC_2_Max, Cel, true",
    "air_temperature@#0, OFFSET, AirTC_Max, Cel, true",
    "air_temperature@#0, OFFSET, AirTC_2_Max, Cel, false",
    "air_temperature#1, OFFSET, AirTC_Max, Cel, false",
    "air_temperature@10, OFFSET, AirTC_10m_Max, Cel, true",
    "air_temperature@, OFFSET, AirTC_10m_Max, Cel, false",
    "air_temperature, OFFSET, AirTC_Max, mV, false",
    "air_temperature, OFFSET, AirTC_15min, Cel, false",
    "air_temperature, OFFSET, AirTC_Indoor_Max, Cel, false",
    "air_temperature, OFFSET, AirTC_Std, Cel, false",
    "air_temperature, GAIN, AirTC_Std, Cel, true",
    "air_temperature_maximum, OFFSET, AirTC_Max, Cel, true",
    "air_temperature_maximum, OFFSET, AirTC_Min, Cel, false",
    "T107_C_Avg, OFFSET, T107_C_Max, Cel, true",
    "Spd80mN, GAIN, Spd80mNMax, m/s, true",
    "soil_temperature, OFFSET, soil_temperature_minimum, Cel, true",
    "surface_air_pressure, OFFSET, BP_mbar_Min, hPa, true",
    "wind_speed, GAIN, WS_ms_U_WVT, m/s, true",
    "wind_from_direction, ROTATE, wind_gust_from_direction, deg, true",
    "wind_from_direction, ROTATE, WindDir_SMM, deg, true",
    "wind_from_direction, ROTATE, WindDir_SD1_WVT, deg, false",
    "wind_from_direction, ROTATE, wind_from_direction_standard_deviation, deg, false"
  })
  void a_rule_covers_what_its_instrument_reports(
      String target, Operation operation, String name, String unit, boolean covered) {
    var rule = new Change.Adjust(target, operation, BigDecimal.ONE, "");
    assertThat(Target.of(rule).covers(Column.decimal(name, 3_600, unit))).isEqualTo(covered);
  }

  @Test
  void a_date_covers_its_summary_if_the_zones_are_equal_or_one_is_utc() {
    for (long offset = -10 * HOUR; offset <= 13 * HOUR; offset += 15 * MINUTE) {
      // Only an adjustment maps local dates to a table in UTC; a flag covers both days.
      for (long[] zones : new long[][] {{offset, offset}, {offset, 0}, {0, offset}}) {
        TimeRange rows =
            RulePeriod.summaries(
                new TimeRange(-zones[0], Day.MICROS - zones[0]), zones[0] != 0 && zones[1] == 0);
        for (int date = -1; date <= 1; date++) {
          long end = (date + 1) * Day.MICROS - zones[1];
          assertThat(List.of(rows.contains(end - MINUTE), rows.contains(end)))
              .as(Arrays.toString(zones))
              .containsOnly(date == 0);
        }
      }
    }
  }

  @Test
  void a_flag_from_a_time_of_day_or_of_single_rows_keeps_covering_them() {
    var afternoon = new TimeRange(15 * HOUR, TimeRange.TIME_END_MICROS);
    assertThat(RulePeriod.summaries(afternoon, false).contains(Day.MICROS - MINUTE)).isTrue();
    var twoRows = new TimeRange(0, Day.MICROS + 1);
    assertThat(RulePeriod.summaries(twoRows, false)).isEqualTo(twoRows);
  }

  @Test
  void possible_readings_stay_within_physical_limits_after_all_adjustments() {
    offset("", "relative_humidity", 12, "%", 0);
    offset("", "relative_humidity", -4, "%", 0);
    for (String name : List.of("relative_humidity", "RH_Max")) {
      assertThat(adjusted(Column.decimal(name, 0, "%"), 50, 90, 100, 103, 150))
          .containsExactly(58, 98, 100, 100, 158);
    }
    offset("", PlainNames.RADIATION, -30, "W/m2", 0);
    assertThat(adjusted(Column.decimal(PlainNames.RADIATION, 0, "W/m2"), 0, -2, 500, -99))
        .containsExactly(0, 0, 470, -129);
  }

  @Test
  void an_adjustment_of_a_local_date_covers_the_minimum_of_its_morning() {
    var change = new Change.Adjust("air_temperature", Operation.OFFSET, BigDecimal.ONE, "Cel");
    var date = new TimeRange(-10 * HOUR, 14 * HOUR);
    edits.add(new Edit(ROOF, date, change, "r", new Stamp("b", "", 1, 0, "", ""), 0));
    // Readings at 09:00 local time alternate with the rows of a daily table in UTC.
    long[] times = {-HOUR, -MINUTE, 23 * HOUR, 24 * HOUR - MINUTE};
    RuleCoverage coverage = Rules.of(new Ledger(edits)).cover(4, row -> ROOF, row -> times[row]);
    assertThat(coverage.adjusted(Column.decimal("air_temperature_minimum", 86_400, "Cel")))
        .containsExactly(true, false, false, true);
    assertThat(coverage.adjusted(Column.decimal("air_temperature_maximum", 86_400, "Cel")))
        .containsExactly(false, false, true, true);
  }
}
