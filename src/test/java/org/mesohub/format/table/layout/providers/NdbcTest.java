package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;
import static org.mesohub.format.table.layout.providers.ArchiveRows.named;
import static org.mesohub.format.table.layout.providers.ArchiveRows.rows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.TextInput;

public class NdbcTest {
  public static final String HISTORICAL =
      """
      #YY  MM DD hh mm WDIR WSPD GST  WVHT   DPD   APD MWD   PRES  ATMP  WTMP  DEWP  VIS  TIDE
      #yr  mo dy hr mn degT m/s  m/s     m   sec   sec degT   hPa  degC  degC  degC  nmi    ft
      2021 02 03 04 50  99  7.5  9.9  1.25  9.09  5.50  99  999.0  -1.5   4.0  -3.0  1.5 -0.75
      2021 02 03 05 50 999 99.0 99.0 99.00 99.00 99.00 999 9999.0 999.0 999.0 999.0 99.0 99.00
      """;

  private static final String REAL_TIME =
      """
      #YY  MM DD hh mm WDIR WSPD PTDY
      #yr  mo dy hr mn degT m/s   hPa
      2021 02 03 05 50  MM  7.0  +0.3
      2021 02 03 04 50 120   MM  -1.0
      """;

  @Test
  void eachColumnHasItsOwnMissingCode() {
    var rows = rows(named("41099h2021.txt.gz", HISTORICAL));
    assertThat(rows.get(0))
        .isEqualTo(
            "41099 2021-02-03T04:50:00Z DRCT=99 wind_speed[m/s]=7.5 wind_speed_of_gust[m/s]=9.9"
                + " sea_surface_wave_significant_height[m]=1.25 sea_surface_wave_peak_period[s]=9.09"
                + " sea_surface_wave_mean_period[s]=5.50 sea_surface_wave_from_direction[deg]=99"
                + " air_pressure_at_mean_sea_level[hPa]=999.0 air_temperature[Cel]=-1.5"
                + " water_temperature[Cel]=4.0 dew_point_temperature[Cel]=-3.0 visibility_in_air[m]=2778.0"
                + " water_surface_height_above_reference_datum[[ft_i]]=-0.75");
    assertThat(rows.get(1).replaceAll(" \\S+=missing", "")).isEqualTo("41099 2021-02-03T05:50:00Z");
  }

  @Test
  void realTimeFilesHaveMm() {
    assertThat(rows(named("41099.txt", REAL_TIME)))
        .containsExactly(
            "41099 2021-02-03T05:50:00Z DRCT=missing wind_speed[m/s]=7.0 air_pressure_change[hPa]/10800s=0.3",
            "41099 2021-02-03T04:50:00Z DRCT=120 wind_speed[m/s]=missing air_pressure_change[hPa]/10800s=-1.0");
  }

  @ParameterizedTest
  @CsvSource({
    "YY MM DD hh WD WSPD GST BAR ATMP, 86 02 21 03, 1986-02-21T03:00:00Z",
    "YYYY MM DD hh WD WSPD GST BAR ATMP TIDE, 2000 02 21 03, 2000-02-21T03:00:00Z",
    "YYYY MM DD hh mm WD WSPD GST BARO ATMP, 2005 02 21 03 04, 2005-02-21T03:04:00Z"
  })
  void olderHeadingsHaveTheSameUnits(String heading, String time, String utc) {
    assertThat(rows(named("41099.txt", heading, time + " 110 03.1 03.6 1012.0  25.0")))
        .containsExactly(
            "41099 "
                + utc
                + " DRCT=110 wind_speed[m/s]=3.1 wind_speed_of_gust[m/s]=3.6"
                + " air_pressure_at_mean_sea_level[hPa]=1012.0 air_temperature[Cel]=25.0");
  }

  @ParameterizedTest
  @CsvSource({
    "41099h2021.txt.gz,41099",
    "data/abcm2h2021.txt,ABCM2",
    "ABCM2.txt,ABCM2",
    "4109932024.txt.gz,41099",
    "41099b2024.txt.gz,41099",
    "41099_5day.txt,41099",
    "41099hb2005.txt,41099",
    "'41099 (1).txt',41099",
    "4101234.txt,4101234"
  })
  void theFileNameHasTheStation(String name, String station) {
    assertThat(rows(named(name, REAL_TIME))).allMatch(row -> row.startsWith(station + " "));
  }

  @Test
  void anotherNameNeedsTheOption() {
    assertThat(named("waves.txt", REAL_TIME).refusal()).contains("--station");
    assertThat(rows(named("41099.txt", REAL_TIME).station("B"))).allMatch(r -> r.startsWith("B "));
  }

  @Test
  void theLatestObservationsNameTheirStations() {
    assertThat(
            rows(
                TextInput.of(
                    "#STN     LAT      LON  YYYY MM DD hh mm WDIR",
                    "#text    deg      deg   yr mo day hr mn degT",
                    "41099  34.50   -72.25  2021 02 03 04 50 120")))
        .containsExactly("41099 2021-02-03T04:50:00Z SLAT=34.50 SLON=-72.25 DRCT=120");
  }

  @Test
  void theRowOfUnitsCounts() {
    assertThat(column(named("41099.txt", REAL_TIME.replace("m/s", "kts")), "SKNT"))
        .containsExactly("7.0", "missing");
    assertThat(named("41099.txt", REAL_TIME.replace("m/s", "bft")).refusal()).contains("'bft'");
    assertThat(named("41099.txt", HISTORICAL.replace("nmi", " mi")).read().warnings)
        .singleElement()
        .asString()
        .contains("nautical miles");
  }

  @Test
  void theColumnsCodesReplaceThoseOfAMapping() {
    TextInput mapped =
        TextInput.of(HISTORICAL)
            .mapping(
                "station : B",
                "time = #YY + MM + DD + hh + mm",
                "timeFormat : yyyy MM dd HH mm",
                "zone : UTC",
                "separator : space",
                "missing : 99.0, 999, MM",
                "DRCT = WDIR",
                "PMSL = PRES");
    assertThat(rows(mapped))
        .containsExactly(
            "B 2021-02-03T04:50:00Z DRCT=99 PMSL=999.0",
            "B 2021-02-03T05:50:00Z DRCT=missing PMSL=missing");
    assertThat(mapped.read().notes).anyMatch(note -> note.contains("its own missing codes"));
  }

  @Test
  void otherTablesGetNoUnitsOfNdbc() {
    assertThat(named("41099.txt", "YYYY,MM,DD,hh,WSPD", "2021,02,03,04,12").refusal())
        .contains("mapping");
    assertThat(named("41099.txt", REAL_TIME.replace("PTDY", "GDR")).refusal())
        .contains("not of standard meteorological data");
  }
}
