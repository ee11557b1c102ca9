package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;
import org.mesohub.format.table.heading.ColumnNames;

class Toa5Test {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount[mm]";

  /** Each column is its name, unit, processing and value. */
  private static String table(String station, String name, List<String> times, String... columns) {
    var text =
        new StringBuilder(
            "\"TOA5\",\"%s\",\"CR6\",\"77\",\"os\",\"CPU:a\",\"1\",\"%s\""
                .formatted(station, name));
    List<String> firsts = List.of("TIMESTAMP", "TS", "");
    for (int line = 0; line < 3 + times.size(); line++) {
      text.append("\n\"").append(line < 3 ? firsts.get(line) : times.get(line - 3)).append('"');
      for (String column : columns) {
        text.append(",\"").append(column.split("\\|", -1)[Math.min(line, 3)]).append('"');
      }
    }
    return text.toString();
  }

  private static TextInput hourly(String... columns) {
    return TextInput.of(table("S", "Hourly", List.of("2024-05-02 01:00:00"), columns)).zone("UTC");
  }

  /** The input for a store in which one station has some columns. */
  private static TextInput storedAt(String station, TextInput input, String... columns) {
    return new TextInput(
        input.text(),
        input.hints(),
        input
            .answers()
            .withStored((of, column) ->
                List.of("", station).contains(of.station())
                    && List.of(columns).contains(ColumnNames.describe(column))));
  }

  private static String cells(String... columns) {
    return cells(hourly(columns));
  }

  private static String cells(TextInput input) {
    String row = input.rows().get(0);
    return row.substring(row.indexOf("Z ") + 2).replace("/3600s", "/h");
  }

  private static String airTemperature(String name, String... times) {
    String row =
        TextInput.of(table("S", name, List.of(times), "AirTC_Avg|Deg C|Avg|7"))
            .zone("UTC")
            .rows()
            .get(0);
    return row.substring(row.indexOf("Z ") + 2);
  }

  @Test
  void tables_of_one_logger_have_different_columns_also_when_concatenated() {
    List<String> midnight = List.of("2024-05-02 00:00:00");

    assertThat(
            TextInput.of(
                    table("S", "Hourly", midnight, "Rain_mm_Tot|mm|Tot|0.4"),
                    table("S", "Daily", midnight, "Rain_mm_Tot|mm|Tot|21.6"))
                .zone("UTC")
                .rows())
        .containsExactly(
            "S 2024-05-02T00:00:00Z " + AMOUNT + "/3600s=0.4",
            "S 2024-05-02T00:00:00Z " + AMOUNT + "/86400s=21.6");
  }

  @Test
  void the_interval_comes_from_the_name_or_the_steps() {
    String at = "2024-05-02 0%d:00:00";

    assertThat(airTemperature("Min_15", at.formatted(1))).contains("/900s");
    assertThat(airTemperature("TenMinute", at.formatted(1))).contains("/600s");
    assertThat(
            airTemperature(
                "Table1", at.formatted(1), at.formatted(2), at.formatted(3), at.formatted(7)))
        .contains("/3600s");
    assertThat(airTemperature("Hourly", at.formatted(1), at.formatted(4))).contains("/3600s");
    assertThat(airTemperature("Hourly", at.formatted(1), "2024-05-02 01:10:00")).contains("/600s");
  }

  @Test
  void one_record_of_an_unknown_interval_cannot_overwrite_another_table_at_midnight() {
    TextInput input =
        TextInput.of(table("S", "Table2", List.of("2024-05-02 00:00:00"), "AirTC_Avg|Deg C|Avg|7"))
            .zone("UTC");

    assertThat(input.rows()).singleElement().asString().endsWith(" Table2_AirTC_Avg[Cel]=7");
    assertThat(input.read().warnings).singleElement().asString().contains("--table-interval");
    assertThat(input.interval(86_400).rows())
        .singleElement()
        .asString()
        .endsWith("air_temperature[Cel]/86400s=7");
  }

  @Test
  void the_processing_decides_what_a_column_is() {
    assertThat(cells("AirTC|Deg C|Max|9", "AirTC_Avg|Deg C|Avg|7", "AirTC_2|Deg C|Smp|8"))
        .isEqualTo(
            "air_temperature_maximum[Cel]/h=9 air_temperature[Cel]/h=7 air_temperature[Cel]=8");
    assertThat(cells("WindDir_StDev|Deg|Std|14", "WindDir_D1_WVT|Deg|WVc|250", "WS_ms|m/s|Max|9"))
        .isEqualTo(
            "WindDir_StDev[deg]/h=14 wind_from_direction[deg]/h=250 wind_speed_of_gust[m/s]/h=9");
    assertThat(cells("Rain_24h|mm|Smp|21", "BP_Change|Pa|Smp|-200"))
        .isEqualTo("lwe_thickness_of_precipitation_amount[mm]/86400s=21 BP_Change[Pa]=-200");
  }

  @Test
  void the_elements_of_a_wind_vector_share_a_unit_but_not_a_quantity() {
    assertThat(
            cells("WS_ms_WVc(1)|m/s|WVc|3", "WS_ms_WVc(2)|m/s|WVc|250", "WS_ms_WVc(3)|m/s|WVc|12"))
        .isEqualTo("wind_speed[m/s]/h=3 wind_from_direction[deg]/h=250 WS_ms_WVc_3_[]/h=12");
  }

