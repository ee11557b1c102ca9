package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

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

  private static String cells(String... columns) {
    String row =
        TextInput.of(table("S", "Hourly", List.of("2024-05-02 01:00:00"), columns))
            .zone("UTC")
            .rows()
            .get(0);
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
  void the_humidity_of_an_enclosure_is_not_that_of_the_air() {
    assertThat(cells("RH_Encl|%|Smp|12")).isEqualTo("RH_Encl[%]=12");
  }
}
