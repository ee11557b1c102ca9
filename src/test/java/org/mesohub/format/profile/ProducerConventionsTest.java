package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.table.HourCells;

/** Invented rows with producers' conventions for hours, periods, empty rows and units. */
class ProducerConventionsTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String TEMPERATURE = "air_temperature[Cel]";

  private final Put put = new Put();

  private List<String> clocks(String heading, String date, String hours) {
    String table =
        Stream.of(hours.split(" "))
            .map(hour -> date + "," + hour + ",7.5\n")
            .collect(Collectors.joining("", heading + ",air_temperature (degC)\n", ""));
    return put.station("S").zone("UTC").read(table).stream()
        .map(row -> row.get("key").substring("S 1998-01-".length(), "S 1998-01-02T00:00".length()))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Year,DoY,Hour       | 1998,2     | 0.5 1 1.5 24     | 02T00:30 02T01:00 02T01:30 03T00:00
          Year,DoY,Hour       | 1998,2     | 1.0 2.0          | 02T01:00 02T02:00
          Year,DoY,Hour       | 1998,2     | 1.17 1.33 1.83   | 02T01:10 02T01:20 02T01:50
          Year,DoY,Hour       | 1998,2     | 1 2 9999 3       | 02T01:00 02T02:00 02T03:00
          Year,DoY,Hour       | 1998,2     | 30 100 130       | 02T00:30 02T01:00 02T01:30
          Year,DoY,Hour       | 1997,366   | 0 0.5 1.5        | 01T00:00
          Year,Month,Day,Hour | 1998,1,2   | 0.5 1 1.5        | 02T00:30 02T01:00 02T01:30
          Year,Month,Day,Hour | 1998,1,2   | 1 2 999 3        | 02T01:00 02T02:00 02T03:00
          Date,Time           | 1998-01-02 | 9.25 9.50 9.75   | 02T09:15 02T09:30 02T09:45
          """)
  void hoursHaveTheFormThatTheirValuesShow(
      String heading, String date, String hours, String expected) {
    assertThat(clocks(heading, date, hours)).containsExactly(expected.split(" "));
  }

  @Test
  void hoursThatMayHaveMinutesOrBeFractionsOfADayAreNotDecimal() {
    assertThat(HourCells.areDecimal(List.of("9.00", "9.30", "10.00"))).isFalse();
    assertThat(HourCells.areDecimal(List.of("9.50", "10.50"))).isFalse();
    assertThat(HourCells.areDecimal(List.of("0.25", "0.5", "0.75", "1"))).isFalse();
  }

  @Test
  void bomTotalsOfSeveralDaysHaveTheirInterval() {
    var rows =
        put.read(
            """
            Product code,Bureau of Meteorology station number,Year,Month,Day,Rainfall amount (millimetres),Period over which rainfall was measured (days),Quality
            IDCJAC0009,001001,2020,02,01,0.0,,Y
            IDCJAC0009,001001,2020,02,02,1.5,1,Y
            IDCJAC0009,001001,2020,02,05,12.0,3,N
            """);

    assertThat(rows.get(0)).containsEntry(RAIN + "/86400s", "0.0");
    assertThat(rows.get(1)).containsEntry(RAIN + "/86400s", "1.5");
    assertThat(rows.get(2))
        .containsEntry("key", "001001 2020-02-05T23:59:00Z")
        .containsEntry(RAIN + "/259200s", "12.0")
        .doesNotContainKey(RAIN + "/86400s");
    assertThat(put.sink.notes).anyMatch(note -> note.contains("24 hours to 09:00"));
  }

  @Test
  void canadasRowsMayEndAfterTheTimeButNotLater() {
    var rows =
        put.zone("UTC")
            .read(
                """
                "Climate ID","Date/Time (LST)","Year","Month","Day","Time (LST)","Temp (°C)","Temp Flag","Rel Hum (%)"
                "1000001","2020-08-02 07:00","2020","08","02","07:00","5.5","","80"
                "1000001","2020-08-02 08:00","2020","08","02","08:00"
                "1000001","2020-08-02 09:00","2020","08","02","09:00","5"
                """);

    assertThat(rows).hasSize(1);
    assertThat(put.sink.rejects).hasSize(1);
    assertThat(put.sink.notes).contains("1 rows without observations were skipped");
  }

  @Test
  void unitsMayBeOneSignOrSayFromNorth() {
    var rows =
        put.read(
            "station,time,Probe(℃),Case(℉),wind_dir (deg_from_north)\nS,2020-01-01T01:00Z,1,2,3\n");

    assertThat(rows.get(0)).containsKeys("Probe[Cel]", "Case[[degF]]", "wind_from_direction[deg]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Time,Indoor Temperature(℃),Indoor Humidity(%),Outdoor Temperature(℃),Outdoor Humidity(%),Gust(mph),ABS Pressure(hPa),Hourly Rain(mm),Daily Rain(mm)
          Zeit,Temperatur Innen(℃),Luftfeuchtigkeit Innen(%),Temperatur Aussen(℃),Luftfeuchtigkeit Aussen(%),Böe(mph),Abs. Luftdruck(hpa),Regen/Stunde(mm),Regen/Tag(mm)
          """)
  void ecowittKeepsIndoorValuesApartAndCountsRainSinceMidnight(String heading) {
    var rows =
        put.station("S").zone("UTC").read(heading + "\n2025/1/02 0:05,21.5,40,--,90,3,970,1,2.5\n");

    assertThat(rows.get(0))
        .containsEntry("key", "S 2025-01-02T00:05:00Z")
        .containsEntry(TEMPERATURE, "missing")
        .containsEntry("relative_humidity[%]", "90")
        .containsEntry("wind_speed_of_gust[[mi_i]/h]", "3")
        .containsEntry("surface_air_pressure[hPa]", "970")
        .containsEntry("precipitation_since_local_midnight[mm]", "2.5")
        .containsValues("21.5", "40");
    assertThat(rows.get(0).keySet())
        .noneMatch(name -> name.contains("#") || name.startsWith("lwe_"));
  }

  @Test
  void dwdMonthsMayHaveAnotherSeparator() {
    var rows =
        put.read(
            """
            STATIONS_ID MESS_DATUM_BEGINN MESS_DATUM_ENDE MO_TT MX_FX MO_RR eor
            1 19000101 19000131 -1.25 NA 20.5 eor
            """);

    assertThat(rows.get(0))
        .containsEntry("key", "1 1900-01-31T23:59:00Z")
        .containsEntry(RAIN + "/2592000s", "20.5");
  }

  @Test
  void rp5AirportsHaveAltimeterSettingsAndOpenVisibilities() {
    var rows =
        put.zone("UTC")
            .read(
                """
                # Weather station Hill (airport), Russia, METAR=UAAB, selection from 01.07.2020
                "Local time in Hill (airport)";"T";"P0";"P";"U";"DD";"Ff";"VV"
                "01.07.2020 12:30";"4.0";"740.0";"750.5";"80";"Calm, no wind";"0";"10.0 and more";
                "01.07.2020 12:00";"4.0";"740.0";"750.5";"80";"Calm, no wind";"0";"10.0 и более";
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "UAAB 2020-07-01T12:30:00Z")
        .containsEntry("surface_air_pressure[mm[Hg]]", "740.0")
        .containsEntry("altimeter_setting[mm[Hg]]", "750.5");
    assertThat(rows).extracting(row -> row.get("visibility_in_air[km]")).containsOnly("10.0");
  }

  @ParameterizedTest
  @CsvSource({
    "Lufttemperatur, 11.06.2021 01:00, 2021-06-11T00:00:00Z, ''",
    "Middeltemperatur (døgn), 11.06.2021, 2021-06-11T22:59:00Z, /86400s",
    "Middeltemperatur (mnd), 06.2021, 2021-06-30T22:59:00Z, /2592000s"
  })
  void seklimaIsInStandardTime(String element, String time, String stored, String interval) {
    var rows =
        put.read(
            """
            Navn;Stasjon;Tid(norsk normaltid);%s
            Haug;SN10;%s;16,5
            Data er gyldig per 06.08.2024 (CC BY 4.0), Meteorologisk institutt (MET);;;
            """
                .formatted(element, time));

    assertThat(rows)
        .containsExactly(Map.of("key", "SN10 " + stored, TEMPERATURE + interval, "16.5"));
    assertThat(put.sink.rejects).isEmpty();
  }

  @Test
  void koreanTablesNameTheirStation() {
    assertThat(put.zone("UTC").read("날짜,지점,평균기온(℃)\n2020-01-02,101,-1.5\n"))
        .containsExactly(
            Map.of("key", "101 2020-01-02T23:59:00Z", TEMPERATURE + "/86400s", "-1.5"));
  }
}