  @Test
  void texts_and_overflows_do_not_cost_the_row() {
    assertThat(
            cells(
                "Site||Smp|North field",
                "AirTC_TMx||TMx|2024-05-02 00:37:00",
                "AirTC|Deg C|Smp|7999",
                "RH|%|Smp|-INF"))
        .isEqualTo(
            "Site[]!text=North field AirTC_TMx[]/h!text=2024-05-02 00:37:00 air_temperature[Cel]=missing RELH=missing");
  }

  @Test
  void a_logger_with_its_default_name_is_known_by_its_serial_number() {
    TextInput input =
        TextInput.of(table("CR1000", "Hourly", List.of("2024-05-02 01:00:00"), "RH|%|Smp|50"))
            .zone("UTC");
    Collected read = input.read();

    assertThat(read.rows()).containsExactly("default/CR1000_77 2024-05-02T01:00:00Z RELH=50");
    assertThat(read.warnings).singleElement().asString().contains("--station");
    assertThat(input.station("ORCHARD").rows())
        .containsExactly("ORCHARD 2024-05-02T01:00:00Z RELH=50");
  }

  @Test
  void the_heights_of_a_tower_become_levels() {
    assertThat(cells("AirTC_10m|Deg C|Smp|7", "AirTC_2m|Deg C|Smp|9"))
        .contains("air_temperature[Cel]@10=7", "air_temperature[Cel]=9");
  }

  @Test
  void a_height_is_a_level_also_if_no_other_column_states_one() {
    assertThat(cells("AirTC_9m_Avg|Deg C|Avg|7", "AirTC_Avg|Deg C|Avg|9", "WS_2m_Avg|m/s|Avg|3"))
        .isEqualTo("air_temperature[Cel]@9/h=7 air_temperature[Cel]/h=9 wind_speed[m/s]@2/h=3");
    assertThat(cells("AirTC_50cm_Avg|Deg C|Avg|7", "AirTC_50cm_Max|Deg C|Max|9"))
        .startsWith("air_temperature[Cel]@0.5/h=7");
    assertThat(cells("AirTC_1_5m|Deg C|Smp|7")).isEqualTo("air_temperature[Cel]=7");
  }

  @Test
  void a_series_without_a_level_continues_at_its_station() {
    TextInput input = hourly("AirTC_9m|Deg C|Smp|7", "AirTC|Deg C|Smp|9");
    String first = "air_temperature[Cel]";
    TextInput running = storedAt("S", input, first, first + "#1");
    assertThat(cells(running.accept())).isEqualTo(first + "=7 " + first + "#1=9");
    assertThat(running.read().warnings)
        .singleElement()
        .asString()
        .contains("'AirTC_9m' names air_temperature[Cel]@9", "sensors set");

    String placed = first + "@9=7 " + first + "=9";
    assertThat(cells(storedAt("T", input, first, first + "#1"))).isEqualTo(placed);
    // The column is new, or its series has been moved.
    assertThat(cells(storedAt("S", input, first))).isEqualTo(placed);
    assertThat(cells(storedAt("S", input, first, first + "#1", first + "@9"))).isEqualTo(placed);
  }

  @Test
  void soil_and_radiation_are_variables_if_unit_and_processing_fit() {
    assertThat(cells("SoilT_10cm_Avg|Deg C|Avg|18", "VWC_10cm_Avg|m^3/m^3|Avg|0.31"))
        .isEqualTo(
            "soil_temperature[Cel]@-0.1/h=18 volume_fraction_of_water_in_soil[1]@-0.1/h=0.31");
    String flux = "surface_downwelling_shortwave_flux_in_air";
    assertThat(cells("SlrMJ_Tot|MJ/m^2|Tot|0.25", "Slr_Avg|W/m^2|Avg|70"))
        .isEqualTo("integral_wrt_time_of_%s[MJ/m2]/h=0.25 %1$s[W/m2]/h=70".formatted(flux));
    for (String other :
        List.of(
            "SlrMJ|MJ/m^2|Smp|0.01",
            "SlrMJ_Net_Tot|MJ/m^2|Tot|0.2",
            "SoilT_10cm_Max|Deg C|Max|19",
            "VWC_10cm_Avg|uSec|Avg|25",
            "VWC_10cm_Avg|m^3/m^3|Avg|31")) {
      assertThat(cells(other)).startsWith(other.substring(0, other.indexOf('|')) + "[");
    }
  }

  @Test
  void a_series_under_its_own_name_continues_also_if_proposals_are_accepted() {
    TextInput running = storedAt("S", hourly("SoilT_10cm|Deg C|Smp|18"), "SoilT_10cm[Cel]");
    assertThat(cells(running.accept())).isEqualTo("SoilT_10cm[Cel]=18");
    assertThat(running.read().warnings).first().asString().contains("soil_temperature");
  }

  @Test
  void a_total_withdraws_what_was_stored_without_its_interval() {
    String amount = "lwe_thickness_of_precipitation_amount";
    assertThat(hourly("Rain_mm_Tot|mm|Tot|0.4", "AirTC|Deg C|Smp|7").read().moves)
        .containsOnly(Map.entry(amount, amount));
  }

  @Test
  void the_humidity_of_an_enclosure_is_not_that_of_the_air() {
    assertThat(cells("RH_Encl|%|Smp|12")).isEqualTo("RH_Encl[%]=12");
  }
}
