package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndoorTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "indoor_temperature",
        "indoor_humidity_2",
        "indoor_temperature_flags",
        "indoor_radon",
        "Indoor_Temperature",
        "Temperatur_Innen",
        "Innenfeuchte",
        "Température_intérieure",
        "InsideTemp",
        "bedroom_humidity",
        "wohnzimmer_temperature",
        "RoomTemp",
        "inTemp",
        "In_Hum",
        "Temp_In",
        "tempinf",
        "co2in",
        "co2",
        "co2_sensor_temperature",
        "pm_in_temp_aqin",
        "pm25_in_24h"
      })
  void the_names_of_consoles_senders_and_files_are_indoor(String variable) {
    assertThat(Indoor.is(variable)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "outdoor_temperature",
        "channel1_temperature",
        "probe1_temperature",
        "greenhouse_humidity",
        "battery_voltage",
        "rain_in",
        "reported_rainin",
        "SW_in",
        "temp_index",
        "mushroom_yield",
        "inner_ring",
        "intensity",
        "failed_checks"
      })
  void other_own_columns_are_not(String variable) {
    assertThat(Indoor.is(variable)).isFalse();
  }

  @Test
  void no_variable_of_the_dictionary_is_indoor_nor_its_flags() {
    assertThat(VariableDictionary.variables())
        .noneMatch(one -> Indoor.is(one.id()) || Indoor.is(one.id() + VariableDictionary.FLAGS));
  }
}
