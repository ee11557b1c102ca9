package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Invented rows in the shapes of further producers' files, and of files that were saved again. */
class FurtherProducersTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String TEMPERATURE = "air_temperature[Cel]";
  private static final String DIRECTION = "wind_from_direction[deg]";
  private static final String HOUR = "/3600s";
  private static final String DAY = "/86400s";
  private static final String MONTH = "/2592000s";

  private static final String JMA_TITLE = "ダウンロードした時刻：2024/01/02 03:04:05\n\n";

  private static final String JMA_HOURS =
      JMA_TITLE
          + """
          ,丘,丘,丘,丘,丘,丘,丘,丘,丘,丘
          年月日時,気温(℃),気温(℃),気温(℃),降水量(mm),降水量(mm),降水量(mm),風速(m/s),風速(m/s),風速(m/s),風速(m/s)
          ,,,,,,,,,風向,風向
          ,,品質情報,均質番号,,現象なし情報,品質情報,,品質情報,,品質情報
          2023/7/1 1:00:00,22.5,8,1,1.5,0,4,2.5,8,西南西,8
          2023/7/1 2:00:00,22.0,5,1,0,1,8,0.1,8,静穏,8
          """;

  private static final String BDMEP_TITLE =
      "Nome: MORRO\nCodigo Estacao: A999\nLatitude: -20.5\nLongitude: -45.25\nAltitude: 800\n\n";

  private static final String KNMI_STATIONS =
      """
      # STN      LON(east)   LAT(north)     ALT(m)  NAME
      # 298:         4.500       52.250      -1.50  DE POLDER
      # 399         5.750       50.875      114.50      Heuvel
      # YYYYMMDD = datum
      """;

  private final Put put = new Put();

  @Test
  void bomHasTheSameRowsAsCsvAxfAndJson() {
    var csv =
        put.read(
            """
            sort_order,wmo,name,aifstime_utc,air_temp,dewpt,rain_trace,wind_dir,wind_spd_kmh,wind_spd_kt
            0,94999,Hill,20200701233000,9.5,-9999,1.2,NNW,20,11
            """);
    String axf =
        """
        [notice]
        copyright[80]="Copyright, 2020"
        [$]
        [data]
        sort_order,wmo,name[80],aifstime_utc[80],air_temp,dewpt,rain_trace[80],wind_dir[80],wind_spd_kmh
        0,94999,"Hill","20200701233000",9.5,-9999.0,"1.2","NNW",20
        [$]
        """;
    String json =
        """
        {"observations": {"notice": [{"copyright": "2020"}], "header": [{"name": "Hill"}], "data": [
          {"sort_order": 0, "wmo": 94999, "aifstime_utc": "20200701233000", "air_temp": 9.5,
           "dewpt": "-", "rain_trace": "1.2", "wind_dir": "NNW", "wind_spd_kmh": 20}]}}
        """;

    assertThat(csv)
        .containsExactly(
            Map.of(
                "key",
                "94999 2020-07-01T23:30:00Z",
                TEMPERATURE,
                "9.5",
                "dew_point_temperature[Cel]",
                "missing",
                "precipitation_since_0900_local[mm]",
                "1.2",
                DIRECTION,
                "337.5",
                "wind_speed[km/h]",
                "20"));
    assertThat(new Put().read(axf)).isEqualTo(csv);
    assertThat(new Put().read(json)).isEqualTo(csv);
  }

  @Test
  void bomDaysTakeTheirStationFromTheTitle() {
    assertThat(
            put.read(
                """
                "Observations were drawn from Hill {station 099001}"

                ,"Date","Minimum temperature (°C)","Rainfall (mm)","9am Temperature (°C)"
                ,2020-07-1,6.5,0.2,10.0
                """))
        .containsExactly(
            Map.of(
                "key",
                "099001 2020-07-01T23:59:00Z",
                "air_temperature_minimum[Cel]" + DAY,
                "6.5",
                RAIN + DAY,
                "0.2"));
  }

  @Test
  void jmaHeadingsContinueBelowInEitherEncoding() {
    var rows = put.read(JMA_HOURS.getBytes(Charset.forName("Shift_JIS")));

    assertThat(rows.get(0))
        .containsEntry("key", "丘 2023-06-30T16:00:00Z")
        .containsEntry(TEMPERATURE, "22.5")
        .containsEntry(RAIN + HOUR, "1.5")
        .containsEntry("lwe_thickness_of_precipitation_amount_qc[]/3600s!text", "failed:4")
        .containsEntry("wind_speed[m/s]", "2.5")
        .containsEntry(DIRECTION, "247.5")
        .doesNotContainKey(TEMPERATURE + "#1");
    assertThat(rows.get(1))
        .containsEntry("air_temperature_qc[]!text", "passed:5")
        .containsEntry(DIRECTION, "missing");
    assertThat(new Put().read(JMA_HOURS)).isEqualTo(rows);
  }

  @Test
  void jmaStationsSideBySideAreRefused() {
    assertThatThrownBy(() -> put.read(JMA_HOURS.replace("丘,丘\n", "丘,谷\n")))
        .hasMessageContaining("one station at a time");
  }

  @Test
  void jmaMonthsAndSparseDays() {
    assertThat(put.read(JMA_TITLE + ",丘\n年月,降水量の合計(mm)\n2023/2,40.5\n"))
        .containsExactly(Map.of("key", "丘 2023-02-28T23:59:00Z", RAIN + MONTH, "40.5"));
    assertThat(put.sink.warnings).isEmpty();

    put.read(
        IntStream.of(1, 6, 11, 16, 21, 26)
            .mapToObj(day -> "2023/1/" + day + ",5.5\n")
            .collect(Collectors.joining("", JMA_TITLE + ",丘\n年月日,平均気温(℃)\n", "")));
    assertThat(put.sink.warnings).singleElement().asString().contains("consecutive days");
  }

  @Test
  void olderBdmepDaysHaveTwoRowsThatDoNotOverlap() {
    assertThat(
            put.read(
                """
                Estacao;Data;Hora;Precipitacao;TempMaxima;Insolacao;
                83999;02/01/1990;0000;;33.5;2.5;
                83999;02/01/1990;1200;4.5;;;
                </pre>
                """))
        .containsExactly(
            Map.of(
                "key",
                "83999 1990-01-02T23:59:00Z",
                "air_temperature_maximum[Cel]" + DAY,
                "33.5",
                "duration_of_sunshine[s]" + DAY,
                "9000.0"),
            Map.of("key", "83999 1990-01-02T23:59:00Z", RAIN + DAY, "4.5"));
  }

  @Test
  void olderBdmepMonthsAndHours() {
    assertThat(
            put.read(
                "Estacao;Data;Hora;PrecipitacaoTotal;TempMaximaMedia;\n83999;28/02/1990;0000;80;31.5;\n"))
        .containsExactly(
            Map.of(
                "key",
                "83999 1990-02-28T23:59:00Z",
                RAIN + MONTH,
                "80",
                "mean_daily_maximum_temperature[Cel]" + MONTH,
                "31.5"));
    assertThat(
            new Put()
                .read(
                    "Estacao;Data;Hora;TempBulboSeco;DirecaoVento;VelocidadeVentoNebulosidade;\n"
                        + "83999;02/01/1990;1800;30.5;14;2;8;\n"))
        .containsExactly(Map.of("key", "83999 1990-01-02T18:00:00Z", TEMPERATURE, "30.5"));
  }

  @Test
  void newerBdmepHoursAndDays() {
    String hours =
        "Data Medicao;Hora Medicao;PRECIPITACAO TOTAL, HORARIO(mm);"
            + "TEMPERATURA DO AR - BULBO SECO, HORARIA(°C);\n2020-01-02;0100;null;20,5;\n";
    String days =
        "Data Medicao;PRECIPITACAO TOTAL, DIARIO (AUT)(mm);TEMPERATURA MEDIA, DIARIA (AUT)(°C);\n"
            + "2020-01-02;5;25.5;\n";

    assertThat(put.read(BDMEP_TITLE + hours).get(0))
        .containsEntry("key", "A999 2020-01-02T01:00:00Z")
        .containsEntry("latitude[deg]", "-20.5")
        .containsEntry(RAIN + HOUR, "missing")
        .containsEntry(TEMPERATURE, "20.5");
    assertThat(new Put().read(BDMEP_TITLE + days).get(0))
        .containsEntry("key", "A999 2020-01-02T23:59:00Z")
        .containsEntry(RAIN + DAY, "5")
        .containsEntry(TEMPERATURE + DAY, "25.5");
  }

  @Test
  void smhiNeedsNoTitleWhereTheHeadingFixesTheMeaning() {
    String table = "Datum;Tid (UTC);Lufttemperatur;Kvalitet\n2020-07-01;06:00:00;19.5;G\n";
    String days =
        "Från Datum Tid (UTC);Till Datum Tid (UTC);Representativt dygn;Lufttemperatur;Kvalitet%s\n"
            + "2020-06-30 18:00:01;2020-07-01 18:00:00;2020-07-01;8.5;G%s\n";

    assertThat(put.station("S").read(table).get(0)).containsEntry(TEMPERATURE, "19.5");
    assertThat(new Put().read("\uFEFF\uFEFFStationsnamn;Stationsnummer\nBerg;1\n\n" + table).get(0))
        .containsEntry("key", "1 2020-07-01T06:00:00Z");
    assertThat(
            new Put()
                .station("S")
                .read(days.formatted(";Lufttemperatur;Kvalitet", ";21.5;G"))
                .get(0))
        .containsEntry("air_temperature_minimum[Cel]" + DAY, "8.5")
        .containsEntry("air_temperature_maximum[Cel]" + DAY, "21.5");
    assertThatThrownBy(() -> new Put().station("S").read(days.formatted("", "")))
        .hasMessageContaining("nothing was stored");
  }

  @Test
  void knmiSurvivesASpreadsheetButNotAConversionOfItsTenths() {
    String file = "# STN,YYYYMMDD,HH,    T\n  298,20200701,    3,  125\n";
    for (String saved :
        List.of(
            file.replace(',', ';'),
            file.replace(',', '\t'),
            file.replace(",", " , "),
            "stn,yyyymmdd,hh,t,Remarks\n298,20200701,3,125,checked\n",
            "T,HH,YYYYMMDD,# STN\n125,3,20200701,298\n",
            "\"# STN\",\"YYYYMMDD\",\"HH\",\"T\"\n\"298\",\"20200701\",\"3\",\"125\"\n")) {
      assertThat(new Put().read(saved))
          .as(saved)
          .containsExactly(Map.of("key", "298 2020-07-01T03:00:00Z", TEMPERATURE, "12.5"));
    }
    for (String converted :
        List.of(
            file.replace("125", "12.5"),
            file.replace("  125", "\"12,5\""),
            file.replace(',', ';').replace("125", "12,5"))) {
      assertThatThrownBy(() -> new Put().read(converted)).hasMessageContaining("has no unit");
    }
  }

  @Test
  void knmiHeadingsThatWereChangedGetAWarning() {
    put.read("# STN,YYYYMMDD,   HH,    T\n  298,20200701,    3,  125\n");
    assertThat(put.sink.warnings).isEmpty();

    put.read("stn,yyyymmdd,hh,t,rh\n7,20200701,3,21,65\n");
    assertThat(put.sink.warnings).singleElement().asString().contains("RH as precipitation");
  }

  @Test
  void aConvertedKnmiDownloadIsNoStationList() {
    for (String table :
        List.of(
            "# STN,YYYYMMDD,TG\n  298,20200701, 12.5\n",
            "# STN;YYYYMMDD;TG\n298;20200701;12,5\n")) {
      assertThatThrownBy(() -> new Put().read(KNMI_STATIONS + table))
          .hasMessageContaining("no longer KNMI's tenths");
    }
  }

  @Test
  void knmiCommentsAreAStationList() {
    put.format("knmi-stations").read(KNMI_STATIONS + "# STN,YYYYMMDD,TG\n  298,20200701,  125\n");

    assertThat(put.sink.rejects).isEmpty();
    assertThat(Profiles.yields("knmi-stations", put.format)).isTrue();
    assertThat(Profiles.yields("isd", put.format)).isFalse();
    assertThat(put.sink.notes).anyMatch(note -> note.contains("no observations"));
    assertThat(put.sink.stations).hasSize(2);
    assertThat(put.sink.stations.toString())
        .contains("298", "DE POLDER", "4.5", "52.25", "-1.5", "399", "Heuvel", "114.5");
  }

  @Test
  void mexicanStationsUseTheirUtcColumn() {
    var rows =
        put.read(
            """
            Servicio Meteorológico Nacional
            Estación: CERRO
            Longitud (O): -98.5
            Fecha Local,Fecha UTC,Precipitación (mm),Presión Atmosférica (hpa)
            2023-03-08 23:50:00,2023-03-09 05:50:00,0.2,788
            2023-03-08 23:40:00,2023-03-09 05:40:00,0,788
            2023-03-08 23:30:00,2023-03-09 05:30:00,0,788
            """);

    assertThat(rows.get(0))
        .containsEntry("key", "CERRO 2023-03-09T05:50:00Z")
        .containsEntry("longitude[deg]", "-98.5")
        .containsEntry(RAIN + "/600s", "0.2")
        .containsEntry("surface_air_pressure[hPa]", "788");
  }

  @Test
  void oklahomasCurrentFileHasEnglishUnitsAndStandardTime() {
    var rows =
        put.zone("America/Chicago")
            .read(
                """
                STID,NAME,ST,LAT,LON,YR,MO,DA,HR,MI,TAIR,TDEW,RELH,CHIL,HEAT,WDIR,WSPD,WMAX,PRES
                HILL,Hill,OK,35.5,-98.5,2020,7,1,15,5,88,50,30, , ,SW,12,20,1011.5
                """);

    assertThat(rows.get(0))
        .containsEntry("key", "HILL 2020-07-01T21:05:00Z")
        .containsEntry("air_temperature[[degF]]", "88")
        .containsEntry("wind_speed[[mi_i]/h]", "12")
        .containsEntry("air_pressure_at_mean_sea_level[hPa]", "1011.5");
  }

  @Test
  void polarStations() {
    String amrc =
        """
        # AMRC AWS
        # Stations: Dome
        # Avg: None
        # Fields: stamp,Dome.air_temp
        2020-07-01T01:00:00Z,-60.5
        """;
    String gcnet =
        """
        3 Julian Decimal Time C 0.0000 - 365.9583
        7 TC Air 1 G Air Temperature [degC]
        17 Atmos Pressure Q [mbar]

        6 2020 60.0417 4 3 -2 -15.5 999.00 -15 -12 70 71 3 4 180 190 696.5
        6 2020 368.0000 4 3 -2 -15.5 999.00 -15 -12 70 71 3 4 180 190 696.5
        """;
    String promice =
        "Year MonthOfYear DayOfMonth HourOfDay(UTC) AirTemperature(C)\n2020 5 3 23 -30.5\n";

    assertThat(new Put().read(amrc))
        .containsExactly(Map.of("key", "Dome 2020-07-01T01:00:00Z", TEMPERATURE, "-60.5"));
    assertThat(new Put().station("S").read(promice))
        .containsExactly(Map.of("key", "S 2020-05-04T00:00:00Z", TEMPERATURE + HOUR, "-30.5"));
    assertThat(put.read(gcnet).get(0))
        .containsEntry("key", "6 2020-02-29T01:00:00Z")
        .containsEntry(TEMPERATURE + HOUR, "-15.5")
        .containsEntry(TEMPERATURE + "#1" + HOUR, "missing");
    assertThat(put.sink.reasons()).singleElement().asString().contains("a year and a day");
  }
}
