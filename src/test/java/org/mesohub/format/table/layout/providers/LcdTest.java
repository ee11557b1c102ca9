package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.cells;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;
import static org.mesohub.format.table.layout.providers.ArchiveRows.rows;

import org.junit.jupiter.api.Test;
import org.mesohub.format.TextInput;

public class LcdTest {
  private static final String HEADING =
      "STATION,DATE,LATITUDE,REPORT_TYPE,HourlyDryBulbTemperature,HourlyPrecipitation,HourlyPressureChange,"
          + "HourlyPressureTendency,HourlyStationPressure,HourlyVisibility,HourlyWindDirection,HourlyWindSpeed,"
          + "HourlySkyConditions,HourlyPresentWeatherType,DailyMaximumDryBulbTemperature,DailyPrecipitation,"
          + "MonthlyMeanTemperature\n";

  public static final String ENGLISH =
      HEADING
          + """
          72999900001,2022-07-31T21:53:00,41.5,FM-15,71,T,-0.03,3,28.90,1.50V,180,9,SCT:04 8 OVC:08s 15s,-RA:02 BR:1 |RA |RA,,,
          72999900001,2022-07-31T22:53:00,41.5,FM-15,70s,0.02s,0.02,8,28.91,*,VRB,3,CLR:00,||FG,,,
          72999900001,2022-07-31T23:59:00,41.5,FM-16,M,Ts,,9,28.91,10,000,0,41,,,,
          72999900001,2022-07-31T23:59:00,41.5,SOD  ,,,,,,,,,,,95*,0.40,
          72999900001,2022-07-31T23:59:00,41.5,SOM  ,,,,,,,,,,,,,77.1
          """;

  public static final String METRIC =
      HEADING
          + """
          USW00000001,2022-07-01T00:00:00,41.5,FM-12,21.7,0.5,1.1,3,978.7,2.414,999,4.1,BKN:07 2.13,,,,
          USW00000001,2022-07-01T00:00:00,41.5,SOD,,,,,,,,,,,35,T,
          USW00000001,2022-07-01T00:00:00,41.5,SOM,,,,,,,,,,,,,25.1
          """;

  private static final String[] MAPPING = {
    "station = STATION",
    "time = DATE",
    "TMPF = HourlyDryBulbTemperature",
    "p01i = HourlyPrecipitation",
    "DRCT = HourlyWindDirection"
  };

  private static TextInput central(String text) {
    return TextInput.of(text).zone("America/Chicago");
  }

  @Test
  void versionOneHasEnglishUnitsAndStandardTimeInSummer() {
    assertThat(rows(central(ENGLISH)).get(0))
        .isEqualTo(
            "72999900001 2022-08-01T03:53:00Z SLAT=41.5 TMPF=71 rain[[in_i]]/3600s=0.0001"
                + " air_pressure_change[[in_i'Hg]]/10800s=0.03 air_pressure_change_character/10800s=3"
                + " surface_air_pressure[[in_i'Hg]]=28.90 visibility_in_air[[mi_i]]=1.50 DRCT=180"
                + " wind_speed[[mi_i]/h]=9 sky_cover_text=SCT cloud_base_altitude[[ft_i]]=800"
                + " sky_cover_text#1=OVC sky_cover_text_qc#1=failed:s cloud_base_altitude[[ft_i]]#1=1500"
                + " cloud_base_altitude_qc#1=failed:s present_weather_text=-RA BR");
    assertThat(rows(TextInput.of(ENGLISH).zone("-06:00"))).isEqualTo(rows(central(ENGLISH)));
    assertThat(TextInput.of(ENGLISH).refusal()).contains("local standard time", "--zone");
  }

  @Test
  void theHoursOfAClockChangeAreOrdinaryHours() {
    TextInput input =
        central(
            """
            STATION,DATE,HourlyDryBulbTemperature
            72999900001,2022-03-13T02:30:00,30
            72999900001,2022-11-06T01:30:00,40
            """);
    assertThat(rows(input))
        .containsExactly(
            "72999900001 2022-03-13T08:30:00Z TMPF=30", "72999900001 2022-11-06T07:30:00Z TMPF=40");
  }

