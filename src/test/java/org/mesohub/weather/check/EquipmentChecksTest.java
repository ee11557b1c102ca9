package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

class EquipmentChecksTest {
  private static final int HOURS = 240;

  /** The checks that fail on hourly values, which are a function of the hours left; NaN is none. */
  private static List<Check> check(String label, double wind, IntToDoubleFunction values) {
    var network = new Network();
    network.place(0, 0, HOURS / 24);
    for (int hour = 0; hour < HOURS; hour++) {
      network.put(0, Column.decimal("wind_speed", 0, "m/s"), hour * Network.HOUR, wind);
      double value = values.applyAsDouble(HOURS - 1 - hour);
      if (!Double.isNaN(value)) {
        network.put(0, VariableDictionary.byLabel(label).orElseThrow(), hour * Network.HOUR, value);
      }
    }
    return network.check().stream()
        .map(Finding::check)
        .filter(Set.of(Check.STOPPED, Check.BATTERY)::contains)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "relative_humidity[%], 50, 1, 6, 5, true",
    "relative_humidity[%], 50, 1, 2, 5, false",
    "relative_humidity[%], 50, 6, 18, 5, false",
    "relative_humidity[%], 50, 1, 235, 5, false",
    "globe[Cel], 20, 1, 100, 5, true",
    "rssi[dB], 20, 1, 100, 5, false",
    "lowest_cloud[m], 900, 1, 100, 5, false",
    "wind_speed_of_gust[m/s], 9, 1, 100, 5, false",
    "wind_from_direction[deg], 90, 1, 100, 0, false",
    "wind_from_direction[deg], 90, 1, 100, 5, true",
    "surface_downwelling_shortwave_flux_in_air[W/m2], 90, 1, 18, 5, false",
    "surface_downwelling_shortwave_flux_in_air[W/m2], 90, 1, 30, 5, true",
    "lwe_thickness_of_precipitation_amount[mm]/3600s, 1, 1, 100, 5, false",
    "lwe_thickness_of_precipitation_amount[mm]/3600s, 0, 1, 100, 5, true"
  })
  void a_usual_sensor_is_stopped_unless_its_absence_is_natural(
      String label, double value, int every, int absent, double wind, boolean stopped) {
    assertThat(check(label, wind, left -> left >= absent && left % every == 0 ? value : Double.NaN))
        .isEqualTo(stopped ? List.of(Check.STOPPED) : List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "BattV[V], 13.5, 12.1, false",
    "BattV[], 13.5, 11.2, true",
    "BattV[V], 13.5, 4.1, true",
    "BattV[V], 0, 0, false",
    "BattV[V], 12.6, 0, true",
    "vbat[mV], 4100, 3300, true",
    "battery_voltage[V], 3.3, 2.8, false",
    "battery_voltage[V], 3.3, 2.3, true",
    "battery_voltage[V], 8, 7, false",
    "battery[%], 90, 9, true",
    "battery[%], 90, 0, true",
    "battery[%], 0, 0, false",
    "battery[], 13, 9, false",
    "battery_ok[], 1, 0, true",
    "wh65batt[], 0, 0, false",
    "wh65batt[], 0, 1, true",
    "batt1[], 0, 1, false",
    "batt1[], 1, 0, false",
    "batt_temp[Cel], 13, 11, false"
  })
  void a_battery_is_judged_only_if_its_kind_is_known(
      String label, double before, double now, boolean low) {
    assertThat(check(label, 5, left -> left > 5 ? before : now))
        .isEqualTo(low ? List.of(Check.BATTERY) : List.of());
  }

  @Test
  void a_battery_is_low_until_it_has_held_for_a_day() {
    assertThat(check("BattV[V]", 5, left -> left > 12 ? 11 : 13)).containsExactly(Check.BATTERY);
    assertThat(check("BattV[V]", 5, left -> left > 30 ? 11 : 13)).isEmpty();
    assertThat(check("BattV[V]", 5, left -> left == 12 ? 11 : 13)).isEmpty();
  }

  @Test
  void a_calm_holds_for_the_rows_of_other_sensors() {
    var network = new Network();
    network.place(0, 0, 2);
    for (int hour = 0; hour < 48; hour++) {
      network.put(
          0, Column.decimal("wind_speed", 0, "m/s"), hour * Network.HOUR, hour < 40 ? 5 : 0);
      network.put(0, Column.decimal("globe", 0, "Cel"), hour * Network.HOUR + Network.HOUR / 2, 9);
      if (hour < 40) {
        network.put(0, Column.decimal("wind_from_direction", 0, "deg"), hour * Network.HOUR, hour);
      }
    }
    assertThat(network.check()).noneMatch(one -> one.check() == Check.STOPPED);
  }

  @Test
  void a_later_record_of_another_station_hides_no_stopped_sensor() {
    var network = new Network();
    network.place(0, 0, 2);
    network.place(1, 0, 200);
    for (int hour = 0; hour < 48; hour++) {
      network.put(0, Column.decimal("globe", 0, "Cel"), hour * Network.HOUR, 9);
      if (hour < 30) {
        network.put(0, Column.decimal("leaf", 0, "Cel"), hour * Network.HOUR, 9);
      }
    }
    assertThat(network.check()).extracting(Finding::check).containsExactly(Check.STOPPED);
  }
}