  @Test
  void suffixesAndWords() {
    TextInput input = central(ENGLISH);
    assertThat(column(input, "TMPF")).containsExactly("71", "70", "-");
    assertThat(column(input, "rain[[in_i]]/3600s")).containsExactly("0.0001", "0.02", "0.0001");
    assertThat(column(input, "rain_qc/3600s")).containsExactly("-", "failed:s", "failed:s");
    assertThat(column(input, "visibility_in_air[[mi_i]]")).containsExactly("1.50", "-", "10");
    assertThat(column(input, "DRCT")).containsExactly("180", "missing", "0");
    assertThat(column(input, "air_pressure_change[[in_i'Hg]]/10800s"))
        .containsExactly("0.03", "-0.02", "-");
    assertThat(column(input, "cloud_base_altitude[[ft_i]]")).containsExactly("800", "-", "4100");
    assertThat(column(input, "present_weather_text")).containsExactly("-RA BR", "FG", "-");
  }

  @Test
  void versionTwoIsMetric() {
    assertThat(cells(central(METRIC)).get(0))
        .containsEntry("key", "USW00000001 2022-07-01T06:00:00Z")
        .containsEntry("air_temperature[Cel]", "21.7")
        .containsEntry("rain[mm]/3600s", "0.5")
        .containsEntry("air_pressure_change[hPa]/10800s", "1.1")
        .containsEntry("visibility_in_air[km]", "2.414")
        .containsEntry("wind_speed[m/s]", "4.1")
        .containsEntry("cloud_base_altitude[m]", "213")
        .containsEntry("DRCT", "missing");
  }

  @Test
  void bothVersionsHaveADaysSummaryAtItsEnd() {
    assertThat(cells(central(ENGLISH)).get(2))
        .containsEntry("key", "72999900001 2022-08-01T05:59:00Z")
        .containsEntry("air_temperature_maximum[[degF]]/86400s", "95")
        .containsEntry("P24I", "0.40")
        .containsEntry("DRCT", "0");
    assertThat(rows(central(METRIC)))
        .last()
        .isEqualTo(
            "USW00000001 2022-07-02T05:59:00Z SLAT=41.5 air_temperature_maximum[Cel]/86400s=35"
                + " rain[mm]/86400s=0.0001");
  }

  @Test
  void aVariableWindBlanksNoDirectionOfTheSameTime() {
    TextInput input =
        central(
            """
            STATION,DATE,HourlyWindDirection
            72999900001,2022-01-01T00:00:00,200
            72999900001,2022-01-01T00:00:00,VRB
            """);
    assertThat(column(input, "DRCT")).containsExactly("200");
  }

  @Test
  void theVersionIsNeverGuessed() {
    assertThat(column(central(METRIC.replace("USW00000001", "AMES")), "air_temperature[Cel]"))
        .startsWith("21.7");
    assertThat(central(METRIC.replace("USW00000001", "AMES").replace("978.7", "")).refusal())
        .contains("version 1", "--mapping");
    assertThat(central(ENGLISH.replace("72999900001", "USW00000001")).refusal())
        .contains("version 1", "--mapping");
  }

  @Test
  void rowsOfTheOtherVersionAreRefusedUnlessTheyHaveTheirOwnHeading() {
    assertThat(central(ENGLISH + METRIC.substring(HEADING.length())).refusal())
        .contains("USW00000001", "other units");
    assertThat(column(central(ENGLISH + METRIC), "air_temperature[Cel]")).contains("21.7");
  }

  @Test
  void aMappingGetsTheDecodedValuesInTheFilesUnits() {
    TextInput english = TextInput.of(ENGLISH).zone("-06:00").mapping(MAPPING);
    assertThat(column(english, "rain[[in_i]]/3600s")).startsWith("0.0001", "0.02");
    assertThat(column(english, "rain_qc/3600s")).startsWith("-", "failed:s");
    assertThat(column(english, "DRCT")).startsWith("180", "missing");
    assertThat(english.read().warnings).isEmpty();

    TextInput metric = TextInput.of(METRIC).zone("-06:00").mapping(MAPPING);
    assertThat(column(metric, "air_temperature[Cel]")).startsWith("21.7");
    assertThat(metric.read().warnings).hasSize(2);

    TextInput unknown = TextInput.of(ENGLISH.replace("72999900001", "USW00000001"));
    assertThat(column(unknown.zone("-06:00").mapping(MAPPING), "TMPF")).startsWith("71", "70");
  }

  @Test
  void aMappingCannotApplyDaylightSavingTime() {
    assertThat(central(ENGLISH).mapping(MAPPING).refusal()).contains("standard time", "-06:00");
  }
}
